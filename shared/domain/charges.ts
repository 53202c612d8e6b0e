import { z } from 'zod'
import { amountMinor, currency } from './money'
import type { Order } from './order'
import { feesOf, type Priced, taxesOf } from './order-rules'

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

/** The fees and the taxes of tickets that are sold now. */
export function charged(
  { currency: ofOrder, lines, discounts }: Priced & { currency: string },
  { tax: included, fee: own }: Charges,
): Pick<Order, 'fees' | 'taxes'> {
  const { name = '', perTicketMinor = 0 } = own?.currency === ofOrder ? own : {}
  const fees = feesOf({ lines, fees: [{ name, perTicketMinor, amountMinor: 0 }] })
  const due = fees.filter(one => one.amountMinor > 0)
  const taxes =
    included && lines.length > 0
      ? [{ name: included.name, basisPoints: included.basisPoints, isOfTotal: true, amountMinor: 0 }]
      : []
  return { fees: due, taxes: taxesOf({ lines, discounts, fees: due, taxes }) }
}
