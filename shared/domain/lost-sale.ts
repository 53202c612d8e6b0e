import { z } from 'zod'
import { instant } from './event'
import { id, nameId } from './ids'
import { amountMinor, currency } from './money'
import { orderState } from './order-states'

/**
 * A sale, or a step on one, that a terminal's journal says was carried out, and the cluster does not know: it was restored
 * from a backup of before, or its nodes have lost data. Its places are kept from sale until somebody decides: a sale can be
 * brought back, a step is made again by hand.
 */
export const lostSale = z.looseObject({
  /** Of the order that is gone, or of the step. */
  lostId: id,
  terminalId: id,
  number: z.string().max(40),
  orderId: id,
  /** What was done to an order that is still there, as the audit trail calls it. Absent: the order itself is gone. */
  action: z.string().max(60).optional(),
  /** How the order stood, as far as any terminal knows. */
  status: orderState,
  at: instant,
  currency,
  /** What the customer has paid, or owes where it is only reserved. */
  totalMinor: amountMinor,
  /** Tickets that somebody has: `A Recital, Row A, seat 4`; the first ones of many. */
  places: z.array(z.string()),
  tickets: z.number().int().min(0),
  buyer: nameId.optional(),
  customerName: z.string().max(80).optional(),
  /** Who has seen to it; `broughtBack`: the order is there again, as it was. */
  settled: z.looseObject({ at: instant, by: nameId, broughtBack: z.boolean().optional() }).optional(),
})
export type LostSale = z.infer<typeof lostSale>

/** What a cluster has forgotten, for everybody who sells. */
export const missingSales = z.looseObject({
  /** Those that nobody has decided about, the newest first. */
  sales: z.array(lostSale),
  /** Tills that may miss more: they have not compared what they sold since. */
  tills: z.array(z.looseObject({ terminalId: id, name: z.string() })),
})
export type MissingSales = z.infer<typeof missingSales>

/**
 * Why a sale cannot be brought back as it was:
 * - `taken`: somebody else has a place of it; `event`: what it is for is not there any more, or cancelled;
 * - `code`: a voucher or a gift card is a part of it, and may be used up again; `card`: a device has not had its last word;
 * - `group`: more places than one step can compare; `till`: the till that made it has not looked since.
 */
export const notBroughtBack = z.enum(['taken', 'event', 'code', 'card', 'group', 'till'])
export type NotBroughtBack = z.infer<typeof notBroughtBack>
