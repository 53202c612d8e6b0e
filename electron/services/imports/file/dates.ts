import { instantAt } from '#shared/base/local-time'

const yearFirst = /^(?<year>\d{4})([-/.])(?<month>\d\d?)\2(?<day>\d\d?)/
const yearLast = /^(?<day>\d\d?)(?<mark>[-/.])(?<month>\d\d?)\k<mark>(?<year>\d{4})/
const clock =
  /^(?:,?\s+|T)(?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>[0-5]\d)(?:\.\d+)?)?\s*(?:(?<half>[ap])\.?m\.?)?\s*(?<zone>Z|UTC|[+-]\d\d:?\d\d)?$/i

/** What a date of the file means. Without a time it is noon, which is that business day in every house. */
export interface Dated {
  atMs: number
  hasTime: boolean
}

/** What stands first in a date with slashes, and without AM or PM. */
export type SlashOrder = 'day' | 'month' | 'either'

/** The order that the dates in this JSON show by their days from the 13th on. Without such a date it is the day. */
export function slashOrderIn(json: string): SlashOrder {
  const dates = [...json.matchAll(/"(\d\d?)\/(\d\d?)\/\d{4}[\d\s,:]*"/g)]
  const hasDayAt = (place: 1 | 2) => dates.some(date => Number(date[place]) > 12)
  if (!hasDayAt(2)) return 'day'
  return hasDayAt(1) ? 'either' : 'month'
}

/**
 * Reads a date as TickETCD's generator, its forms and `toLocaleString` write it. The day stands before the month,
 * except with slashes and AM or PM, or where the file's `order` says otherwise.
 * @returns undefined for a date that does not exist, or that can mean two days, such as `04/05/2024`
 */
export function dateIn(text: string, timeZone: string, order: SlashOrder = 'day'): Dated | undefined {
  const trimmed = text.trim()
  const date = yearFirst.exec(trimmed) ?? yearLast.exec(trimmed)
  const rest = trimmed.slice(date?.[0].length)
  const time = clock.exec(rest || ' 12:00')?.groups
  if (!date?.groups || !time) return undefined
  const { year, mark } = date.groups
  let [day, month] = [Number(date.groups.day), Number(date.groups.month)]
  if (mark === '/') {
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
