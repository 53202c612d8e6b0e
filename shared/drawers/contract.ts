import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { cardDay } from '../cards/card-terminal'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { paymentMethod } from '../orders/order'
import { doneAlone } from './alone'
import { cause } from './causes'
import { doubtedDays, skippedNumbers, skippedPapers } from './last-numbers'
import { looseCash } from './loose-cash'
import { madeKind, movement, needsReason, witness } from './movement'
import { paperNumbers, somePaperNumbers } from './paper-numbers'
import { closing, shiftReport } from './report'
import { counted, drawer, drawerRules, shift, spotCount } from './shift'
import { businessDay, drawerNumber, shiftMark } from './shift-mark'

/** The names of the staff, by username. */
const people = z.record(z.string(), z.string())

/** A count that waits in this till's data folder until the cluster answers. It then closes its shift by itself. */
export const provisionalCount = z.looseObject({
  operationId: id,
  shift: shiftMark,
  counted,
  at: instant,
  by: nameId,
})
export type ProvisionalCount = z.infer<typeof provisionalCount>

const drawersState = z.looseObject({
  rules: drawerRules.loose(),
  /** The venue's business day. A tray's shift of an earlier day sells no more. */
  today: businessDay,
  /** The currency of a new shift. */
  currency,
  /** By number, so the safe comes first once it is in use. */
  drawers: z.array(drawer),
  /** The number of the tray that is in this till. */
  here: drawerNumber.optional(),
  /** The tills that have a tray in them, and do not run. */
  offTills: z.array(id).optional(),
  provisional: z.array(provisionalCount),
  people,
  /** The names of the tills whose last numbers must be read from paper. Until then, no step takes a number. */
  asksPaperOf: z.array(z.string()).optional(),
  /** The same for a till that joined after the restore. Until it has answered for itself, its screens sell nothing. */
  asksOwnPaperOf: z.array(z.string()).optional(),
  /** The tills that were given up after a restore. `days` is known once the numbers on paper are entered. */
  lostTills: z
    .array(z.looseObject({ terminalId: id, name: z.string(), days: doubtedDays.optional() }))
    .optional(),
  skippedPapers: z.array(skippedPapers.extend({ terminalId: id, name: z.string() })).optional(),
  skippedZ: z.array(skippedNumbers).optional(),
  skippedMovements: z.array(skippedNumbers).optional(),
})
export type DrawersState = z.infer<typeof drawersState>

/** An X report: the figures of a shift that is not closed. */
const interim = z.looseObject({ shift, report: shiftReport, labels: closing.shape.labels, at: instant })
export type Interim = z.infer<typeof interim>

const toCount = z.looseObject({
  currencies: z.array(currency),
  hasVouchers: z.boolean(),
  /** The tills whose card machine stands apart, took cards that day, and has no later shift to be counted with. */
  cardMachines: z.array(id),
  /** Card payments at the shift's tills that have no answer yet. */
  openPayments: z.array(
    z.looseObject({ orderId: id, number: z.string(), terminalId: id, amountMinor, currency }),
  ),
  /** What the shift has made due to cards, and nobody has paid back yet. */
  openRefunds: z.array(z.looseObject({ orderId: id, number: z.string(), amountMinor, currency })).optional(),
})
export type ToCount = z.infer<typeof toCount>

const countResult = z.discriminatedUnion('is', [
  interim.extend({ is: z.literal('counted'), causes: z.record(currency, z.array(cause)) }),
  z.looseObject({ is: z.literal('provisional'), count: provisionalCount }),
])
export type CountResult = z.infer<typeof countResult>

/** What a shift has done so far. It has too few sales to give the drawer's cash away. */
const activity = z.looseObject({
  sales: z.number(),
  tickets: z.number(),
  /** In the shift's currency, less refunds. */
  cardsMinor: z.number(),
  /** More cash has left the drawer than it was given, or would with `aboutToPayMinor`. */
  isOverdrawn: z.boolean().optional(),
  /** The newest first. */
  lastSales: z.array(
    z.looseObject({
      orderId: id,
      number: z.string(),
      at: instant,
      /** The audit's action: a sale, or a later step such as a refund. */
      action: z.string(),
      methods: z.array(paymentMethod),
      amountMinor: z.number(),
      /** In an order's newest row: what is due back now. */
      dueMinor: z.number().optional(),
      currency,
    }),
  ),
  movements: z.array(movement),
})
export type Activity = z.infer<typeof activity>

/** Names a shift. A request about a shift that was closed meanwhile never reaches its drawer's next one. */
const ofShift = z.strictObject({ shift: shiftMark })
const step = ofShift.extend({ operationId: id })
const days = z.strictObject({ from: businessDay, until: businessDay })
const done = z.looseObject({})
const mayFail = refusing('SHIFT_IS', 'NOT_FOUND', 'EDITED_MEANWHILE', 'PAPER_NUMBERS_NEEDED')

