import { sum } from '../orders/worth'
import type { ReportValue } from '../reports/value'
import { amountOf, merged } from './figures'
import type { Movement } from './movement'
import { type Closing, differenceMinor } from './report'

/** The takings for one payment method, till and shift (or no shift), according to the orders. */
export interface TillTakings {
  shift: number | undefined
  terminalId: string
  till: string
  method: string
  amountMinor: number
}

/** The rows of the report `by-shift`. */
export const takenIn = (rows: readonly (readonly ReportValue[])[]): TillTakings[] =>
  rows.map(([shift, terminalId, till, method, amountMinor]) => ({
    shift: shift === null ? undefined : Number(shift),
    terminalId: String(terminalId),
    till: String(till),
    method: String(method),
    amountMinor: Number(amountMinor),
  }))

export const sectionOf = ({ report }: Closing, currency: string) =>
  report.sections.find(section => section.currency === currency)

/** The current books, in one currency. */
interface CashActivity {
  currency: string
  taken: readonly TillTakings[]
  movements: readonly Movement[]
  recoveredShifts?: readonly number[] | undefined
}

/** Reports what has changed in a shift since its Z report was sealed, and how much of its difference remains. */
export function sinceClosing(
  closing: Closing,
  { currency, taken, movements, recoveredShifts }: CashActivity,
) {
  const { shift } = closing
  const section = sectionOf(closing, currency)
  const reported = (section?.money ?? []).map(entry => ({
    method: String(entry.method),
    amountMinor: -entry.amountMinor,
  }))
  const ordered = taken.filter(entry => entry.shift === shift.number)
  const apart = merged([...reported, ...ordered], ['amountMinor'], ({ method }) => method)
  /** The amount by which the orders exceed the report. Correcting a payment method leaves it at 0. */
  const moreMinor = amountOf(apart)
  const moreCashMinor = amountOf(apart.filter(({ method }) => method === 'cash'))
  /** The amount recovered from a till's journal after the closing. That cash was in the drawer and was counted. */
  const recoveredMinor = shift.restoredWithout || recoveredShifts?.includes(shift.number) ? moreMinor : 0
  const disagreesMinor = moreMinor - recoveredMinor
  /** Cash payments later corrected to card; negative for the reverse. */
  const rebookedMinor = moreMinor === 0 ? 0 - moreCashMinor : 0
  const corrections = movements.filter(
    movement => movement.corrects?.number === shift.number && movement.currency === currency,
  )
  /** The amount that corrections added to the safe. */
  const correctedMinor = sum(corrections.map(({ to, amountMinor }) => (to ? amountMinor : -amountMinor)))
  const countedMinor = section ? differenceMinor(shift, section) : 0
  return {
    disagreesMinor,
    recoveredMinor,
    rebookedMinor,
    correctedMinor,
    leftMinor: countedMinor - (disagreesMinor === 0 ? moreCashMinor : 0) + correctedMinor,
  }
}
