import type { TaxExtra } from '#shared/orders/extras'
import { visitAll } from '../../platform/visit-all'
import { bookedHere, extrasIn, takingsOf, wasPaid } from './entries'
import type { FigureTable } from './figure-table'
import { grossByRate, includedTax } from './figures'
import { goodsEntries, withoutGoods } from './goods'
import type { CheckedOrder } from './orders'

/** Adds the all-time included tax for each rate, and each added tax with the sales that it was charged or waived on. */
export function addTaxes(figures: FigureTable, orders: readonly CheckedOrder[]): Promise<void> {
  const paid = orders.filter(({ order }) => wasPaid(order))
  // Releases up to 0.4.0 rounded per ticket.
  const isOneRule = paid.every(({ order }) => order.taxes.every(tax => tax.isOfTotal))
  const addIncluded = (rate: number, gross: number, tax: number) =>
    figures.add('tax', String(rate), { gross, ...(isOneRule && { tax, net: gross - tax }) })
  const addShare = ({ name, rate, isWaived }: TaxExtra, tax: number, base: number) =>
    figures.add('added-tax', `${name} ${rate / 10_000}%`, { tax, [isWaived ? 'exempt' : 'taxable']: base })
  return visitAll(paid, ({ order, entries: all }) => {
    const entries = bookedHere(order, all)
    // Tax is rounded on the whole order, so what the previous system booked is subtracted after rounding.
    const bookedBefore = entries.length < all.length ? all.filter(entry => !entries.includes(entry)) : []
    for (const { rate, gross } of grossByRate(order, all)) addIncluded(rate, gross, includedTax(gross, rate))
    for (const { rate, gross } of grossByRate(withoutGoods(order), bookedBefore))
      addIncluded(rate, -gross, -includedTax(gross, rate))
    for (const entry of entries)
      for (const share of extrasIn(entry, 'tax')) {
        const fee = extrasIn(entry, 'fee').find(({ account }) => account === share.on)
        addShare(share, share.amountMinor, fee?.amountMinor ?? takingsOf(entry))
      }
    for (const { line, pieces } of goodsEntries(order))
      for (const share of line?.extras ?? [])
        if (share.kind === 'tax')
          addShare(share, pieces * share.amountMinor, pieces * (line?.priceMinor ?? 0))
  })
}
