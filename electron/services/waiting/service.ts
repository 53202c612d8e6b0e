import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { Event } from '#shared/events/event'
import type { Order } from '#shared/orders/order'
import { arrivedEndMs, bypassEnd, comingEndMs, unansweredEndMs } from '#shared/waiting/times'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace, type WaitingListEntry } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { editRecord, found } from '../../terminal/edit-record'
import { reachable } from '../customers'
import { type Approved, isHere as isInFoyer, typesFor, waitingListAt } from '../selling'
import { editEntry, editList, type WaitingListStep } from './edit-list'
import {
  countOf,
  endOffer,
  hasOpenOffer,
  isLapsed,
  offerOf,
  refused,
  type WaitingListDependencies,
  waitingAgain,
} from './parts'

type WaitingListOperator = Pick<Approved, 'username' | 'name'>

/** The waiting-list operations available to staff. */
export interface WaitingListService
  extends Service<'waiting', 'enter' | 'amend' | 'remove' | 'endBypass' | 'setOfferTime'>,
    Service<'waiting', 'setHere' | 'noteCall' | 'passOn', WaitingListOperator>,
    Service<'waiting', 'bypass', Approved> {}

export function createWaiting(parts: WaitingListDependencies): WaitingListService {
  const { connection, replica, selling, terminalId, clock } = parts

  async function entryOf({ username, eventId }: WaitingListStep) {
    const kv = await connection.get(keyspace.wish.key(username, eventId))
    return kv && keyspace.wish.read(kv)
  }

  const offerTo = async (step: WaitingListStep) => offerOf(parts, await entryOf(step))

  async function release(by: WaitingListOperator, step: WaitingListStep): Promise<void> {
    const order = await offerTo(step)
    if (!order || order.status === 'released') return
    if (order.status !== 'reserved') throw refused('changed')
    await endOffer(parts, by, order)
  }

  const change = (
    by: Pick<WaitingListOperator, 'username'>,
    step: WaitingListStep,
    fields: (entry: WaitingListEntry, event: Event) => Promise<Partial<WaitingListEntry>>,
  ) =>
    editEntry(parts, by, step, async (entry, event) => {
      if (!entry) throw refused('changed')
      return {
        entry: { ...entry, ...(await fields(entry, event)) },
        action: 'wish-changed',
        detail: { turn: entry.turn },
      }
    })

  async function againIfLapsed(entry: WaitingListEntry) {
    const offer = await offerOf(parts, entry)
    return offer && isLapsed(entry, offer) ? { ...waitingAgain, count: countOf(entry, offer) } : {}
  }

  /** An entry stays with its customer record when that record is merged into another. */
  async function entriesOfDoubles({ username, eventId }: WaitingListStep): Promise<WaitingListEntry[]> {
    const kv = await connection.get(keyspace.user.key(username))
    const user = kv && keyspace.user.read(kv)
    if (!user?.doubles?.length && !user?.mergedInto) return []
    const others = waitingListAt(replica.state, eventId).filter(entry => entry.username !== username)
    const people = await parts.customers.named([username, ...others.map(entry => entry.username)])
    return others.filter(entry => people.get(entry.username)?.username === people.get(username)?.username)
  }

  const enter: WaitingListService['enter'] = (by, step) =>
    editEntry(parts, by, step, async (before, event) => {
      const { operationId: _, isHere, ...entry } = step
      for (const earlier of [before, ...(await entriesOfDoubles(entry))])
        if (earlier && (!earlier.orderId || (await hasOpenOffer(parts, earlier)))) throw refused('listed')
      if (typesFor(replica.state, entry, parts.clock.now()).length === 0) throw refused('no-ticket')
      const kv = found(await connection.get(keyspace.user.key(entry.username)), 'customer', entry.username)
      const { erasedAt, phone, email } = await reachable(connection, { kv, user: keyspace.user.read(kv) })
      if (erasedAt) throw new Refusal('NOT_FOUND', { what: 'customer', id: entry.username })
      if (!(isHere || entry.phone || phone || email)) throw refused('unreachable')
      const turn = (waitingListAt(replica.state, entry.eventId).at(-1)?.turn ?? 0) + 1
      return {
        entry: { ...entry, turn, at: instantOf(clock), ...(isHere && { hereFor: event.start }) },
        compare: [unchanged(kv.key, kv.modRevision)],
        action: 'wish-entered',
        detail: { turn, count: entry.count },
      }
    })

  const noteCall: WaitingListService['noteCall'] = async (by, step) => {
    const entry = await entryOf(step)
    const order = await offerOf(parts, entry)
    const event = replica.state.inventories.get(step.eventId)?.event?.value
    if (!entry || !event || order?.status !== 'reserved') throw refused('changed')
    const { orderId, reservedUntil = '' } = order
    const nowMs = parts.clock.now()
    const offeredUntil = (entry.call === 'coming' && entry.offeredUntil) || reservedUntil
    const keptMs = Date.parse(reservedUntil)
    const endMs =
      step.outcome === 'coming'
        ? Math.max(keptMs, isInFoyer(entry, event) ? arrivedEndMs(event, nowMs) : comingEndMs(event, nowMs))
        : Math.min(keptMs, unansweredEndMs(offeredUntil, nowMs))
    if (endMs !== keptMs)
      await selling.extendReservation(
        { ...by, approvedBy: undefined },
        { orderId, operationId: step.operationId, until: new Date(endMs).toISOString() },
      )
    await change(by, step, async now => (now.orderId === orderId ? { call: step.outcome, offeredUntil } : {}))
  }

  /** A customer who leaves the foyer loses the extension they were given on arrival. */
  async function endAsAccepted(
    by: WaitingListOperator,
    { eventId, operationId }: WaitingListStep & { operationId: string },
    offer: Order,
  ) {
    const event = replica.state.inventories.get(eventId)?.event?.value
    const endMs = event && comingEndMs(event, parts.clock.now())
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
      change(by, step, async entry => {
        const { count, ticketType, hasWheelchair, maySitApart, phone = entry.phone } = step
        if (await hasOpenOffer(parts, entry)) throw refused('changed')
        if (typesFor(replica.state, step, parts.clock.now()).length === 0) throw refused('no-ticket')
        return { count, ticketType, hasWheelchair, maySitApart, phone }
      }),

    async setHere(by, step) {
      const offer = await offerTo(step)
      const hasOffer = offer?.status === 'reserved'
      await change(by, step, async (entry, { start }) =>
        step.isHere ? { hereFor: start, ...(await againIfLapsed(entry)) } : { hereFor: undefined },
      )
      if (step.isHere && hasOffer)
        await noteCall(by, { ...step, operationId: `${step.operationId}.here`, outcome: 'coming' })
      else if (hasOffer) await endAsAccepted(by, step, offer)
    },

    noteCall,

    passOn: release,

    remove: (by, step) =>
      editEntry(parts, by, step, async entry => {
        if (!entry || (await hasOpenOffer(parts, entry))) throw refused('changed')
        return { action: 'wish-removed', detail: { turn: entry.turn } }
      }),

    async bypass(by, { eventId, operationId, takeFrom: username }) {
      const { approvedBy } = by
      if (approvedBy === undefined) throw new Refusal('APPROVAL_NEEDED', {})
      if (username && (await offerTo({ eventId, username }))?.payments.length) throw refused('changed')
      const text = keyspace.bypass.encode({ eventId, terminalId, until: bypassEnd(parts.clock.now()) })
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
