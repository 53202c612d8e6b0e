import { accessFirst } from '#shared/halls/access'
import type { TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { PlaceSelection } from '#shared/selling/contract'
import { type SeatingExplanation, seatingOf } from '#shared/selling/why-best'
import { currentBasket } from '../../../sale/page-till'
import { isNumbered } from '../../../sale/rules/bill'
import { type PlaceId, placeOf } from '../../../sale/rules/places'
import { seatedParts } from '../../../sale/rules/seat-parts'
import type { PlannedInventory } from '../../../stores/inventory'
import type { EventSelection } from '../choice'
import { type Gathering, type SeatGroup, useDesk } from '../desk'
import { exchangeNow } from '../exchange'
import { finder } from './find-seats'

/* Helpers for the group of seats that the price keys chose: its basket lines and its position on the plan. */

/** Builds the group for these seats, with their current arrangement. */
export function groupOf(
  inventory: PlannedInventory,
  ticketType: string,
  accessible: number,
  seats: readonly PlaceId[],
  passed: SeatGroup['passed'] = [],
): SeatGroup {
  const own = seats.map(placeOf)
  const seating = seatingIn(inventory, own)
  return { eventId: inventory.event.eventId, ticketType, accessible, places: own, passed, seating }
}

/** The arrangement of `seats`. `own` lists the customer's places, which are treated as available. */
export function seatingIn(
  inventory: PlannedInventory,
  ownPlaces: readonly PlaceId[],
  seats = ownPlaces,
): SeatingExplanation {
  const areas = new Set(seats.map(({ areaId }) => areaId))
  const parts = seatedParts(inventory, ownPlaces).filter(({ areaId }) => areas.has(areaId))
  return seatingOf(parts, seats)
}

/** The group's tickets that are still in the basket, since a seat may have been removed manually. */
export function groupLines(group: SeatGroup | undefined): TicketLine[] {
  if (!group) return []
  const lines = accessFirst(currentBasket()?.lines ?? [], line => line.seatKind)
  return lines.filter(line => group.places.some(place => isSamePlace(place, line)))
}

/** The basket's tickets, plus the reservation's tickets if the cashier is adding to a reservation. */
function partyLines(): TicketLine[] {
  const { order, places } = exchangeNow() ?? {}
  return [...(places?.length === 0 ? (order?.lines ?? []) : []), ...(currentBasket()?.lines ?? [])]
}

/** The manually chosen seats in the basket for this event and ticket type. Further seats are placed next to them. */
export function chosenByHand({
  eventId,
  ticketType,
}: Pick<Gathering, 'eventId' | 'ticketType'>): TicketLine[] {
  const group = useDesk.getState().group
  return partyLines().filter(
    line =>
      line.eventId === eventId &&
      line.ticketType === ticketType &&
      isNumbered(line) &&
      !group?.places.some(place => isSamePlace(place, line)),
  )
}

/** Finds seats to add to the manually chosen seats, and counts how many of the new seats are directly next to them. */
export async function seatsBeside(
  { inventory, offers }: EventSelection,
  { eventId, ticketType, priceTypes }: Gathering,
): Promise<{ wanted: PlaceSelection[]; beside: number } | undefined> {
  const sells = offers.find(({ type }) => type.type === ticketType)?.type.sells
  const own = partyLines().filter(line => line.eventId === eventId && isNumbered(line))
  if (sells?.by !== 'zones') return undefined
  const { besideOf } = await finder()
  const found = besideOf(seatedParts(inventory, []), own, { count: priceTypes.length, zones: sells.zones })
  return (
    found && {
      beside: found.beside,
      wanted: found.seats.map(({ areaId, slot }, n) => {
        const priceType = priceTypes[n] ?? ''
        return { pick: 'slot', eventId, areaId, slot, ticketType, priceType }
      }),
    }
  )
}

/** Whether two requests are for the same event and ticket type, and so can be merged. */
export function sameRequest(
  a: Pick<Gathering, 'eventId' | 'ticketType'>,
  b: Pick<Gathering, 'eventId' | 'ticketType'>,
) {
  return a.eventId === b.eventId && a.ticketType === b.ticketType
}
