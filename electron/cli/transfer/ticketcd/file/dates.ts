import { instantAt } from '#shared/domain/local-time'

const yearFirst = /^(?<year>\d{4})([-/.])(?<month>\d\d?)\2(?<day>\d\d?)/
const yearLast = /^(?<day>\d\d?)(?<mark>[-/.])(?<month>\d\d?)\k<mark>(?<year>\d{4})/
const clock =
  /^(?:,?\s+|T)(?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>[0-5]\d)(?:\.\d+)?)?\s*(?:(?<half>[ap])\.?m\.?)?\s*(?<zone>Z|UTC|[+-]\d\d:?\d\d)?$/i

/** What a date of the file means. Without a time it is noon, which is that business day in every house. */
export interface Dated {
  atMs: number
  hasTime: boolean
}

/**
 * Reads a date as TickETCD's generator, its forms and `toLocaleString` write it. The day stands before the month,
 * except with slashes and AM or PM.
 * @returns undefined for a date that does not exist, or that can mean two days, such as `04/05/2024`
 */
export function dateIn(text: string, timeZone: string): Dated | undefined {
  const trimmed = text.trim()
  const date = yearFirst.exec(trimmed) ?? yearLast.exec(trimmed)
  const rest = trimmed.slice(date?.[0].length)
  const time = clock.exec(rest || ' 12:00')?.groups
  if (!date?.groups || !time) return undefined
  const { year, mark } = date.groups
  let [day, month] = [Number(date.groups.day), Number(date.groups.month)]
  if (mark === '/') {
    if (!rest && day !== month && Math.max(day, month) <= 12) return undefined
    if (month > 12 || (time.half && day <= 12)) [day, month] = [month, day]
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
