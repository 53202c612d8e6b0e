import type { CustomerWaitingListEntry } from '#shared/audience/contract'
import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import { acceptedEndMs, doorsMs } from '#shared/waiting/times'
import { keyspace } from '../../data/keyspace'
import { audienceRulesOf, availabilityIn, keptOf } from '../../data/replica'
import { readOrders } from '../orders'
import { waitingListAt } from '../selling'
import { onceSwitchedOn } from '../settings'
import { customerOf } from './accounts'
import { askAtCounter, isPlainReservation } from './orders'
import type { KioskDependencies } from './parts'
import { requireListed } from './programme'
import { sellerOf } from './seller'
import type { Visit } from './visit'

/** A customer's own entries on the counter's waiting lists. Offers are sent by email, so the address must be confirmed. */
export function createWaitingList(parts: KioskDependencies, visit: Visit) {
  const { connection, replica, clock, accounts, customers, waiting, settings } = parts
  const me = () => customers.profile(customerOf(visit).username)

  /** The entries that are waiting or have an open offer. */
  async function openEntries() {
    const { username, unconfirmed } = await me()
    const usernames = unconfirmed ? [] : await customers.usernamesOf(username)
    const own = [...keptOf(replica.state, keyspace.wish).values()].filter(entry =>
      usernames.includes(entry.username),
    )
    const offers = await readOrders(
      connection,
      own.flatMap(({ orderId }) => orderId ?? []),
    )
    return own
      .map(entry => ({
        wish: entry,
        offer: offers.find(({ order }) => order.orderId === entry.orderId)?.order,
      }))
      .filter(({ wish: entry, offer }) => !entry.orderId || offer?.status === 'reserved')
  }

  function requireOpenList(eventId: string, count: number) {
    requireListed(parts, eventId)
    const limit = audienceRulesOf(replica.state).reservedAtMost
    if (count > limit) throw new Refusal('TOO_MANY_PLACES', { of: 'guest', limit })
    const inventory = replica.state.inventories.get(eventId)
    // Once the doors are open, offers go only to customers whom a cashier has seen in the foyer.
    if (!inventory?.event || doorsMs(inventory.event.value) <= clock.now())
      throw new Refusal('WAITING_REFUSED', { reason: 'no-ticket' })
    // Otherwise the waiting list would reserve available places, bypassing the kiosk's limits.
    if (availabilityIn(inventory).left >= count) throw new Refusal('WAITING_REFUSED', { reason: 'changed' })
  }

  return {
    wishes: async () => ({
      wishes: (await openEntries()).map(
        ({ wish: { eventId, count, turn, call }, offer }): CustomerWaitingListEntry => {
          const ahead = waitingListAt(replica.state, eventId).filter(
            other => !other.orderId && other.turn < turn,
          )
          const shown = { eventId, count, position: ahead.length + 1, isOffered: offer !== undefined }
          const event = replica.state.inventories.get(eventId)?.event?.value
          const until = offer?.reservedUntil
          if (!event || !until) return shown
          // After a postponement, the customer must accept again for the new start time.
          return {
            ...shown,
            until,
            isAccepted: call === 'coming' && Date.parse(until) >= acceptedEndMs(event),
          }
        },
      ),
    }),

    joinWaitingList: ({ eventId, count }: Input<'audience', 'joinWaitingList'>) =>
      visit.inTurn(`wait ${eventId}`, async () => {
        const { username, unconfirmed } = await me()
        if (!accounts.sendsCodes()) throw new Refusal('NO_MAIL_CODES', {})
        if (unconfirmed) throw new Refusal('EMAIL_UNCONFIRMED', {})
        requireOpenList(eventId, count)
        await onceSwitchedOn(settings, waiting.enter)(sellerOf(parts), {
          operationId: newId(),
          eventId,
          username,
          count,
        })
      }),

    acceptOffer: ({ eventId }: Input<'audience', 'acceptOffer'>) =>
      visit.inTurn(`accept ${eventId}`, async () => {
        const offered = (await openEntries()).find(
          ({ wish: entry, offer }) => offer && entry.eventId === eventId,
        )
        if (!offered) throw new Refusal('WAITING_REFUSED', { reason: 'changed' })
        const step = { operationId: newId(), eventId, username: offered.wish.username }
        await waiting.noteCall(sellerOf(parts), { ...step, outcome: 'coming' })
      }),

    leaveWaitingList: ({ eventId }: Input<'audience', 'leaveWaitingList'>) =>
      visit.inTurn(`stop waiting ${eventId}`, async () => {
        for (const { wish: entry, offer } of await openEntries()) {
          if (entry.eventId !== eventId) continue
          if (offer && !isPlainReservation(offer)) throw askAtCounter('staff-only', offer)
          const step = { operationId: newId(), eventId, username: entry.username }
          await waiting.passOn(sellerOf(parts), step)
          await waiting.remove(sellerOf(parts), step)
        }
      }),
  }
}
