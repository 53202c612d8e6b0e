import type { VenueMoment } from '#shared/base/business-day'
import type { StoredBasket } from '../../keyspace'
import type { HoldRow } from '../schema/tables'

/** A basket's contents, with one row for each event and ticket type. */
export function holdRows(
  basket: StoredBasket,
  momentOf: (at: number) => VenueMoment,
  basketKey: string,
): HoldRow[] {
  const { at, ...day } = momentOf(Date.parse(basket.openedAt))
  const { movedFrom } = basket
  const rows = new Map<string, HoldRow>()
  for (const { eventId, ticketType, priceMinor } of basket.lines) {
    const own = rows.get(`${eventId}:${ticketType}`)
    rows.set(`${eventId}:${ticketType}`, {
      basket_key: basketKey,
      order_id: basket.orderId,
      currency: basket.currency,
      happened_at: at,
      ...day,
      terminal_id: basket.terminalId,
      seller: basket.seller,
      event_id: eventId,
      ticket_type: ticketType,
      quantity: (own?.quantity ?? 0) + 1,
      price_minor: (own?.price_minor ?? 0) + priceMinor,
      open_until: Date.parse(basket.openUntil),
      ended_at: undefined,
      moved_from: movedFrom && `${movedFrom.terminalId}:${movedFrom.basketId}`,
    })
  }
  return [...rows.values()]
}
