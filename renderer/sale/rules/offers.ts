import type { Inventory } from '#shared/events/contract'
import { type Price, placeCount, type TicketType, whyNotOnSale } from '#shared/events/event'
import { isForOne } from '#shared/events/price-terms'
import { countSlots, slotState } from '#shared/selling/occupancy'
import type { PlannedInventory } from '../../stores/inventory'

/** A ticket type as the counter offers it now: `whyNot` says why it cannot be sold. */
export interface TicketOffer {
  type: TicketType
  whyNot: ReturnType<typeof whyNotOnSale>
}

/** The ticket types of a venue, in display order. */
export function offersOf(
  venue: Pick<Inventory, 'event' | 'ticketTypes'>,
  nowMs: number,
  timeZone?: string,
): TicketOffer[] {
  return [...venue.ticketTypes]
    .sort((a, b) => a.rank - b.rank || a.name.localeCompare(b.name))
    .map(type => ({ type, whyNot: whyNotOnSale(venue.event, type, nowMs, timeZone) }))
}

/** The offer a seat of `zone` is sold as: the first one on sale for it, else the first that is not. */
export function offerForZone(offers: readonly TicketOffer[], zone: string): TicketOffer | undefined {
  const selling = offers.filter(({ type }) => type.sells.by === 'zones' && type.sells.zones.includes(zone))
  return selling.find(offer => !offer.whyNot) ?? selling[0]
}

/** The chosen offer: the one named, else the first on sale, else the first. */
export function chosenOffer(offers: readonly TicketOffer[], type: string | undefined): TicketOffer | undefined {
  return offers.find(offer => offer.type.type === type) ?? offers.find(offer => !offer.whyNot) ?? offers[0]
}

/** The offer that a new customer begins with: the first on sale that has a free place. */
export function usualOffer(
  inventory: Pick<PlannedInventory, 'areas' | 'plan'>,
  offers: readonly TicketOffer[],
): TicketOffer | undefined {
  return (
    offers.find(({ type, whyNot }) => !whyNot && hasFreePlace(inventory, type)) ??
    chosenOffer(offers, undefined)
  )
}

/** The function keys a keyboard has for prices. */
export const priceKeyCount = 8

/** A price type in its place among the keys. `isSold`: some ticket type of the event has it. */
export interface PriceKey extends Pick<Price, 'priceType' | 'name'> {
  isSold: boolean
}

/**
 * The price types in key order: F1 to F8, then those shown in a list. The venue's list gives the order, so that a price
 * type has the same key in every zone and every event. Price types that the list lacks follow it.
 */
export function priceKeys(offers: readonly TicketOffer[], listed: Inventory['priceTypes'] = []): PriceKey[] {
  const keys = new Map(listed.map(({ priceType, name }) => [priceType, { priceType, name, isSold: false }]))
  for (const { type } of offers)
    for (const { priceType, name } of type.prices)
      if (!keys.get(priceType)?.isSold) keys.set(priceType, { priceType, name, isSold: true })
  return [...keys.values()]
}

/** The price types that the event sells and that have no function key. */
export const keysBeyond = (keys: readonly PriceKey[]): PriceKey[] =>
  keys.slice(priceKeyCount).filter(key => key.isSold)

/** The price of `type` for `priceType`. Falls back to the first price that one person alone can have. */
export function priceFor({ type, prices }: TicketType, priceType?: string): Price {
  const price = prices.find(price => price.priceType === priceType) ?? prices.find(isForOne) ?? prices[0]
  if (!price) throw new Error(`The ticket type ${type} has no price`)
  return price
}

/** How many places a general-admission offer has, and how many are left; undefined for numbered seats. */
export function placesOf(
  type: TicketType,
  areas: Inventory['areas'],
): { capacity: number; left: number } | undefined {
  const { sells } = type
  const found = sells.by === 'area' ? areas.find(({ area }) => area.areaId === sells.areaId) : undefined
  return found && { capacity: placeCount(found.area), left: countSlots(found.states, slotState.free) }
}

/** Whether any place that a ticket type sells is free. */
export function hasFreePlace(
  { areas, plan }: Pick<PlannedInventory, 'areas' | 'plan'>,
  type: TicketType,
): boolean {
  const { sells } = type
  if (sells.by === 'area') return placesOf(type, areas)?.left !== 0
  const isSoldZone = plan.zones.map(zone => sells.zones.includes(zone))
  return plan.areas.some(({ areaId, indexOfSlot }) => {
    const states = areas.find(({ area }) => area.areaId === areaId)?.states ?? ''
    return indexOfSlot.some(
      (seat, slot) => states[slot] === slotState.free && isSoldZone[plan.zone[seat] ?? -1],
    )
  })
}
