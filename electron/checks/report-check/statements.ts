import { visitAll } from '../../platform/visit-all'
import { priceNameOf, takingsOf, total } from './entries'
import type { FigureTable } from './figure-table'
import type { CheckedOrder } from './orders'

/** Adds the figures that promoters' statements must show for these orders: sales at each list price, and card payments. */
export function addStatements(figures: FigureTable, orders: readonly CheckedOrder[]): Promise<void> {
  return visitAll(orders, ({ order, entries }) => {
    const byEvent = new Map<string, number>()
    for (const entry of entries) {
      const { line, tickets } = entry
      const { eventId, priceMinor, repriced } = line
      const isComp = priceMinor === 0 && (repriced || line.isComp || line.priceType === 'comp')
      figures.add('statement-sales', `${priceNameOf(line)} ${repriced?.listedMinor ?? priceMinor}`, {
        sold: isComp ? 0 : tickets,
        comps: isComp ? tickets : 0,
        takings: takingsOf(entry),
      })
      byEvent.set(eventId, (byEvent.get(eventId) ?? 0) + takingsOf(entry))
    }
    const paid = [
      ...order.payments.filter(({ status }) => status === 'captured'),
      ...order.refunds
        .filter(({ status }) => status !== 'due')
        .map(({ method, amountMinor }) => ({ method, amountMinor: -amountMinor })),
    ]
    const all = total(paid.map(payment => payment.amountMinor))
    const byCard = Math.min(
      all,
      total(paid.map(payment => (payment.method === 'card' ? payment.amountMinor : 0))),
    )
    for (const [eventId, takings] of byEvent)
      figures.add('statement-cards', eventId, {
        card: byCard > 0 ? Math.round((takings * byCard) / all) : 0,
      })
  })
}
