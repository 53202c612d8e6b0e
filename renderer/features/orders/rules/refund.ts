import { isForOne, shortfallMinor } from '#shared/events/price-terms'
import type { OrderView } from '#shared/orders/find-orders'
import type { Place, TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'

export const placesOf = (lines: readonly Place[]) =>
  lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))

/** The surcharge on the remaining tickets if a refund leaves their party or group too small to qualify for its price. */
export function brokenTermsMinor(
  { order, priceLists = [] }: Pick<OrderView, 'order' | 'priceLists'>,
  back: readonly TicketLine[],
): number {
  const shortfallOf = (lines: readonly TicketLine[]) =>
    shortfallMinor(
      lines,
      line =>
        priceLists
          .find(priceList => priceList.eventId === line.eventId && priceList.ticketType === line.ticketType)
          ?.prices.find(price => price.priceMinor > 0 && isForOne(price))?.priceMinor,
    )
  const kept = keptLines(order)
  return Math.max(0, shortfallOf(kept.filter(line => !back.includes(line))) - shortfallOf(kept))
}
