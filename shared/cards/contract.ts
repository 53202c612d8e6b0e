import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { feedOf, reads, resume, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { cardOutcome, cardStatus, cardTerminalSettings, notDone } from './card-terminal'
import { refundByHand } from './refund-by-hand'

/** Money that the books have given back, or that was charged for nothing, and that the card has not got yet. */
const owed = z.looseObject({
  taskId: z.string(),
  number: z.string(),
  amountMinor,
  currency,
  /** Of the card that paid, if the till knows which one that is. */
  cardLastFour: z.string().optional(),
  /** How the last try ended. Absent before the first. */
  outcome: cardOutcome.optional(),
})
export type OwedToCard = z.infer<typeof owed>

const desk = z.looseObject({
  running: z.looseObject({ taskId: z.string(), status: cardStatus }).optional(),
  owed: z.array(owed),
  /** What the terminal has given back in its last task. */
  given: owed.optional(),
  /** How many of the terminal's receipts the till's printer did not print. */
  unprinted: z.number(),
})
export type CardDesk = z.infer<typeof desk>

/** `tillMinor` is the till's own sum of what it had this terminal take and give back in that day. */
const closedDay = z.looseObject({ outcome: cardOutcome, currency, tillMinor: z.number().int() })
export type ClosedCardDay = z.infer<typeof closedDay>

const terminal = z.strictObject({ ...cardTerminalSettings.shape, protocol: z.literal('zvt') })
const task = z.strictObject({ taskId: z.string().max(300) })
const nothing = z.strictObject({})

/**
 * The card terminal that this till drives. It does one task at a time: a payment, money back, or the end of day. A
 * payment's task has its `paymentId`. A task that is done is never done again, however often a page asks.
 */
export const cardTerminalContract = {
  /** What the terminal is doing, and what is left to do, live. */
  desk: reads('cashier').input(z.strictObject({ resume })).output(feedOf(desk, desk)),

  /**
   * Charges the card that the order waits for. The page then records the outcome with `orders.settlePayment`. With
   * `once`, a payment that was tried before only gets that try's outcome.
   */
  charge: reads('cashier')
    .input(z.strictObject({ orderId: id, paymentId: id, once: z.boolean().optional() }))
    .output(cardOutcome)
    .errors(refusing('NOT_FOUND', 'ORDER_IS', 'DISK_FAILED')),
  /** How a task ended. Waits for it, or asks the terminal about it, but never begins it. */
  outcome: reads('cashier').input(task).output(cardOutcome).errors(refusing('DISK_FAILED')),
  /** Asks the terminal to stop. It may be too late, which the task's outcome then shows. */
  abort: reads('cashier').input(task).output(z.looseObject({})),

  /** Has the terminal give back what is owed to a card. */
  giveBack: reads('cashier').input(task).output(cardOutcome).errors(refusing('NOT_FOUND', 'DISK_FAILED')),
  /** Notes that what was owed has reached the card without the till. */
  givenByHand: reads('cashier').input(task).output(z.looseObject({})).errors(refusing('DISK_FAILED')),
  /**
   * The card refunds of this till's last steps before its start that nobody has confirmed. Only the first page that asks
   * gets them, so that no two cashiers key them in.
   */
  unconfirmed: reads('cashier')
    .input(nothing)
    .output(z.looseObject({ refunds: z.array(refundByHand) })),
  /** Tries the receipts again that were not printed. */
  printAgain: reads('cashier').input(nothing).output(z.looseObject({})),

  /**
   * Has the terminal hand its payments to the bank and begin a new day. A repeated id gets the same totals. They are
   * stored as soon as the cluster answers.
   */
  endOfDay: writes('cashier')
    .input(z.strictObject({ operationId: id }))
    .output(closedDay)
    .errors(refusing('DISK_FAILED')),

  settings: reads('manager')
    .input(nothing)
    .output(z.looseObject({ terminal: cardTerminalSettings.optional() })),
  /** Signs on to a terminal, saved or not, and moves no money. */
  test: reads('manager')
    .input(z.strictObject({ terminal }))
    .output(
      z.discriminatedUnion('is', [z.looseObject({ is: z.literal('ready'), deviceId: z.string() }), notDone]),
    ),
  /** Makes this till drive the terminal. `settings.setCardDevice` ends that. */
  set: writes('manager')
    .input(z.strictObject({ operationId: id, terminal }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
}
