import { isSkipped, laterOnClock, localAt, onClock } from '#shared/base/local-time'
import {
  beginningOf,
  covers,
  type DatePattern,
  datesOf,
  dayNamed,
  weekdayOf,
} from '#shared/events/date-pattern'
import type { PatternProblem } from '#shared/events/pattern-words'
import { readPattern } from '#shared/events/read-pattern'
import { performancesAtMost } from '#shared/events/schedule'
import { longDay } from '../../../ui/dates'
import { typedCount } from '../../../ui/number-field'
import { commonText } from '../../../ui/text'
import { productionText } from '../../../ui/text/later'
import { dateOrder, dateProblem, dateProblemText } from '../../../ui/typed-moment'
import type { EventDraft } from '../draft'
import { withTimesPlaced } from '../loose-times'
import type { EventProblems } from '../problems'

const text = productionText.problems

/** The form values for a series of dates. */
export interface EventSeries {
  pattern: string
  /** A day, such as `2027-01-05`. */
  first: string
  /** The existing run that these dates extend. It determines the first day until the manager enters one. */
  run?: { begins: string; dayAfter: string } | undefined
  /** The last day, or the number of dates. */
  until: string
  /** The dates that were removed individually. */
  dropped: string[]
  /**
   * If set, every date goes on sale the same length of time before its start as the first. Otherwise all dates go on sale
   * together.
   */
  isRolling?: boolean
  /** If set, the dates form a new production even though one with this name is already running. */
  isApart?: boolean
}

export const isDay = (typed: string): boolean => /^\d{4}-\d\d-\d\d$/.test(typed)

export function questionOf(asked: PatternProblem): string {
  if (asked.problem === 'date') return `${asked.text}: ${dateProblemText(asked)}`
  return asked.problem === 'half'
    ? commonText.whichHalf(asked.time, asked.orLater)
    : text[asked.problem](asked.text)
}

/** The first date that was typed with the wrong weekday. */
function wrongWeekday({ also, not, from, until }: DatePattern, first: string): string | undefined {
  const named = [from, until, ...[...also, ...not].flatMap(one => ('from' in one ? [one.from, one.to] : []))]
  const wrong = named.find(
    day => day?.weekday !== undefined && weekdayOf(dayNamed(day, first)) !== day.weekday,
  )
  return wrong && dayNamed(wrong, first)
}

/** The last day of a pattern that lists its dates explicitly, but no earlier than `first`. Empty for a repeating pattern. */
function lastNamed({ week, also }: DatePattern, first: string): string {
  const ends = also.map(one => ('to' in one && one.to.month ? dayNamed(one.to, first) : ''))
  if (week.flat().length > 0 || ends.includes('')) return ''
  return ends.reduce((last, end) => (end > last ? end : last), first)
}

/** Additional dates start the day after the existing run, unless the pattern specifies an earlier start. */
export function withFirstDay(series: EventSeries): EventSeries {
  const { run } = series
  if (!run) return series
  const pattern = readPattern(series.pattern, dateOrder)
  if ('problem' in pattern) return { ...series, first: run.dayAfter }
  const dated = lastNamed(pattern, run.begins) ? pattern.also : []
  const named = [pattern, ...dated].flatMap(one =>
    'from' in one && one.from ? dayNamed(one.from, run.begins) : [],
  )
  return { ...series, first: named.reduce((first, day) => (day < first ? day : first), run.dayAfter) }
}

/** Finds an excluded time that matches none of the performances on the days it applies to. */
function timeNotPlayed({ week, also, not }: DatePattern, dates: readonly string[], beginning: string) {
  const timesOn = (day: string) => [
    ...(week[weekdayOf(day)] ?? []),
    ...also.flatMap(dated => (covers(dated, day, beginning) ? dated.times : [])),
  ]
  const days = dates.map(date => date.slice(0, 10))
  return not.flatMap(dated => {
    const played = days.filter(day => covers(dated, day, beginning)).flatMap(timesOn)
    const isOneDay = !('to' in dated) || dated.from.day === dated.to.day
    return isOneDay && played.length > 0 ? dated.times.filter(time => !played.includes(time)) : []
  })[0]
}

