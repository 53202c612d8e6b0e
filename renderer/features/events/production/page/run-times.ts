import type { ProductionDate, RunTimes } from '#shared/events/productions'
import { closesMinutesAtMost, minutesBefore } from '#shared/events/schedule'
import { problemsIn } from '../../../../ui/problems-in'
import { productionText } from '../../../../ui/text/later'
import { doorsProblem, moment, typedMinutes } from '../../field-kinds'
import type { EventProblems } from '../../problems'

/** A run's times as typed. A time is undefined if it differs between dates. */
export type TypedTimes = Record<'salesFrom' | 'onlineFrom' | 'doors' | 'closes', string | undefined>

export function typedTimesOf(dates: readonly ProductionDate[], timeZone: string): TypedTimes {
  const shared = (of: (date: ProductionDate) => string) => {
    const [one, other] = new Set(dates.map(of))
    return other === undefined ? one : undefined
  }
  const before = (start: string, at?: string) => (at ? String(minutesBefore(start, at)) : '')
  return {
    salesFrom: shared(({ salesFrom = null }) => moment.typed(salesFrom, timeZone)),
    onlineFrom: shared(({ onlineFrom }) => moment.typed(onlineFrom, timeZone)),
    doors: shared(({ start, doors }) => before(start, doors)),
    closes: shared(({ start, salesUntil }) => before(start, salesUntil)),
  }
}

/** Returns null for empty text, and NaN if the text is not an integer. */
function minutesIn(typed: string): number | null {
  const digits = typed.trim().replace(/^[-−]/, '')
  return typed.trim() === ''
    ? null
    : (typedMinutes(digits) ?? Number.NaN) * (digits === typed.trim() ? 1 : -1)
}

export function timesProblems(
  { salesFrom = '', onlineFrom = '', doors = '', closes = '' }: TypedTimes,
  timeZone: string,
): EventProblems {
  return problemsIn({
    salesFrom: moment.problem(salesFrom, timeZone),
    onlineFrom: moment.problem(onlineFrom, timeZone),
    doors: doorsProblem(doors),
    closes:
      Math.abs(minutesIn(closes) ?? 0) <= closesMinutesAtMost ? undefined : productionText.times.noMinutes,
  })
}

/** Returns only the changed times, so that each date keeps its own door opening time when the on-sale time changes. */
export const changedTimes = (
  seen: TypedTimes,
  { salesFrom, onlineFrom, doors, closes }: TypedTimes,
  timeZone: string,
): RunTimes => ({
  ...(salesFrom !== seen.salesFrom && { salesFrom: moment.read(salesFrom ?? '', timeZone) }),
  ...(onlineFrom !== seen.onlineFrom && { onlineFrom: moment.read(onlineFrom ?? '', timeZone) }),
  ...(doors !== seen.doors && { doorsMinutesBefore: minutesIn(doors ?? '') }),
  ...(closes !== seen.closes && { closesMinutesBefore: minutesIn(closes ?? '') }),
})
