import type { TicketLine } from '#shared/orders/order'
import { stillAsked, type TillState } from '../till-store'

/** The page's view of the terminal's baskets. `known` is true after the first snapshot. */
export interface BasketsSeen<B> {
  known: boolean
  byId: ReadonlyMap<string, B>
}

/**
 * The changes to make to the till's state after the feed updates the baskets. `ended` is set to the till's basket if it
 * ended without a request from this page, because the hold expired or the event was cancelled.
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
  // After a reload, clear the picks, because they were added to the basket along with the first seat.
  if (basket) return { till: before.known ? { asked } : { asked, picks: [] } }
  const ended = before.byId.get(basketId)
  if (ended) return { till: { asked, basketId: undefined }, ended }
  // If the basket is missing from the first snapshot after a reload, it ended while the page was reloading.
  return { till: before.known ? { asked } : { asked, basketId: undefined } }
}