/** The first day of an exception that falls entirely outside the run. Such an exception is often a typo. */
function exceptionOutside({ not }: DatePattern, beginning: string, end: string): string | undefined {
  return not.flatMap(dated => {
    if (!('from' in dated) || !dated.from.month || covers(dated, beginning, beginning)) return []
    const day = dayNamed(dated.from, beginning)
    return day < beginning || day > end ? day : []
  })[0]
}

/** The dates in a series, in the venue's time zone, or the reason why there are none. Includes dropped dates but not past ones. */
export function datesIn(
  series: EventSeries,
  nowMs: number,
  timeZone: string,
): { dates: string[]; problems: EventProblems; idleException?: string | undefined } {
  const { first } = series
  const pattern = readPattern(series.pattern, dateOrder)
  const last = 'problem' in pattern || !isDay(first) ? '' : lastNamed(pattern, first)
  const until = series.until || last
  const count = typedCount(until)
  const endsItself = until === '' && 'until' in pattern
  const problems: EventProblems = {
    ...(series.pattern.trim() === '' && { pattern: text.noPattern }),
    ...('problem' in pattern && { pattern: questionOf(pattern) }),
    ...(!isDay(first) && { first: dateProblem(first) ?? text.first() }),
    ...(!count && !endsItself && !isDay(until) && { until: dateProblem(until) ?? text.until }),
    ...(isDay(first) && isDay(until) && until < first && { until: text.backwards }),
  }
  if ('problem' in pattern || Object.keys(problems).length > 0) return { dates: [], problems }
  const wrong = wrongWeekday(pattern, first)
  if (wrong) return { dates: [], problems: { pattern: commonText.whichDay(longDay(wrong, 'UTC')) } }
  const beginning = beginningOf(pattern, first)
  if (pattern.until && dayNamed(pattern.until, beginning) < beginning)
    return { dates: [], problems: { pattern: text.backwards } }
  const now = localAt(nowMs, timeZone)
  const dates: string[] = []
  for (const date of datesOf(pattern, first)) {
    // An explicit date does not repeat the following year.
    if (last && date.slice(0, 10) > last) break
    if (count ? dates.length === count : !endsItself && date.slice(0, 10) > until) break
    if (dates.length === performancesAtMost)
      return { dates: [], problems: { until: text.tooMany(performancesAtMost) } }
    if (date > now && !isSkipped(date, timeZone)) dates.push(date)
  }
  if (dates.length === 0) return { dates, problems: { pattern: last ? text.dateOutside : text.noDates } }
  const idle = timeNotPlayed(pattern, dates, beginning)
  if (idle) return { dates: [], problems: { pattern: text.exception(idle) } }
  const isLeftOut = pattern.also.some(
    dated => !dates.some(date => covers(dated, date.slice(0, 10), beginning)),
  )
  if (isLeftOut) return { dates: [], problems: { pattern: text.dateOutside } }
  const end = isDay(until) ? until : pattern.until ? dayNamed(pattern.until, beginning) : (dates.at(-1) ?? '')
  return { dates, problems: {}, idleException: exceptionOutside(pattern, beginning, end) }
}

const openings = ['salesFrom', 'onlineFrom'] as const

/**
 * Moves the draft to a new start. Its end and the sales' closing times keep their wall-clock offset, even across a
 * daylight saving change. The opening times move only if `isRolling` is set.
 */
export function startingAt(draft: EventDraft, start: string, isRolling = false): EventDraft {
  const { details } = draft
  const laterMs = onClock(start) - onClock(details.start)
  const moved = (local: string) => laterOnClock(local, laterMs)
  const fields = ['end', 'salesUntil', 'onlineUntil', ...(isRolling ? openings : [])] as const
  const times = Object.fromEntries(fields.map(field => [field, moved(details[field])]))
  return { ...draft, details: { ...details, ...times, start } }
}

/** Builds a draft for each date. If the typed draft has no start, its times refer to the first date. */
export function draftsOn(dates: readonly string[], typed: EventDraft, isRolling = false): EventDraft[] {
  const start = Number.isNaN(onClock(typed.details.start)) ? (dates[0] ?? '') : typed.details.start
  // A pass's days are specific to one date.
  const tickets = typed.tickets.map(ticket => ({ ...ticket, validOn: undefined }))
  const model = { ...typed, details: { ...typed.details, start }, tickets }
  return dates.map(date => withTimesPlaced(startingAt(model, date, isRolling)))
}
