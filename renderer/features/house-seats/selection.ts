import { type BlockWhy, rangesOf, slotsOf } from '#shared/selling/block'
import { canBeTaken } from '#shared/selling/occupancy'
import { offerForZone, offersOf, priceFor } from '../../sale/rules/offers'
import type { AreaPlace } from '../../seat-map/occupancy/looks'
import { areaOf, type SeatPlan, seatAt } from '../../seat-plan/plan'
import type { PlannedInventory } from '../../stores/inventory'
import { timeZoneNow } from '../../stores/terminal'
import { venueNow } from '../../ui/dates'
import { named } from '../../ui/text'
import { seatsInWords } from '../selling/seat-map/choosing'

const areaAt = ({ areas }: PlannedInventory, { areaId }: AreaPlace) =>
  areas.find(({ area }) => area.areaId === areaId)

export const isFree = (inventory: PlannedInventory, place: AreaPlace): boolean =>
  canBeTaken(areaAt(inventory, place)?.states[place.slot])

export const whyAt = (inventory: PlannedInventory, place: AreaPlace): BlockWhy | undefined =>
  areaAt(inventory, place)?.blocks?.[place.slot]

export const placeOfSeat = (plan: SeatPlan, index: number): AreaPlace => ({
  areaId: areaOf(plan, index).areaId,
  slot: plan.slot[index] ?? 0,
})

/**
 * Adds the available places in `more` to the selection or, if there are none, the held places. A selection never contains
 * both kinds.
 */
export function withPlaces(
  inventory: PlannedInventory,
  selected: readonly AreaPlace[],
  more: readonly AreaPlace[],
): readonly AreaPlace[] {
  const fits = [isFree, whyAt].find(test => more.some(place => test(inventory, place)))
  return fits ? slotsOf(rangesOf([...selected, ...more].filter(place => fits(inventory, place)))) : selected
}

/** Picks `count` of these places: the first group of adjacent seats in a row if there is one, otherwise the first places listed. */
export function partOf(plan: SeatPlan, places: readonly AreaPlace[], count: number): readonly AreaPlace[] {
  const seats = places.flatMap(place => seatAt(plan, place) ?? []).sort((a, b) => a - b)
  const first = seats.find((seat, n) => {
    const last = seat + count - 1
    return seats[n + count - 1] === last && plan.row[last] === plan.row[seat]
  })
  return first === undefined
    ? places.slice(0, count)
    : Array.from({ length: count }, (_, n) => placeOfSeat(plan, first + n))
}

/** `Stalls: row F, 9–12 · 4 × Floor`. The number of standing places is shown if there are other places too. */
export function placesInWords({ areas, plan }: PlannedInventory, places: readonly AreaPlace[]): string {
  return areas
    .flatMap(({ area }) => {
      const own = places.filter(({ areaId }) => areaId === area.areaId)
      const seats = own.flatMap(place => seatAt(plan, place) ?? [])
      if (own.length === 0) return []
      if (seats.length > 0) return `${named(area.name)}: ${seatsInWords(plan, seats)}`
      return own.length < places.length ? `${own.length} × ${named(area.name)}` : named(area.name)
    })
    .join(' · ')
}

/** The default ticket for each of these places, if the place is on sale. */
export function ticketsFor(inventory: PlannedInventory, places: readonly AreaPlace[]) {
  const { plan, event } = inventory
  const offers = offersOf(inventory, venueNow(), timeZoneNow()).filter(({ whyNot }) => !whyNot)
  return places.flatMap(({ areaId, slot }) => {
    const seat = seatAt(plan, { areaId, slot })
    const offer =
      seat === undefined
        ? offers.find(({ type: { sells } }) => sells.by === 'area' && sells.areaId === areaId)
        : offerForZone(offers, plan.zones[plan.zone[seat] ?? 0] ?? '')
    return offer
      ? {
          eventId: event.eventId,
          areaId,
          slot,
          ticketType: offer.type.type,
          priceType: priceFor(offer.type).priceType,
        }
      : []
  })
}
