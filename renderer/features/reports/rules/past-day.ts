import { reportPeriodText } from '../../../ui/text/later'
import { readTyped } from '../../../ui/typed-moment'
import { firstDay, monthOf, plusDays } from './days'

/** The number of days to look back to find a weekday, a date without a year, or 29 February. */
const reaches = [0, 6, 365, 1_460]

/** Turns a month name, such as `Oct` or `Nov 2026`, into the first of that month. Undefined for any other text. */
function firstOfMonth(typed: string): string | undefined {
  const [, word] = /^(\p{L}{3,})\.?(?:\s+\d{4})?$/u.exec(typed.trim()) ?? []
  const isMonth =
    word && readTyped(`28 ${word} 2001`, '2000-01-01T00:00', '1999-01-01T00:00')?.startsWith('2001')
  return isMonth ? `1 ${typed.trim()}` : undefined
}

const yearIn = (typed: string) => /^\s*(20\d\d)\s*$/.exec(typed)?.[1]

/**
 * Parses a past date: `26 Dec` and `Sat` mean the most recent such day, and a month or a year means its first day.
 * @returns a day after `today` only if there is no other interpretation, or undefined if the text is not a date
 */
export function readPastDay(typed: string, today: string): string | undefined {
  if (typed.trim().toLowerCase() === reportPeriodText.periods.yesterday.toLowerCase())
    return plusDays(today, -1)
  if (yearIn(typed)) return `${yearIn(typed)}-01-01`
  // Reject month-first dates. A user who types `11/30` here will also mean November when typing `11/1` in the other
  // field, so they need to be told that the day comes first.
  if (Number(/^\d\d?[/.-](\d\d?)(?!\d)/.exec(typed.trim())?.[1]) > 12) return undefined
  const nextAfter = (daysAgo: number) => {
    // A time without a date resolves to the day in the last argument, which is early enough to be rejected.
    const [day, time] =
      readTyped(
        firstOfMonth(typed) ?? typed,
        `${plusDays(today, -daysAgo)}T00:00`,
        '1999-01-01T00:00',
      )?.split('T') ?? []
    return day && day >= firstDay && time === '00:00' ? day : undefined
  }
  const days = reaches.map(nextAfter)
  const meansTomorrow = days[0] === plusDays(today, 1) && days[1] === plusDays(today, -5)
  return (!meansTomorrow && days.find(day => day && day <= today)) || days[0]
}

/**
 * Parses the last day of a period. A date without a year takes the year of `first`, or the next year if it would
 * otherwise fall before `first`. A future day in the current month is read as today, so that the end of the month can be
 * entered in advance.
 */
export function readLastDay(typed: string, today: string, first: string): string | undefined {
  if (yearIn(typed)) return today.startsWith(typed.trim()) ? today : `${yearIn(typed)}-12-31`
  const latest = readPastDay(typed, today)
  if (!latest) return undefined
  const endOf = (day: string) => (firstOfMonth(typed) ? monthOf(day).until : day)
  // Unlike `Sat` or `today`, a date still means the same day two weeks later.
  const fitting = [0, 1]
    .map(later => Number(first.slice(0, 4)) + later + latest.slice(4))
    .find(inYear => endOf(inYear) >= first && readPastDay(typed, plusDays(inYear, 14)) === inYear)
  const day = endOf(fitting && fitting.slice(0, 4) <= today.slice(0, 4) ? fitting : latest)
  return day > today && day <= monthOf(today).until ? today : day
}
