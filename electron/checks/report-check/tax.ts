import type { Order } from '#shared/orders/order'
import { bookedEntries, rateOf, total, wasPaid } from './entries'
import { includedTax } from './figures'
import { goodsEntries, withoutGoods } from './goods'
import { addTo, type ReportedFigures } from './reported'

/** The all-time tax for each rate. On each receipt, tax is rounded once for the tickets and once for the merchandise. */
export function taxFigures(orders: readonly Order[]): ReportedFigures {
  const figures: ReportedFigures = new Map()
  const paid = orders.filter(wasPaid)
  // Releases up to 0.4.0 rounded per ticket.
  const isOneRule = paid.every(order => order.taxes.every(tax => tax.isOfTotal))
  for (const order of paid) {
    const tickets = bookedEntries(withoutGoods(order)).map(entry => ({
      rate: rateOf(order, entry.line),
      net: entry.kept,
    }))
    const articles = goodsEntries(order).flatMap(({ rate, net }) => (rate === undefined ? [] : { rate, net }))
    for (const sold of [tickets, articles])
      for (const rate of new Set(sold.map(sale => sale.rate))) {
        const gross = total(sold.filter(sale => sale.rate === rate).map(sale => sale.net))
        const tax = includedTax(gross, rate)
        addTo(figures, 'tax', String(rate), { gross, ...(isOneRule && { tax, net: gross - tax }) })
      }
  }
  return figures
}
