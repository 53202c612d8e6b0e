import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { businessDay } from '../drawers/shift-mark'
import { instant } from '../events/event'
import { paymentMethod } from '../orders/order'
import { orderState } from '../orders/order-states'
import { conflict, lock } from './recovery'

/** What is left to settle with the customer when all that is missing of an order is given up. */
export const leftOver = z.looseObject({
  /** What changed hands and is not in the books. Negative if it was paid back. */
  money: z.array(
    z.looseObject({ method: paymentMethod, amountMinor: z.number().int(), shift: z.number().optional() }),
  ),
  /** What a card terminal was asked for, without an answer. */
  askedMinor: amountMinor.optional(),
  /** Those of the missing steps. */
  actions: z.array(z.string()),
})
export type LeftOver = z.infer<typeof leftOver>

/**
 * A sale, or a step on an order, that a terminal's journal has as done but the cluster lacks, because the cluster was
 * restored from an older backup or its nodes lost data. The places are kept from sale until it is brought back or
 * given up.
 */
export const lostSale = z.looseObject({
  /** The id of the lost order or step. For the second order of one step, a dot and that order's id follow. */
  lostId: id,
  terminalId: id,
  number: z.string().max(40),
  orderId: id,
  /** The audit action of a lost step on an order that still exists. Absent: the order itself is lost. */
  action: z.string().max(60).optional(),
  /** The order's last state known to any terminal. */
  status: orderState,
  at: instant,
  currency,
  /** What the customer has paid, or owes where it is only reserved. For a step: the money that it moved. */
  totalMinor: amountMinor,
  /** The customer's tickets, such as `A Recital, Row A, seat 4`; only the first ones if there are many. */
  places: z.array(z.string()),
  /** The start of each place's performance. Earlier releases stored none. */
  starts: z.array(z.string()).optional(),
  tickets: z.number().int().min(0),
  buyer: nameId.optional(),
  customerName: z.string().max(80).optional(),
  /** Who dealt with the lost sale. `broughtBack`: the order was recreated as it was. `isUnbooked`: no Z report has its money. */
  settled: z
    .looseObject({
      at: instant,
      by: nameId,
      broughtBack: z.boolean().optional(),
      isUnbooked: z.boolean().optional(),
      /** The recovered card payments and refunds, where and when they were made. One record of a recovery has them all. */
      cards: z
        .array(
          z.looseObject({ terminalId: id, day: businessDay, at: instant, amountMinor: z.number().int() }),
        )
        .optional(),
      /** The same in all records that were given up together. Absent if no journal had the order. */
      left: leftOver.optional(),
    })
    .optional(),
})
export type LostSale = z.infer<typeof lostSale>

/** The sales that a cluster has lost, shown to every seller. */
export const missingSales = z.looseObject({
  /** The lost sales that still need a decision, the newest first. */
  sales: z.array(lostSale),
  /** One for each decision to give a sale or steps up: their customers may still come. Absent if there are none. */
  givenUp: z.array(lostSale).optional(),
  /** The other changes that could not come back, and still need a decision. They lack their sums: cashiers count blind. */
  conflicts: z.array(conflict),
  locks: z.array(lock),
  /** Tills that may have more lost sales: they have not yet compared their journal with the cluster. */
  tills: z.array(z.looseObject({ terminalId: id, name: z.string() })),
  /** Tills that were given up, until their sales are entered again from paper. Absent if there are none. */
  toReenter: z.array(z.looseObject({ terminalId: id, name: z.string() })).optional(),
  /** When the backup was restored, while there are tills of either kind. */
  restoredAt: z.string().optional(),
})
export type MissingSales = z.infer<typeof missingSales>
