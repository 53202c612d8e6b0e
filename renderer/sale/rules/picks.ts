import { z } from 'zod'
import { id } from '#shared/base/ids'
import { amountMinor, currency } from '#shared/base/money'
import { type Event, instant, type Price, price, type TicketType } from '#shared/events/event'
import { termsOf, withPartyShares } from '#shared/events/price-terms'
import type { PlaceSelection } from '#shared/selling/contract'

/**
 * General admission places that have been chosen but are not held. They are sold in a single step at payment. The price
 * is the one quoted to the customer, and the terminal refuses the sale if it has changed.
 */
export const picked = z.object({
  eventId: id,
  productionId: id.optional(),
  eventName: z.string(),
  eventStart: instant,
  currency,
  areaName: z.string(),
  ticketType: id,
  ticketName: z.string(),
  priceType: id,
  priceName: z.string(),
  /** For a party price, the price of the whole party. */
  priceMinor: amountMinor,
  party: price.shape.party,
  fromCount: price.shape.fromCount,
  door: z.string().optional(),
  count: z.number().int().min(1),
})
export type PickedTickets = z.infer<typeof picked>

/** The maximum number of tickets that one transaction can sell without holding them first. */
export const mostAtOnce = 100

/** Builds a pick for an event's ticket type at one of its prices. */
export function pickedOf(
  event: Event,
  area: { name: string; door?: string | undefined },
  type: TicketType,
  price: Price,
  count = 1,
): PickedTickets {
  return {
    eventId: event.eventId,
    productionId: event.productionId,
    eventName: event.name,
    eventStart: event.start,
    currency: event.currency,
    areaName: area.name,
    door: area.door,
    ticketType: type.type,
    ticketName: type.name,
    priceType: price.priceType,
    priceName: price.name,
    priceMinor: price.priceMinor,
    party: price.party,
    fromCount: price.fromCount,
    count,
  }
}

/** One entry for each picked ticket, at the price that the terminal will give it. */
export function ticketsOf({ count, ...kind }: PickedTickets): Omit<PickedTickets, 'count'>[] {
  return withPartyShares(Array.from({ length: count }, () => ({ ...kind, ...termsOf(kind) })))
}

type TicketKind = { eventId: string; ticketType: string; priceType: string }

/** Whether two tickets have the same event, ticket type and price type. */
export function sameKind(a: TicketKind, b: TicketKind): boolean {
  return a.eventId === b.eventId && a.ticketType === b.ticketType && a.priceType === b.priceType
}

export function pickedCount(picks: readonly PickedTickets[]): number {
  return picks.reduce((sum, { count }) => sum + count, 0)
}

/** Adds `more` to `picks`, up to `mostAtOnce` tickets in total. */
export function withPick(picks: readonly PickedTickets[], more: PickedTickets): PickedTickets[] {
  const count = Math.min(more.count, mostAtOnce - pickedCount(picks))
  if (count <= 0) return [...picks]
  const known = picks.find(pick => sameKind(pick, more))
  if (!known) return [...picks, { ...more, count }]
  return picks.map(pick => (pick === known ? { ...pick, count: pick.count + count } : pick))
}

/** Removes `count` tickets of one kind from `picks`. For a party price, removes at least one whole party. */
export function withoutPick(picks: readonly PickedTickets[], kind: TicketKind, count = 1): PickedTickets[] {
  return picks.flatMap(pick => {
    if (!sameKind(pick, kind)) return [pick]
    const left = pick.count - Math.max(count, pick.party ?? 1)
    return left > 0 ? [{ ...pick, count: left }] : []
  })
}

/** Looks up a ticket's price in `types`. Undefined if it is not found, for example because the ticket is for another event. */
export function listedPrice(kind: TicketKind, types: readonly TicketType[]): Price | undefined {
  const type = types.find(({ eventId, type }) => eventId === kind.eventId && type === kind.ticketType)
  return type?.prices.find(({ priceType }) => priceType === kind.priceType)
}

/** Updates `picks` to the current prices in `types`. Picks for other events are unchanged. */
export function repriced(picks: readonly PickedTickets[], types: readonly TicketType[]): PickedTickets[] {
  return picks.map(pick => {
    const { priceMinor, party, fromCount } = listedPrice(pick, types) ?? pick
    return { ...pick, priceMinor, party, fromCount }
  })
}

/** Converts `picks` to the terminal's request format. */
export function wantedOf(picks: readonly PickedTickets[]): PlaceSelection[] {
  return picks.map(({ eventId, ticketType, priceType, count }) => ({
    pick: 'any',
    eventId,
    ticketType,
    priceType,
    count,
  }))
}