/** Drawers, their shifts and movements. The page generates `operationId`, and keeps it through all tries. */
export const drawersContract = {
  /** The drawers of the venue, now and at each change. */
  state: reads('cashier').output(eventIterator(drawersState)),

  /**
   * Opens a shift, and puts its tray into this till. A tray that was in the till waits to be counted. The safe gives
   * or takes the difference between the float and the tray's rest.
   */
  open: writes('cashier')
    .input(z.strictObject({ operationId: id, drawer: drawerNumber.min(1), floatMinor: amountMinor }))
    .output(done)
    .errors(mayFail),
  /** Puts a paused shift's tray into this till. A tray that was in the till is paused. */
  putIn: writes('cashier').input(step).output(done).errors(mayFail),
  /** Takes a tray out of this till. A manager may take it out of any till, even a dead one. */
  takeOut: writes('cashier')
    .input(step.extend({ to: z.enum(['paused', 'counting']) }))
    .output(done)
    .errors(mayFail),
  /** The manager answers for the shift from now on. If it can still sell, its tray goes into this till. */
  takeOver: writes('manager').input(step).output(done).errors(mayFail),

  /**
   * Records a movement. A cashier moves cash only for the tray in this till. `shift` is absent for the safe. The
   * witness is a supervisor other than the caller. `corrects` must be a closed shift. The answer names the slip.
   */
  move: writes('cashier')
    .input(
      z
        .strictObject({
          operationId: id,
          shift: shiftMark.optional(),
          kind: madeKind,
          amountMinor: amountMinor.min(1),
          currency,
          reason: z.string().trim().max(300),
          corrects: shiftMark.optional(),
          witness: witness.optional(),
          /** Nobody is there to approve a cash out. The venue may allow that. */
          isAlone: z.boolean().optional(),
          /** Refuses more than the drawer or the safe should hold, so that the page can ask first. */
          unlessShort: z.boolean().optional(),
        })
        .refine(({ kind, reason }) => reason !== '' || !needsReason(kind), { path: ['reason'] }),
    )
    .output(movement.pick({ day: true, number: true }))
    .errors({
      ...mayFail,
      ...refusing(
        'HOLDS_LESS',
        'APPROVAL_NEEDED',
        'WITNESS_NEEDED',
        'PIN_WRONG',
        'PIN_LOCKED',
        'PIN_NOT_SET',
      ),
    }),

  /** Takes a movement back with another one that names it. Its shifts must not be closed. */
  reverse: writes('cashier')
    .input(z.strictObject({ operationId: id, day: businessDay, number: z.number().int().min(1) }))
    .output(done)
    .errors(mayFail),
  /** Books all loose cash of one of the shift's tills to its drawer, unless the sum is another by now. */
  takeIn: writes('cashier').input(step.extend(looseCash.shape)).output(done).errors(mayFail),
  /** For a tray. */
  activity: reads('cashier')
    .input(ofShift.extend({ aboutToPayMinor: z.number().int().min(0).optional() }))
    .output(activity)
    .errors(mayFail),
  /** Records a count that does not end the shift, and tells its difference. */
  spotCount: writes('cashier')
    .input(step.extend({ cashMinor: amountMinor }))
    .output(spotCount)
    .errors(mayFail),

  /** An X report. The audit trail records who asked. A cashier sees no cash before the first count. */
  interim: writes('cashier').input(step).output(interim).errors(mayFail),
  /** What a count of this shift must ask for, and what is still open. */
  toCount: reads('cashier').input(ofShift).output(toCount).errors(mayFail),
  /** Takes the tray out, records a count, and only then tells what was expected. It may be counted again. */
  count: writes('cashier')
    .input(step.extend({ counted }))
    .output(countResult)
    .errors({ ...mayFail, ...refusing('DISK_FAILED') }),
  /**
   * Closes a counted shift, and makes its Z report; if that exists already, returns it. `restMinor` stays in the
   * tray, by default as much as its float. The other cash goes to the safe.
   */
  close: writes('cashier')
    .input(step.extend({ restMinor: amountMinor.optional(), note: z.string().trim().max(300).optional() }))
    .output(closing)
    .errors(mayFail),
  approve: writes('manager').input(step).output(closing).errors(mayFail),

  approveAlone: writes('manager')
    .input(z.strictObject({ day: businessDay, operationId: id }))
    .output(done)
    .errors(mayFail),

  closing: reads('cashier').input(ofShift).output(closing).errors(refusing('NOT_FOUND')),
  /** The closed shifts and the movements of these business days, each in the order of their numbers. */
  days: reads('manager')
    .input(days)
    .output(
      z.looseObject({
        closings: z.array(closing),
        /** The safe's Z reports that were made on these days, whenever their shifts began. */
        safeCounts: z.array(z.object({ day: businessDay, closing })).optional(),
        movements: z.array(movement),
        /** Reports have all these movements from this revision on. */
        movedAtRevision: z.number().optional(),
        cardDays: z.array(cardDay).optional(),
        alone: z.array(doneAlone).optional(),
        /** By id. */
        tillNames: z.record(z.string(), z.string()).optional(),
      }),
    ),

  /** The last numbers that the venue and this till are known to have given. */
  lastNumbers: reads('cashier').input(z.strictObject({})).output(paperNumbers),
  /** Answers `asksPaperOf` for the whole venue. A series that is left out has no higher number on paper. */
  goOnAfter: writes('cashier')
    .input(z.strictObject({ operationId: id, numbers: somePaperNumbers }))
    .output(done)
    .errors(refusing('PAPER_NUMBER_WRONG', 'EDITED_MEANWHILE')),

  setRules: writes('manager')
    .input(z.strictObject({ seen: drawerRules, wanted: drawerRules }))
    .output(done)
    .errors(refusing('EDITED_MEANWHILE')),
}
