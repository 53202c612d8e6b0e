import { z } from 'zod'
import { amountMinor, currency } from '../base/money'
import { paymentMethod } from '../orders/order'

/** `tenderedMinor` is the cash handed over; the excess over the amount is the change. */
const part = z.looseObject({
  method: paymentMethod,
  amountMinor,
  tenderedMinor: amountMinor.optional(),
})
export type SaleSummaryPart = z.infer<typeof part>

/** The tickets and money that change hands in a sale or step. A cashier needs to know them if the terminal stops midway. */
export const saleSummary = z.looseObject({
  /** The action name in the audit trail, such as `sale`, `reservation` or `refund`. */
  action: z.string(),
  /** The number of the order that a step changes. An order that is still being created has no final number. */
  number: z.string().optional(),
  eventNames: z.array(z.string()),
  /** The start time of each of those events. */
  eventStarts: z.array(z.string()).optional(),
  tickets: z.number().int(),
  currency,
  /** What the customer pays. */
  paid: z.array(part),
  /** What the customer gets back. */
  back: z.array(part),
})
export type SaleSummary = z.infer<typeof saleSummary>
