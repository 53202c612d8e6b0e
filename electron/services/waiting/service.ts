import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { Event } from '#shared/events/event'
import type { Order } from '#shared/orders/order'
import { arrivedEndMs, bypassEnd, comingEndMs, unansweredEndMs } from '#shared/waiting/times'
import { put, remove, unchanged } from '../../cluster/txn'
import { keyspace, type StoredWish } from '../../keyspace'
import { instantOf } from '../../terminal/clock'
import { editRecord, found } from '../../terminal/edit-record'
import { reachable } from '../customers'
import { type Approved, isHere as isInFoyer, typesFor, wishesAt } from '../selling'
import { editList, editWish, type WishStep } from './edit-list'
import {
  countOf,
  endOffer,
  hasOpenOffer,
  venueTimeNow,
  isLapsed,
  offerOf,
  type Parts,
  refused,
  waitingAgain,
} from './parts'

type Staff = Pick<Approved, 'username' | 'name'>

/** What the staff do with a list. */
export interface Waiting
  extends Service<'waiting', 'enter' | 'amend' | 'remove' | 'endBypass' | 'setOfferTime'>,
    Service<'waiting', 'setHere' | 'noteCall' | 'passOn', Staff>,
    Service<'waiting', 'bypass', Approved> {}

export function createWaiting(parts: Parts): Waiting {
  const { connection, replica, selling, terminalId, clock } = parts

  async function wishOf({ username, eventId }: WishStep) {
    const kv = await connection.get(keyspace.wish.key(username, eventId))
    return kv && keyspace.wish.read(kv)
  }

  const offerTo = async (step: WishStep) => offerOf(parts, await wishOf(step))

  async function release(by: Staff, step: WishStep): Promise<void> {
    const order = await offerTo(step)
    if (!order || order.status === 'released') return
    if (order.status !== 'reserved') throw refused('changed')
    await endOffer(parts, by, order)
  }

  const change = (
    by: Pick<Staff, 'username'>,
    step: WishStep,
    fields: (wish: StoredWish, event: Event) => Promise<Partial<StoredWish>>,
  ) =>
    editWish(parts, by, step, async (wish, event) => {
      if (!wish) throw refused('changed')
      return {
        wish: { ...wish, ...(await fields(wish, event)) },
        action: 'wish-changed',
        detail: { turn: wish.turn },
      }
    })

  async function againIfLapsed(wish: StoredWish) {
    const offer = await offerOf(parts, wish)
    return offer && isLapsed(wish, offer) ? { ...waitingAgain, count: countOf(wish, offer) } : {}
  }

  /** A wish stays with its record when that is merged into another. */
  async function wishesOfDoubles({ username, eventId }: WishStep): Promise<StoredWish[]> {
    const kv = await connection.get(keyspace.user.key(username))
    const user = kv && keyspace.user.read(kv)
    if (!user?.doubles?.length && !user?.mergedInto) return []
    const others = wishesAt(replica.state, eventId).filter(wish => wish.username !== username)
    const people = await parts.customers.named([username, ...others.map(wish => wish.username)])
    return others.filter(wish => people.get(wish.username)?.username === people.get(username)?.username)
  }

  const enter: Waiting['enter'] = (by, step) =>
    editWish(parts, by, step, async (before, event) => {
      const { operationId: _, isHere, ...wish } = step
      for (const earlier of [before, ...(await wishesOfDoubles(wish))])
        if (earlier && (!earlier.orderId || (await hasOpenOffer(parts, earlier)))) throw refused('listed')
      if (typesFor(replica.state, wish, venueTimeNow(parts)).length === 0) throw refused('no-ticket')
      const kv = found(await connection.get(keyspace.user.key(wish.username)), 'customer', wish.username)
      const { erasedAt, phone, email } = await reachable(connection, { kv, user: keyspace.user.read(kv) })
      if (erasedAt) throw new Refusal('NOT_FOUND', { what: 'customer', id: wish.username })
      if (!(isHere || wish.phone || phone || email)) throw refused('unreachable')
      const turn = (wishesAt(replica.state, wish.eventId).at(-1)?.turn ?? 0) + 1
      return {
        wish: { ...wish, turn, at: instantOf(clock), ...(isHere && { hereFor: event.start }) },
        compare: [unchanged(kv.key, kv.modRevision)],
        action: 'wish-entered',
        detail: { turn, count: wish.count },
      }
    })

  const noteCall: Waiting['noteCall'] = async (by, step) => {
    const wish = await wishOf(step)
    const order = await offerOf(parts, wish)
    const event = replica.state.inventories.get(step.eventId)?.event?.value
    if (!wish || !event || order?.status !== 'reserved') throw refused('changed')
    const { orderId, reservedUntil = '' } = order
    const nowMs = venueTimeNow(parts)
    const offeredUntil = (wish.call === 'coming' && wish.offeredUntil) || reservedUntil
    const keptMs = Date.parse(reservedUntil)
    const endMs =
      step.outcome === 'coming'
        ? Math.max(keptMs, isInFoyer(wish, event) ? arrivedEndMs(event, nowMs) : comingEndMs(event, nowMs))
        : Math.min(keptMs, unansweredEndMs(offeredUntil, nowMs))
    if (endMs !== keptMs)
      await selling.extendReservation(
        { ...by, approvedBy: undefined },
        { orderId, operationId: step.operationId, until: new Date(endMs).toISOString() },
      )
    await change(by, step, async now => (now.orderId === orderId ? { call: step.outcome, offeredUntil } : {}))
  }

  /** Whoever leaves the foyer loses the time that coming had given them. */
  async function endAsAccepted(
    by: Staff,
    { eventId, operationId }: WishStep & { operationId: string },
    offer: Order,
  ) {
    const event = replica.state.inventories.get(eventId)?.event?.value
    const endMs = event && comingEndMs(event, venueTimeNow(parts))
    if (!endMs || endMs >= Date.parse(offer.reservedUntil ?? '')) return
    const step = {
      orderId: offer.orderId,
      operationId: `${operationId}.left`,
      until: new Date(endMs).toISOString(),
    }
    await selling.extendReservation({ ...by, approvedBy: undefined }, step)
  }

  return {
    enter,

    amend: (by, step) =>
      change(by, step, async wish => {
        const { count, ticketType, hasWheelchair, maySitApart, phone = wish.phone } = step
        if (await hasOpenOffer(parts, wish)) throw refused('changed')
        if (typesFor(replica.state, step, venueTimeNow(parts)).length === 0) throw refused('no-ticket')
        return { count, ticketType, hasWheelchair, maySitApart, phone }
      }),

    async setHere(by, step) {
      const offer = await offerTo(step)
      const hasOffer = offer?.status === 'reserved'
      await change(by, step, async (wish, { start }) =>
        step.isHere ? { hereFor: start, ...(await againIfLapsed(wish)) } : { hereFor: undefined },
      )
      if (step.isHere && hasOffer)
        await noteCall(by, { ...step, operationId: `${step.operationId}.here`, outcome: 'coming' })
      else if (hasOffer) await endAsAccepted(by, step, offer)
    },

    noteCall,

    passOn: release,

    remove: (by, step) =>
      editWish(parts, by, step, async wish => {
        if (!wish || (await hasOpenOffer(parts, wish))) throw refused('changed')
        return { action: 'wish-removed', detail: { turn: wish.turn } }
      }),

    async bypass(by, { eventId, operationId, takeFrom: username }) {
      const { approvedBy } = by
      if (approvedBy === undefined) throw new Refusal('APPROVAL_NEEDED', {})
      if (username && (await offerTo({ eventId, username }))?.payments.length) throw refused('changed')
      const text = keyspace.bypass.encode({ eventId, terminalId, until: bypassEnd(venueTimeNow(parts)) })
      await editList(parts, by, { eventId, operationId }, async () => ({
        success: [put(keyspace.bypass.key(eventId), text)],
        action: 'list-bypassed',
        detail: { approvedBy },
      }))
      if (username === undefined) return
      await release(by, { eventId, username })
      await change(by, { eventId, username }, againIfLapsed)
    },

    endBypass: (by, { eventId }) =>
      editList(parts, by, { eventId }, async () => ({
        success: [remove(keyspace.bypass.key(eventId))],
        action: 'bypass-ended',
        detail: {},
      })),

    async setOfferTime(by, { minutes }) {
      const kind = keyspace.config.waiting
      await editRecord(parts, { kind, key: kind.key(), by, what: kind.key() }, now => ({
        value: { ...now, offerMinutes: minutes },
        action: 'offer-time-set',
        detail: { minutes },
        onWritten: revision => replica.reached(revision),
      }))
    },
  }
}
