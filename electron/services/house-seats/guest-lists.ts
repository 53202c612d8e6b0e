import { bulkhead } from 'cockatiel'
import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import type { Input, Service } from '#shared/contract/service'
import { whyNotOnSale } from '#shared/events/event'
import { isForOne } from '#shared/events/price-terms'
import type { Guest } from '#shared/house-seats/contract'
import type { ListedGuest } from '#shared/house-seats/guest-cells'
import { guestKey, listedByName } from '#shared/house-seats/guest-lines'
import type { Place } from '#shared/orders/order'
import { sum } from '#shared/orders/worth'
import { type BlockWhy, isSameWhy } from '#shared/selling/block'
import { type ReplicaState, typesSelling } from '../../data/replica'
import { caughtUp } from '../../terminal/caught-up'
import { found } from '../../terminal/edit-record'
import type { TerminalParts } from '../../terminal/uses'
import { cameOf, type EventParty, type Orders } from '../orders'
import type { Approved, SellingService } from '../selling'
import { heldPlaces, wouldBeDue, wouldStayHeld } from './held-places'
import { seatGuests } from './seat-guests'

type GuestListDependencies = TerminalParts & { selling: SellingService; orders: Orders }
type GuestSeat = Pick<Place, 'areaId' | 'slot'>
type Manager = Pick<Approved, 'username' | 'name'>

/** A guest list has no record of its own. It consists of the orders that name a host. */
export function createGuestLists(
  options: GuestListDependencies,
): Service<'holds', 'guests' | 'addGuests', Manager> {
  const { orders, auditLog, replica, clock } = options
  const oneAtATime = bulkhead(1, Number.MAX_SAFE_INTEGER)

  async function guestOf(party: EventParty): Promise<Guest> {
    const { order, name = '', lines } = party
    const heldAgain = lines.filter(line => wouldStayHeld(replica.state, line, clock.now() + 60_000)).length
    return {
      orderId: order.orderId,
      name,
      host: order.guestOf ?? '',
      byName: order.sellerName,
      places: lines.map(({ areaId, slot, areaName, placeLabel }) => ({ areaId, slot, areaName, placeLabel })),
      isFree: lines.every(line => line.priceMinor === 0),
      isHoldOver: heldAgain < lines.length,
      heldAgain,
      isHoldDue: lines.every(line => wouldBeDue(replica.state, line, clock.now())),
      came: await cameOf(options, party),
    }
  }

  const guestsAt = async (eventId: string): Promise<Guest[]> =>
    Promise.all(
      (await orders.partiesAt(eventId)).filter(({ order }) => order.guestOf !== undefined).map(guestOf),
    )

  async function add(
    { username, name }: Manager,
    { eventId, from, reason, guests }: Input<'holds', 'addGuests'>,
  ) {
    // Ensure that no order from an earlier attempt can commit after the list is read.
    await auditLog.fenceOff()
    const listed = listedByName(await guestsAt(eventId))
    const wished = [...new Map(guests.map(guest => [guestKey(guest), guest]))].map(([key, guest]) => {
      const { places = [], ...known } = listed.get(key) ?? {}
      return { ...guest, ...known, count: guest.count - places.length, beside: places }
    })
    const coming = wished.filter(({ count }) => count > 0)
    const stretches = stretchesOf(await caughtUp(options), eventId, from)
    const [needed, held] = [sum(coming.map(({ count }) => count)), stretches.flat().length]
    if (needed > held) throw new Refusal('TOO_FEW_HELD', { needed, held })
    const seated = seatGuests<Place, GuestSeat>(stretches, coming, (one, other) =>
      areNeighbours(replica.state, eventId, one, other),
    )
    for (const [n, guest] of coming.entries())
      await invite(options, { username, name, approvedBy: username }, guest, seated[n]?.places ?? [], reason)
    const namesOf = (some: typeof wished) => some.map(guest => guest.name)
    const grown = namesOf(coming.filter(({ beside }) => beside.length > 0))
    return {
      added: coming.length - grown.length,
      known: guests.length - coming.length,
      grown,
      differing: namesOf(wished.filter(({ count }) => count < 0)),
      apart: namesOf(coming.filter((_, n) => seated[n]?.isApart)),
    }
  }

  return {
    guests: async ({ eventId }) => ({ guests: await guestsAt(eventId) }),
    addGuests: (by, input) => oneAtATime.execute(() => add(by, input)),
  }
}

/** All places in a standing area are treated as adjacent. */
function areNeighbours(
  { inventories }: ReplicaState,
  eventId: string,
  one: GuestSeat,
  other: GuestSeat,
): boolean {
  const rows = inventories.get(eventId)?.areas.get(one.areaId)?.section?.rows
  const at = (seats: readonly { slot: number }[], { slot }: GuestSeat) =>
    seats.findIndex(seat => seat.slot === slot)
  const isBeside = ({ seats }: { seats: readonly { slot: number }[] }) =>
    Math.min(at(seats, one), at(seats, other)) >= 0 && Math.abs(at(seats, one) - at(seats, other)) === 1
  return one.areaId === other.areaId && (rows?.some(isBeside) ?? true)
}

/** The places of a hold, grouped into runs of adjacent seats in a row. A standing area is a single run. */
function stretchesOf(state: ReplicaState, eventId: string, hold: BlockWhy): Place[][] {
  const held = heldPlaces(state, eventId).filter(({ why }) => isSameWhy(why, hold))
  return [...found(state.inventories.get(eventId), 'event', eventId).areas].flatMap(
    ([areaId, { section }]) => {
      const slots = new Set(held.filter(place => place.areaId === areaId).map(({ slot }) => slot))
      const rows = section?.rows.map(({ seats }) => seats.map(({ slot }) => slot)) ?? [[...slots]]
      const stretches: Place[][] = []
      for (const row of rows)
        for (const [n, slot] of row.entries()) {
          if (!slots.has(slot)) continue
          if (!slots.has(row[n - 1] ?? -1)) stretches.push([])
          stretches.at(-1)?.push({ eventId, areaId, slot })
        }
      return stretches
    },
  )
}

/** Takes the places from their hold, makes them free of charge and completes the sale, as a manager would at the counter. */
async function invite(
  options: GuestListDependencies,
  by: Approved,
  { name, host }: ListedGuest,
  places: Place[],
  reason: string,
) {
  const { selling } = options
  const ids = { basketId: newId(), orderId: newId() }
  const wanted = places.map(place => ticketFor(options, place))
  await selling.blocks.unblockIntoBasket(by, { ...ids, operationId: newId(), wanted, role: 'manager' })
  try {
    await selling.reprice(by, { operationId: newId(), basketId: ids.basketId, places, priceMinor: 0, reason })
    await selling.giveToGuest(by, { ...ids, name, host })
  } catch (error) {
    // If this fails too, the basket simply expires.
    await selling.release(ids.basketId).catch(() => undefined)
    throw error
  }
}

/** The standard ticket for a place, so that the accounts show the value given away. */
function ticketFor({ replica: { state }, clock }: GuestListDependencies, place: Place) {
  const event = found(state.inventories.get(place.eventId)?.event, 'event', place.eventId).value
  const types = typesSelling(state, place)
  const { type, prices } = found(
    types.find(type => !whyNotOnSale(event, type, clock.now())) ?? types[0],
    'ticket type',
    place.areaId,
  )
  return { ...place, ticketType: type, priceType: found(prices.find(isForOne), 'price', type).priceType }
}
