import { z } from 'zod'
import { amountMinor, currency } from '../base/money'
import type { Price } from '../events/event'
import type { Order } from '../orders/order'
import { feesOf, owedMinor, type Priced, taxesOf } from '../orders/order-rules'

/** The tax included in every price: its printed name, and its rate in hundredths of a percent of the net price. */
export const tax = z.looseObject({
  name: z.string().min(1).max(80),
  basisPoints: z.number().int().min(0).max(10_000),
})

/** The counter fee on every ticket that is not free, in orders of one currency. */
export const fee = z.looseObject({
  name: z.string().min(1).max(80),
  perTicketMinor: amountMinor,
  currency,
})

/** A house's tax, fee and cash rounding. */
export const charges = z.looseObject({
  tax: tax.optional(),
  fee: fee.optional(),
  roundsEuro: z.boolean().optional(),
})
export type Charges = z.infer<typeof charges>

/** The fee on each ticket of this currency that is not free. */
export const feeIn = (ofTicket: string, { fee: own }: Charges): number =>
  own?.currency === ofTicket ? own.perTicketMinor : 0

/** What a customer pays at this price: for a party, with the fee of each member. */
export const withFeeMinor = (
  { priceMinor, party = 1 }: Pick<Price, 'priceMinor' | 'party'>,
  feeMinor: number,
): number => (priceMinor > 0 ? priceMinor + feeMinor * party : 0)

/** The fees and the taxes of tickets that are sold now. */
export function charged(
  { currency: ofOrder, lines, discounts }: Priced & { currency: string },
  house: Charges,
): Pick<Order, 'fees' | 'taxes'> {
  const { tax: included, fee: { name = '' } = {} } = house
  const fees = feesOf({ lines, fees: [{ name, perTicketMinor: feeIn(ofOrder, house), amountMinor: 0 }] })
  const due = fees.filter(one => one.amountMinor > 0)
  const taxes =
    included && lines.length > 0
      ? [{ name: included.name, basisPoints: included.basisPoints, isOfTotal: true, amountMinor: 0 }]
      : []
  return { fees: due, taxes: taxesOf({ lines, discounts, fees: due, taxes }) }
}

/** What the tickets of a basket cost now, before vouchers. */
export function basketSums({ currency: ofBasket, lines }: Pick<Order, 'currency' | 'lines'>, house: Charges) {
  const { fees, taxes } = charged({ currency: ofBasket, lines, discounts: [] }, house)
  return { fees, taxes, totalMinor: owedMinor({ lines, discounts: [], fees }) }
}
