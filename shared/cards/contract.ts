import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { feedOf, reads, resume, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import {
  cardOutcome,
  cardStatus,
  cardTerminalSettings,
  notDone,
  readerSettings,
  stripeReader,
} from './card-terminal'
import { refundByHand } from './refund-by-hand'

/** Money owed to a card but not yet paid to it: a recorded refund, or a charge that resulted in no sale. */
const owed = z.looseObject({
  taskId: z.string(),
  number: z.string(),
  amountMinor,
  currency,
  /** Identifies the card that paid, if the till knows it. */
  cardLastFour: z.string().optional(),
  /** An Interac refund, which the order keeps due until the reader has made it. */
  isInterac: z.boolean().optional(),
  /** The outcome of the last attempt. Absent before the first. */
  outcome: cardOutcome.optional(),
})
export type OwedToCard = z.infer<typeof owed>

const desk = z.looseObject({
  running: z.looseObject({ taskId: z.string(), status: cardStatus }).optional(),
  /** The payment whose PaymentIntent has neither succeeded nor been cancelled, as far as the till knows. */
  undecided: z.string().optional(),
  isSimulated: z.boolean().optional(),
  owed: z.array(owed),
  /** The refund that the terminal paid in its last task. */
  given: owed.optional(),
  /** How many of the terminal's receipts failed to print on the till's printer. */
  unprinted: z.number(),
})
export type CardDesk = z.infer<typeof desk>

/** `tillMinor` is the till's own total for this terminal and day: payments minus refunds. */
const closedDay = z.looseObject({ outcome: cardOutcome, currency, tillMinor: z.number().int() })
export type ClosedCardDay = z.infer<typeof closedDay>

const terminal = z.strictObject({ ...cardTerminalSettings.shape, protocol: z.literal('zvt') })
const task = z.strictObject({ taskId: z.string().max(300) })
const nothing = z.strictObject({})

/**
 * The card terminal that this till controls. It runs one task at a time: a payment, a refund or the end of day. A payment
 * task is identified by its `paymentId`. Tasks are idempotent, so a completed task is never run again.
 */
export const cardTerminalContract = {
  /** A live feed of the terminal's current activity and outstanding work. */
  desk: reads('cashier').input(z.strictObject({ resume })).output(feedOf(desk, desk)),

  /**
   * Charges the order's pending card payment. The page then records the outcome with `orders.settlePayment`. If `once` is
   * set and the payment was already attempted, returns the earlier outcome instead.
   */
  charge: reads('cashier')
    .input(z.strictObject({ orderId: id, paymentId: id, once: z.boolean().optional() }))
    .output(cardOutcome)
    .errors(refusing('NOT_FOUND', 'ORDER_IS', 'DISK_FAILED')),
  /** Returns a task's outcome. Waits for the task or queries the terminal, but never starts the task. */
  outcome: reads('cashier').input(task).output(cardOutcome).errors(refusing('DISK_FAILED')),
  /** Asks the terminal to abort. The task's outcome shows whether that came too late. */
  abort: reads('cashier').input(task).output(z.looseObject({})),
  /** Switches a Stripe reader that is waiting for a card to a form for the card's details. */
  byPhone: reads('cashier').input(task).output(z.looseObject({})),
  /** Presents a good or a declined card to a simulated Stripe reader. */
  presentTestCard: reads('cashier')
    .input(z.strictObject({ isGood: z.boolean() }))
    .output(z.looseObject({}))
    .errors(refusing('STRIPE_FAILED')),

  /** Pays an order's Interac refunds that are due, at this till's Stripe reader. */
  refundAtReader: writes('cashier')
    .input(z.strictObject({ orderId: id }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND', 'DISK_FAILED')),
  /** Uses the terminal to pay a refund that is owed to a card. */
  giveBack: reads('cashier').input(task).output(cardOutcome).errors(refusing('NOT_FOUND', 'DISK_FAILED')),
  /** Records that the refund was paid to the card manually, outside the till. */
  givenByHand: reads('cashier').input(task).output(z.looseObject({})).errors(refusing('DISK_FAILED')),
  /**
   * The card refunds that this till left unconfirmed in its last steps before a restart. Only the first page that asks
   * receives them, so that two cashiers cannot both key them in.
   */
  unconfirmed: reads('cashier')
    .input(nothing)
    .output(z.looseObject({ refunds: z.array(refundByHand) })),
  /** Retries the receipts that failed to print. */
  printAgain: reads('cashier').input(nothing).output(z.looseObject({})),

  /**
   * Tells the terminal to submit its payments to the bank and start a new day. A retry with the same id returns the same
   * totals. The totals are stored as soon as the cluster is reachable.
   */
  endOfDay: writes('cashier')
    .input(z.strictObject({ operationId: id }))
    .output(closedDay)
    .errors(refusing('DISK_FAILED')),

  settings: reads('manager')
    .input(nothing)
    .output(z.looseObject({ terminal: cardTerminalSettings.optional(), reader: readerSettings.optional() })),
  /** The Stripe account's readers. For practice, `simulatedCode` registers a simulated one. */
  readers: reads('manager')
    .input(nothing)
    .output(z.looseObject({ readers: z.array(stripeReader), simulatedCode: z.string().optional() }))
    .errors(refusing('STRIPE_FAILED', 'HOUSE_NOT_RAISED')),
  /** Puts a Stripe reader under this till's control. A new reader is registered with the code on its display. */
  setReader: writes('manager')
    .input(
      z.strictObject({
        operationId: id,
        reader: z.union([
          z.strictObject({ readerId: stripeReader.shape.readerId }),
          z.strictObject({ code: z.string().trim().min(1).max(80) }),
        ]),
        printsAtTill: z.boolean(),
      }),
    )
    .output(readerSettings)
    .errors(refusing('STRIPE_FAILED', 'EDITED_MEANWHILE')),
  /** Tests the connection by signing on to a card terminal. Its settings need not be saved yet, and no money is moved. */
  test: reads('manager')
    .input(z.strictObject({ terminal }))
    .output(
      z.discriminatedUnion('is', [z.looseObject({ is: z.literal('ready'), deviceId: z.string() }), notDone]),
    ),
  /** Puts the card terminal under this till's control. `settings.setCardDevice` undoes that. */
  set: writes('manager')
    .input(z.strictObject({ operationId: id, terminal }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
}
