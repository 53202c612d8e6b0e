import { type CalendarDay, type Dated, type DatePattern, isWithin } from './date-pattern'
import { type Word, wordsOf } from './pattern-words'

/** A word that means nothing here, or days that have no time. */
export interface PatternProblem {
  problem: 'unknown' | 'no-time'
  text: string
}

/** Some days with their times. `isNot`: they are left out. */
interface Clause {
  isNot: boolean
  weekdays: number[]
  days: Omit<Dated, 'times'>[]
  times: string[]
  /** Its first word. */
  text: string
}

const everyWeekday = [0, 1, 2, 3, 4, 5, 6]

/**
 * Reads a pattern such as `Tuesday to Friday 19:30, Saturday 14:30 and 19:30, not on the 24th`. Days come first, then
 * their times. A time without days is for every day.
 */
export function readPattern(typed: string): DatePattern | PatternProblem {
  const words = decided(wordsOf(typed))
  const unknown = words.find(({ is }) => is === 'unknown')
  if (unknown) return { problem: 'unknown', text: unknown.text }
  const clauses = clausesOf(words)
  if (!Array.isArray(clauses)) return clauses
  const [wanted, unwanted] = [clauses.filter(one => !one.isNot), clauses.filter(one => one.isNot)]
  const timeless = wanted.find(({ times }) => times.length === 0)
  if (timeless) return { problem: 'no-time', text: timeless.text }
  const on = (weekday: number) => (clause: Clause) =>
    clause.weekdays.includes(weekday) || clause.weekdays.length + clause.days.length === 0
  const week = everyWeekday.map(weekday => {
    const isLeftOut = (time: string) =>
      unwanted.filter(on(weekday)).some(({ times }) => times.length === 0 || times.includes(time))
    const times = new Set(wanted.filter(on(weekday)).flatMap(clause => clause.times))
    return [...times].filter(time => !isLeftOut(time)).sort()
  })
  const dated = ({ days, times }: Clause) => days.map(span => ({ ...span, times }))
  return { week, also: wanted.flatMap(dated), not: unwanted.flatMap(dated) }
}

/** Decides which numbers are days and which are times, and drops the weekday of `Sat 26 Dec`. */
function decided(words: readonly Word[]): Word[] {
  let isNot = false
  return words.flatMap((word, n): Word | [] => {
    const [before, next] = [words[n - 1], words[n + 1]]
    if (word.is === 'not' || word.is === 'time') isNot = word.is === 'not'
    if (word.is === 'weekdays' && before?.is !== 'to' && next?.is === 'day' && next.day.month) return []
    if (word.is !== 'either') return word
    const isDay = before?.is !== 'weekdays' && (isNot || next?.is === 'to' || next?.is === 'day')
    return isDay
      ? { is: 'day', text: word.text, day: word.day }
      : { is: 'time', text: word.text, time: word.time }
  })
}

function clausesOf(words: readonly Word[]): Clause[] | PatternProblem {
  const clauses: Clause[] = []
  const begin = (isNot: boolean, text: string) => {
    const clause: Clause = { isNot, weekdays: [], days: [], times: [], text }
    clauses.push(clause)
    return clause
  }
  let timed: Clause | undefined
  for (let n = 0; n < words.length; n++) {
    const word = words[n]
    const last = clauses.at(-1)
    if (!word || word.is === 'comma') continue
    if (word.is === 'not') begin(true, word.text)
    else if (word.is === 'time') {
      timed = (words[n - 1]?.is === 'time' ? timed : ownerOfTime(clauses)) ?? begin(false, word.text)
      timed.times.push(word.time)
    } else if (word.is === 'weekdays' || word.is === 'day') {
      const end = words[n + 1]?.is === 'to' ? words[n + 2] : word
      if (end?.is !== word.is) return { problem: 'unknown', text: words[n + 1]?.text ?? '' }
      const clause = last && goesOn(last, words, n) ? last : begin(staysNot(last, words, n), word.text)
      addDays(clause, word, end)
      if (end !== word) n += 2
    } else return { problem: 'unknown', text: word.text }
  }
  const bare = clauses.find(
    one => one.isNot && one.weekdays.length + one.days.length + one.times.length === 0,
  )
  return bare ? { problem: 'unknown', text: bare.text } : clauses
}

/** In `daily except Monday 19:30`, the time belongs to `daily`, and the exception to that time only. */
function ownerOfTime(clauses: Clause[]): Clause | undefined {
  const [before, last] = [clauses.at(-2), clauses.at(-1)]
  if (!last?.isNot || !before || before.isNot || before.times.length > 0) return last
  before.weekdays = before.weekdays.filter(weekday => !last.weekdays.includes(weekday))
  last.weekdays = []
  if (last.days.length === 0) clauses.pop()
  return before
}

/** Days join a clause until it has a time. After `not`, a comma before days with a time begins a new one. */
function goesOn(clause: Clause, words: readonly Word[], n: number): boolean {
  if (clause.times.length > 0 || words.slice(0, n).findLast(({ is }) => is !== 'comma')?.is === 'time')
    return false
  const isTimed =
    words.slice(n).find(({ is }) => is === 'comma' || is === 'not' || is === 'time')?.is === 'time'
  return !(clause.isNot && words[n - 1]?.is === 'comma' && isTimed)
}

/** `not on the 24th 19:30 and the 31st 19:30` leaves both out. */
const staysNot = (last: Clause | undefined, words: readonly Word[], n: number) =>
  last?.isNot === true && last.times.length > 0 && words[n - 1]?.is !== 'comma'

function addDays(clause: Clause, first: Word, last: Word): void {
  if (first.is === 'weekdays' && last.is === 'weekdays')
    clause.weekdays.push(...everyWeekday.filter(weekday => isWithin(weekday, first.from, last.to)))
  if (first.is !== 'day' || last.is !== 'day') return
  // In `24, 25 and 31 Dec` and in `Dec 24 to 26`, one month stands for all.
  const to = inMonthOf(last.day, first.day)
  const earlier = clause.days.map(span => ({ from: inMonthOf(span.from, to), to: inMonthOf(span.to, to) }))
  const month = to.month ? to : (earlier.at(-1)?.to ?? to)
  clause.days = [...earlier, { from: inMonthOf(first.day, month), to: inMonthOf(to, month) }]
}

const inMonthOf = (day: CalendarDay, { month, year }: CalendarDay): CalendarDay =>
  day.month ? day : { ...day, month, year }
