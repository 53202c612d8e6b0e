import { type ClockTime, clockTime, dayPart, isDoubtful, noon } from './clock-time'

/* Reads dates and times as people type them. Input and output, such as `2026-12-26T19:00`, are in the venue's time. */

const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']
const weekdays = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat']
const dayMs = 86_400_000

interface DateParts {
  year: number
  month: number
  day: number
}

/** The named groups of the regular expression that matched. */
type TimeMatchGroups = Record<string, string | undefined>

const monthName =
  '(?<name>jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(?:r?uary|ch|il|e|y|ust|t|t?ember|ober)?(?![a-z])\\.?'
const weekdayName = /\b(?<word>sun|mon|tue|wed|thu|fri|sat)(?:s|rs?|(?:s|nes|rs|ur)?day)?(?![a-z])\.?/
/** A two-digit year needs an apostrophe: `2 Jan 20` means eight in the evening. */
const year = "(?:[\\s,./-]+(?<year>20\\d\\d|'\\d\\d)(?![\\d:.h]))?"

/** The supported date formats, least ambiguous first. An ambiguous date is read as day, then month. */
const dayForms: readonly [RegExp, (parts: TimeMatchGroups, today: DateParts) => DateParts | undefined][] = [
  [/(?<year>\d{4})-(?<month>\d\d?)-(?<day>\d\d?)t?/, dated],
  [new RegExp(`(?<day>\\d\\d?)(?:st|nd|rd|th|\\.)?\\s*${monthName}${year}`), dated],
  [new RegExp(`${monthName}\\s*(?<day>\\d\\d?)(?:st|nd|rd|th)?(?!\\d|:)${year}`), dated],
  [/(?<day>\d\d?)(?<mark>[/.-])(?<month>\d\d?)(?:[/.-](?<year>\d{4}|\d\d)?)?(?![\d:])/, dated],
  [/\b(?<word>today|tonight|tomorrow)\b/, named],
  [weekdayName, named],
]

/**
 * The parsed value, or a question to ask first: whether the user means morning or evening, or whether they mean the
 * weekday or the date.
 */
type ParsedTime =
  | { local: string; hasTime: boolean }
  | { ask: 'half'; time: string; orLater: string }
  | { ask: 'weekday'; day: string }

/**
 * Parses `typed`, such as `26 Dec 19:00`, `26.12. 7pm`, `sat 1900` or `tomorrow`, into a local date and time. Missing
 * parts come from `before`, if given; a date without a year means its next occurrence.
 * @param now the local time
 * @returns undefined if the text cannot be read, or the day does not exist
 */
export function readMoment(typed: string, now: string, before = ''): ParsedTime | undefined {
  const text = typed
    .trim()
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .replace(new RegExp(`${noon}$`, 'u'), '12:00')
    .replace(/(?<![\d.])(\d\d?)\.(\d\d ?[ap]\.?m)/, '$1:$2')
  const [today, old] = [dayOf(now), dayOf(before)]
  if (!today || text === '') return undefined
  const found = readDay(text, today)
  const day = dateText(found?.day ?? old ?? today)
  const rest = (found?.rest ?? text).replace(/\bat\b|,/g, ' ').trim()
  const read = readTime(rest)
  if (!read && (rest !== '' || !found)) return undefined
  if (found?.weekday && found.weekday !== weekdays[new Date(day).getUTCDay()]) return { ask: 'weekday', day }
  if (!read) return { local: `${day}T${before.slice(11) || '00:00'}`, hasTime: before.length > 11 }
  if (text.includes('tonight')) return { local: `${day}T${read.orLater ?? read.time}`, hasTime: true }
  const local = `${day}T${read.time}`
  return isDoubtful(read) ? { ask: 'half', ...read } : { local, hasTime: true }
}

/** Like `readMoment`, for a field that cannot ask questions: ambiguous text is treated as invalid. */
export function readLocal(typed: string, now: string, before = ''): string | undefined {
  const read = readMoment(typed, now, before)
  return read && 'local' in read ? read.local : undefined
}

/** If the day is known or given, `19.10` is a time. `19.10.` is always a date. */
export function withClockTime(typed: string, hasDay: boolean): string {
  return typed.replace(
    /(^\s*|\p{L}[.,]*\s+)([01]?\d|2[0-3])\.([0-5]\d)([\s\p{L}]*)$/u,
    (all, before, hour, minute, after) =>
      hasDay || before.trim() || after.trim() ? `${before}${hour}:${minute}${after}` : all,
  )
}

/** Extracts the day from `text`, along with any weekday, as in `Sat 26 Dec`. The remaining text may be a time. */
function readDay(text: string, today: DateParts) {
  for (const [form, read] of dayForms) {
    const match = form.exec(text)
    const day = match && read(match.groups ?? {}, today)
    if (!match || !day) continue
    const rest = text.slice(0, match.index) + text.slice(match.index + match[0].length)
    return { day, weekday: weekdayName.exec(rest)?.[1], rest: rest.replace(weekdayName, '') }
  }
  return undefined
}

function readTime(text: string): ClockTime | undefined {
  const [part = ''] = new RegExp(dayPart).exec(text) ?? []
  const rest = text.replace(part, '').trim()
  const match =
    /^(?<hour>\d\d?)(?:[:.h](?<minute>\d\d)(?::\d\d(?:\.\d+)?)?)?\s*(?<half>[ap]\.?m\.?|h|uhr)?$/.exec(
      rest,
    ) ?? /^(?<hour>\d\d)(?<minute>\d\d)$/.exec(rest)
  return match ? clockTime({ ...match.groups, part }) : undefined
}

function dated({ day, mark, month, name, year }: TimeMatchGroups, today: DateParts): DateParts | undefined {
  let [d, m] = [Number(day), name ? months.indexOf(name) + 1 : Number(month)]
  // `7/15` is in July, but `7.15` is a time.
  if (!name && m > 12 && d <= 12 && (mark !== '.' || year)) [d, m] = [m, d]
  if (year) {
    const written = Number(year.replace("'", ''))
    return realDay({ year: written < 100 ? 2_000 + written : written, month: m, day: d })
  }
  const next = { year: today.year, month: m, day: d }
  // The 29th of February may be years away.
  for (let tries = 0; tries < 9; tries++, next.year++)
    if (realDay(next) && dateText(next) >= dateText(today)) return { ...next }
  return undefined
}

function named({ word = '' }: TimeMatchGroups, today: DateParts): DateParts | undefined {
  const begin = Date.UTC(today.year, today.month - 1, today.day)
  const at = weekdays.indexOf(word)
  const days = at < 0 ? (word === 'tomorrow' ? 1 : 0) : (at - new Date(begin).getUTCDay() + 7) % 7
  return dayOf(new Date(begin + days * dayMs).toISOString())
}

function dayOf(local: string): DateParts | undefined {
  const match = /^(\d{4})-(\d\d)-(\d\d)/.exec(local)
  return match ? { year: Number(match[1]), month: Number(match[2]), day: Number(match[3]) } : undefined
}

function realDay(day: DateParts): DateParts | undefined {
  const date = new Date(Date.UTC(day.year, day.month - 1, day.day))
  return date.getUTCMonth() === day.month - 1 && date.getUTCDate() === day.day ? day : undefined
}

const dateText = ({ year, month, day }: DateParts) =>
  [String(year).padStart(4, '0'), String(month).padStart(2, '0'), String(day).padStart(2, '0')].join('-')
