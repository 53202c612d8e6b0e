import type { OrderEntry } from './entries/entry'
import { feeOn, feesOf } from './fees'
import type { Order, TicketLine } from './order'
import { paidPricesMinor, spreadMinor, taxesOf } from './order-rules'

/** The breakdown of a ticket's price. `paidMinor` is always `priceMinor - discountMinor + feeMinor`, tax included. */
export interface Worth {
  priceMinor: number
  discountMinor: number
  feeMinor: number
  taxMinor: number
  paidMinor: number
}

/**
 * What each of `lines` cost when all of them together cost `totalMinor`, to the cent.
 * @param discounts the discounts on these lines, if known; otherwise the lines' own amounts are used, or the discount
 *   is spread over all lines
 */
export function worthOf(
  { fees, taxes }: Pick<Order, 'fees' | 'taxes'>,
  lines: readonly TicketLine[],
  totalMinor: number,
  discounts?: Order['discounts'],
): Worth[] {
  const ownFees = feesOf({ lines, fees })
  const feeMinor = sum(ownFees.map(fee => fee.amountMinor))
  const costMinor = sum(lines.map(line => line.priceMinor))
  const off = discounts ?? [{ name: '', amountMinor: Math.max(0, costMinor + feeMinor - totalMinor) }]
  const saying = discounts ? lines : lines.map(line => ({ ...line, offMinor: [sum(line.offMinor ?? [])] }))
  const prices = paidPricesMinor({ lines: saying, discounts: off })
  const hasOwn = lines.some(line => line.charges)
  const feeParts = spreadMinor(
    feeMinor,
    lines.map(line => (hasOwn ? feeOn(line, fees) : Number(line.priceMinor > 0))),
  )
  const paid = prices.map((price, n) => price + (feeParts[n] ?? 0))
  const included = taxesOf({ lines, discounts: off, fees: ownFees, taxes })
  const taxParts = spreadMinor(
    sum(included.map(tax => tax.amountMinor)),
    paid.map((minor, n) => (lines[n]?.charges ? 0 : minor)),
  )
  // In earlier releases, an exchange redistributed the discount over all tickets. Any remainder goes to the first line.
  const restMinor = totalMinor - sum(paid)
  return lines.map(({ priceMinor }, n) => {
    const ownRestMinor = n === 0 ? restMinor : 0
    return {
      priceMinor,
      discountMinor: priceMinor - (prices[n] ?? 0) - ownRestMinor,
      feeMinor: feeParts[n] ?? 0,
      taxMinor: taxParts[n] ?? 0,
      paidMinor: (paid[n] ?? 0) + ownRestMinor,
    }
  })
}

/** Returns a function that splits each part of a refund proportionally over these tickets, covering prices before fees. */
export function refundParts(worths: readonly Worth[]): (amountMinor: number) => Worth[] {
  const weights = worths.map(({ paidMinor, feeMinor }) => Math.max(0, paidMinor - feeMinor))
  const fees = worths.map(({ feeMinor }) => feeMinor)
  let givenMinor = 0
  let given = worths.map(() => nothing)
  return amountMinor => {
    givenMinor += amountMinor
    const ofPricesMinor = Math.min(givenMinor, sum(weights))
    const ofFees = spreadMinor(givenMinor - ofPricesMinor, sum(fees) > 0 ? fees : fees.map(() => 1))
    const shares = spreadMinor(ofPricesMinor, weights).map((share, n) => share + (ofFees[n] ?? 0))
    const before = given
    given = worths.map((worth, n) => backOf(worth, shares[n] ?? 0))
    return given.map((worth, n) => less(worth, before[n] ?? nothing))
  }
}

/** The breakdown of a refund for one ticket, where `backMinor` is the total refunded. */
function backOf({ paidMinor, feeMinor, taxMinor }: Worth, backMinor: number): Worth {
  const feeBackMinor = Math.max(0, backMinor - (paidMinor - feeMinor))
  const taxBackMinor = paidMinor > 0 ? Math.round((taxMinor * backMinor) / paidMinor) : 0
  return {
    priceMinor: backMinor - feeBackMinor,
    discountMinor: 0,
    feeMinor: feeBackMinor,
    taxMinor: taxBackMinor,
    paidMinor: backMinor,
  }
}

/** The breakdown that an entry records. */
export function worthIn(entry: OrderEntry | undefined): Worth {
  const { amountMinor: paidMinor = 0, discountMinor = 0, feeMinor = 0, taxMinor = 0 } = entry ?? {}
  return { priceMinor: paidMinor + discountMinor - feeMinor, discountMinor, feeMinor, taxMinor, paidMinor }
}

export const nothing: Worth = { priceMinor: 0, discountMinor: 0, feeMinor: 0, taxMinor: 0, paidMinor: 0 }

/** Negates every amount. */
export const negative = (worth: Worth) => less(nothing, worth)

function less(from: Worth, off: Worth): Worth {
  return {
    priceMinor: from.priceMinor - off.priceMinor,
    discountMinor: from.discountMinor - off.discountMinor,
    feeMinor: from.feeMinor - off.feeMinor,
    taxMinor: from.taxMinor - off.taxMinor,
    paidMinor: from.paidMinor - off.paidMinor,
  }
}

export const sum = (amounts: readonly number[]) => amounts.reduce((total, amount) => total + amount, 0)
