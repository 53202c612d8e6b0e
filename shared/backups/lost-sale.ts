import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { businessDay } from '../drawers/shift-mark'
import { instant } from '../events/event'
import { paymentMethod } from '../orders/order'
import { orderState } from '../orders/order-states'
import { conflict, lock } from './recovery'

/** What remains to be settled with the customer after an order's missing data is given up. */
export const leftOver = z.looseObject({
  /** Money that changed hands but is not recorded. Negative for a refund. */
  money: z.array(
    z.looseObject({ method: paymentMethod, amountMinor: z.number().int(), shift: z.number().optional() }),
  ),
  /** The amount requested from a card terminal that never responded. */
  askedMinor: amountMinor.optional(),
  /** The actions of the missing steps. */
  actions: z.array(z.string()),
})
export type LeftOver = z.infer<typeof leftOver>

/**
 * A sale, or a step on an order, that is complete in a terminal's journal but missing from the cluster. This happens when
 * an older backup is restored or the nodes lose data. Its places are blocked from sale until it is recovered or given up.
 */
export const lostSale = z.looseObject({
  /** The id of the lost order or step. If a step affects a second order, a dot and that order's id are appended. */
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
  /** The amount that the customer paid, or owes for a reservation. For a step, the amount that changed hands. */
  totalMinor: amountMinor,
  /** The customer's tickets, such as `A Recital, Row A, seat 4`. A long list is truncated. */
  places: z.array(z.string()),
  /** The start of each place's performance. Earlier releases did not store this. */
  starts: z.array(z.string()).optional(),
  tickets: z.number().int().min(0),
  buyer: nameId.optional(),
  customerName: z.string().max(80).optional(),
  /**
   * Who resolved the lost sale. `broughtBack` means that the order was recreated as it was. `isUnbooked` means that its
   * money is not in any Z report.
   */
  settled: z
    .looseObject({
      at: instant,
      by: nameId,
      broughtBack: z.boolean().optional(),
      isUnbooked: z.boolean().optional(),
      /**
       * The recovered card payments and refunds, including where and when they were made. One record holds all the card
       * transactions from a recovery.
       */
      cards: z
        .array(
          z.looseObject({ terminalId: id, day: businessDay, at: instant, amountMinor: z.number().int() }),
        )
        .optional(),
      /** Set if the sale was given up or is unbooked. Records resolved together share it. Absent if no journal had the order. */
      left: leftOver.optional(),
    })
    .optional(),
})
export type LostSale = z.infer<typeof lostSale>

/** The sales that a cluster has lost, shown to every seller. */
export const missingSales = z.looseObject({
  /** The lost sales that still need a decision, newest first. */
  sales: z.array(lostSale),
  /**
   * One entry for each decision to give up a sale or steps. They are listed because the customers may still turn up.
   * Absent if empty.
   */
  givenUp: z.array(lostSale).optional(),
  /** The other unrecoverable changes that still need a decision. Amounts are omitted, because cashiers do blind counts. */
  conflicts: z.array(conflict),
  locks: z.array(lock),
  /** Tills that may have more lost sales: they have not yet compared their journal with the cluster. */
  tills: z.array(z.looseObject({ terminalId: id, name: z.string() })),
  /**
   * Tills that an admin has stopped waiting for. Each is listed until its sales are re-entered from printed documents.
   * Absent if there are none.
   */
  toReenter: z.array(z.looseObject({ terminalId: id, name: z.string() })).optional(),
  /** When the backup was restored. Present while either list of tills is not empty. */
  restoredAt: z.string().optional(),
})
export type MissingSales = z.infer<typeof missingSales>
