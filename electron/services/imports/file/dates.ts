import { instantAt } from '#shared/base/local-time'

const yearFirst = /^(?<year>\d{4})([-/.])(?<month>\d\d?)\2(?<day>\d\d?)/
const yearLast = /^(?<day>\d\d?)(?<mark>[-/.])(?<month>\d\d?)\k<mark>(?<year>\d{4})/
const clock =
  /^(?:,?\s+|T)(?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>[0-5]\d)(?:\.\d+)?)?\s*(?:(?<half>[ap])\.?m\.?)?\s*(?<zone>Z|UTC|[+-]\d\d:?\d\d)?$/i

/** A date parsed from the file. A missing time defaults to noon, which is on the same business day in every venue. */
export interface ParsedDate {
  atMs: number
  hasTime: boolean
}

/** Which part of a date with slashes comes first. It is inferred from other dates or, with `-first`, chosen by the user. */
export type SlashOrder = 'day' | 'month' | 'either' | 'day-first' | 'month-first'

const slashDatesIn = (json: string) => [...json.matchAll(/"\s*(\d\d?)\/(\d\d?)\/\d{4}[^"m]{0,24}"/gi)]

/** Infers whether the day or month comes first from dates in this JSON whose day is 13 or higher. Undefined if there are none. */
export function slashOrderIn(json: string): SlashOrder | undefined {
  const dates = slashDatesIn(json)
  const hasDayAt = (place: 1 | 2) => dates.some(date => Number(date[place]) > 12)
  if (hasDayAt(1)) return hasDayAt(2) ? 'either' : 'day'
  return hasDayAt(2) ? 'month' : undefined
}

const months = 'January February March April May June July August September October November December'.split(
  ' ',
)

/** The question to ask about the first ambiguous date in this JSON. */
export function doubtIn(json: string): string | undefined {
  const [text, a, b] = slashDatesIn(json).find(date => Number(date[1]) !== Number(date[2])) ?? []
  const named = (day = '', month = '') => `${Number(day)} ${months[Number(month) - 1]}`
  return text && `Is ${text} ${named(a, b)} or ${named(b, a)}? Add --dates day-first or --dates month-first.`
}

/** Converts `4 Jul 2024` and `July 4, 2024` to `4-7-2024`. */
const inDigits = (text: string) =>
  text
    .replace(/^([a-z]{3,9})\.? (\d\d?),? /i, '$2 $1 ')
    .replace(/^(\d\d?)\.?[ -]([a-z]{3,9})\.?[ -]/i, (all, day: string, name: string) => {
      const month = months.findIndex(one => one.toLowerCase().startsWith(name.toLowerCase())) + 1
      return month > 0 ? `${day}-${month}-` : all
    })

/**
 * Parses a date as written by TickETCD's generator, its forms or `toLocaleString`. The day comes before the month, unless
 * the date has slashes and AM or PM, or the file's `order` specifies otherwise.
 * @returns undefined for an invalid date, or an ambiguous one such as `04/05/2024`
 */
export function dateIn(text: string, timeZone: string, order: SlashOrder = 'day'): ParsedDate | undefined {
  const trimmed = inDigits(text.trim())
  const date = yearFirst.exec(trimmed) ?? yearLast.exec(trimmed)
  const rest = trimmed.slice(date?.[0].length)
  const time = clock.exec(rest || ' 12:00')?.groups
  if (!date?.groups || !time) return undefined
  const { year, mark } = date.groups
  let [day, month] = [Number(date.groups.day), Number(date.groups.month)]
  if (mark === '/' && order === 'month-first') [day, month] = [month, day]
  else if (mark === '/' && order !== 'day-first') {
    const first = time.half ? 'month' : rest ? order : 'either'
    if (first === 'either' && day !== month && Math.max(day, month) <= 12) return undefined
    if (month > 12 || (first === 'month' && day <= 12)) [day, month] = [month, day]
  }
  const { minute, second = 0, half, zone } = time
  if (Number(year) < 1971 || (half && Number(time.hour) > 12)) return undefined
  const hour = half ? (Number(time.hour) % 12) + (/p/i.test(half) ? 12 : 0) : Number(time.hour)
  const shown = instantAt(`${year}-${two(month)}-${two(day)}T${two(hour)}:${minute}`, zone ? 'UTC' : timeZone)
  if (shown === undefined) return undefined
  return { atMs: shown + 1_000 * Number(second) - offsetMs(zone), hasTime: rest !== '' }
}

const two = (n: number) => String(n).padStart(2, '0')

function offsetMs(zone = ''): number {
  const [, sign, hours, minutes] = /^([+-])(\d\d):?(\d\d)$/.exec(zone) ?? []
  return sign ? Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000 : 0
}
