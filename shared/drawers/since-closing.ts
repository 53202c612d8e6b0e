import { sum } from '../orders/worth'
import type { ReportValue } from '../reports/value'
import { amountOf, merged } from './figures'
import type { Movement } from './movement'
import { type Closing, differenceMinor } from './report'

/** What the orders say was taken in one way, at one till, in one shift or in none. */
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

/** The books as they are now, in one currency. */
interface CashActivity {
  currency: string
  taken: readonly TillTakings[]
  movements: readonly Movement[]
}

/** A Z report is sealed. This says what has changed about its shift since, and how much of its difference is left. */
export function sinceClosing(closing: Closing, { currency, taken, movements }: CashActivity) {
  const { shift } = closing
  const section = sectionOf(closing, currency)
  const reported = (section?.money ?? []).map(entry => ({
    method: String(entry.method),
    amountMinor: -entry.amountMinor,
  }))
  const ordered = taken.filter(entry => entry.shift === shift.number)
  const apart = merged([...reported, ...ordered], ['amountMinor'], ({ method }) => method)
  /** How much more the orders have than the report. Booking a payment to another method leaves it at 0. */
  const moreMinor = amountOf(apart)
  const moreCashMinor = amountOf(apart.filter(({ method }) => method === 'cash'))
  /** What a till that was absent at the closing has brought back since. Its cash was in the drawer, and was counted. */
  const recoveredMinor = shift.restoredWithout ? moreMinor : 0
  const disagreesMinor = moreMinor - recoveredMinor
  /** Cash that was booked to cards later; negative for the other way. */
  const rebookedMinor = moreMinor === 0 ? 0 - moreCashMinor : 0
  const corrections = movements.filter(
    movement => movement.corrects?.number === shift.number && movement.currency === currency,
  )
  /** What corrections have put into the safe. */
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
