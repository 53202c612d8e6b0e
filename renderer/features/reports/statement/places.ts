import { type SettlementSales, sumOf } from '#shared/drawers/settlement'
import { sum } from '#shared/orders/worth'

type SettlementPrice = SettlementSales['prices'][number]

/** Zero-priced tickets, such as a carer's, count as free, just like comps. */
export const paidIn = ({ each, takings, sold }: SettlementPrice) => (each === 0 && takings === 0 ? 0 : sold)
export const freeIn = (price: SettlementPrice) => price.comps + price.sold - paidIn(price)

/** A breakdown of the capacity. Free tickets include comps. */
export function placesIn({ prices, holds, capacity }: SettlementSales) {
  const [paid, free, held] = [sum(prices.map(paidIn)), sum(prices.map(freeIn)), sumOf(holds, 'places')]
  const unsold = Math.max(0, capacity - paid - free - held)
  return { capacity, paid, free, comps: sumOf(prices, 'comps'), held, unsold }
}
