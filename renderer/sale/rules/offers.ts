import type { Inventory } from '#shared/events/contract'
import { type Price, type TicketType, whyNotOnSale } from '#shared/events/event'
import { isForOne } from '#shared/events/price-terms'
import type { PlannedInventory } from '../../stores/inventory'
import { availabilityIn } from './area-counts'

/** A ticket type as currently offered at the counter. `whyNot` is the reason why it cannot be sold, if any. */
export interface TicketOffer {
  type: TicketType
  whyNot: ReturnType<typeof whyNotOnSale>
}

/** An event's ticket types, in display order. */
export function offersOf(
  venue: Pick<Inventory, 'event' | 'ticketTypes'>,
  nowMs: number,
  timeZone?: string,
): TicketOffer[] {
  return [...venue.ticketTypes]
    .sort((a, b) => a.rank - b.rank || a.name.localeCompare(b.name))
    .map(type => ({ type, whyNot: whyNotOnSale(venue.event, type, nowMs, timeZone) }))
}

/** The offer for a seat in `zone`: the zone's first offer on sale, falling back to its first offer. */
export function offerForZone(offers: readonly TicketOffer[], zone: string): TicketOffer | undefined {
  const selling = offers.filter(({ type }) => type.sells.by === 'zones' && type.sells.zones.includes(zone))
  return selling.find(offer => !offer.whyNot) ?? selling[0]
}

/** The chosen offer. Falls back to the first offer that is on sale, and then to the first offer in the list. */
export function chosenOffer(
  offers: readonly TicketOffer[],
  type: string | undefined,
): TicketOffer | undefined {
  return offers.find(offer => offer.type.type === type) ?? offers.find(offer => !offer.whyNot) ?? offers[0]
}

/**
 * The default offer for a new customer: the first offer that is on sale and has a place available.
 * @param last the last customer's ticket types. They count as available, because their places may just have been released,
 * and because the cashier must be told that they are sold out before the price keys sell another.
 */
export function usualOffer(
  inventory: Pick<PlannedInventory, 'areas' | 'plan'>,
  offers: readonly TicketOffer[],
  last: readonly string[] = [],
): TicketOffer | undefined {
  const hasPlace = (type: TicketType) =>
    last.includes(type.type) || availabilityIn(inventory, [type]).left > 0
  return offers.find(({ type, whyNot }) => !whyNot && hasPlace(type)) ?? chosenOffer(offers, undefined)
}

/** The number of function keys used for prices. */
export const priceKeyCount = 8

/** A price type at its position among the keys. `isSold` is true if any of the event's ticket types has it. */
export interface PriceKey extends Pick<Price, 'priceType' | 'name'> {
  isSold: boolean
}

/**
 * The price types in key order: first F1 to F8, then the rest, which are shown in a list. The order follows the venue's
 * list of price types, so that each has the same key in every zone and at every event. Price types that the venue has not
 * listed come last.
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

/** The price of `type` for `priceType`. Falls back to the first price available to a single person. */
export function priceFor({ type, prices }: TicketType, priceType?: string): Price {
  const price = prices.find(price => price.priceType === priceType) ?? prices.find(isForOne) ?? prices[0]
  if (!price) throw new Error(`The ticket type ${type} has no price`)
  return price
}
