import { z } from 'zod'
import { fromTo, number, text } from '../base/action-fields'
import { cardDay } from '../cards/card-terminal'
import { lastNumbers } from './last-numbers'
import { paperNumbers } from './paper-numbers'
import { drawerRules } from './shift'

const ofShift = z.object({ number, drawer: number, day: text })
const cashCounted = ofShift.extend({ cash: z.record(text, number) })
/** `number` is the movement number; `from` and `to` are shifts. */
const cashMoved = z.object({
  number,
  day: text,
  kind: text,
  amountMinor: number,
  currency: text,
  from: number.optional(),
  to: number.optional(),
  witness: text.optional(),
})

export const drawerActions = {
  'shift-opened': ofShift.extend({ floatMinor: number, currency: text }),
  'drawer-put-in': ofShift,
  'drawer-taken-out': ofShift.extend({ to: text }),
  'shift-taken-over': ofShift.extend({ from: text }),
  'cash-moved': cashMoved,
  'x-report': ofShift,
  'drawer-counted': cashCounted,
  'drawer-spot-counted': cashCounted,
  'alone-approved': z.object({ day: text, operationId: text }),
  /** A provisional count for a shift that someone else had already closed. */
  'count-too-late': cashCounted,
  'shift-closed': ofShift.extend({ z: number, hash: text }),
  'shift-approved': ofShift.extend({ z: number }),
  'settlement-closed': z.object({ number, supplement: number, hash: text, moved: cashMoved.optional() }),
  'card-day-closed': z.object(cardDay.omit({ terminalId: true, at: true, by: true }).shape),
  /** The cluster has lost the records with numbers above `from`, up to and including `to`. */
  'drawer-numbers-skipped': fromTo(lastNumbers),
  'drawer-step-recovered': ofShift.extend({ step: text }),
  'paper-numbers-entered': z.object({ numbers: paperNumbers }),
  'drawer-rules-set': drawerRules,
}
