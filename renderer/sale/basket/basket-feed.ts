import type { TicketLine } from '#shared/orders/order'
import { stillAsked, type TillState } from '../till-store'

/** The page's view of the terminal's baskets. `known` is true after the first snapshot. */
export interface BasketsSeen<B> {
  known: boolean
  byId: ReadonlyMap<string, B>
}

/**
 * The till's changes after an update of the baskets. `ended` is the till's basket if it ended without a request from
 * this page: the hold expired, or the event was cancelled.
 */
export function afterFeed<B extends { lines: readonly TicketLine[] }>(
  till: TillState,
  now: BasketsSeen<B>,
  before: BasketsSeen<B>,
): { till: Partial<TillState>; ended?: B } {
  const { basketId } = till
  const basket = basketId === undefined ? undefined : now.byId.get(basketId)
  const asked = till.asked.length > 0 ? stillAsked(till.asked, basket?.lines ?? []) : till.asked
  const isBusy = till.underWay > 0 || ['paying', 'checking', 'exchanging'].includes(till.sale.step)
  if (!now.known || basketId === undefined || isBusy) return { till: { asked } }
  // After a reload, clear the picks: they went into the basket with the first seat.
  if (basket) return { till: before.known ? { asked } : { asked, picks: [] } }
  const ended = before.byId.get(basketId)
  if (ended) return { till: { asked, basketId: undefined }, ended }
  // A basket that is missing from the first snapshot after a reload ended while the page was away.
  return { till: before.known ? { asked } : { asked, basketId: undefined } }
}
