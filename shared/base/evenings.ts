import { laterOnClock, onClock } from './local-time'

/* The small hours belong to the evening before. Times are local, such as `2026-12-26T19:00`. */

const isSmallHour = (local: string) => local.slice(11) < '05:00'
const hourMs = 3_600_000
const later = (local: string, days: number) => laterOnClock(local, days * 24 * hourMs)
const isEvening = (local: string) => local.slice(11) >= '17:00'
/** A time such as `10.30` could be in the morning or the evening. */
const isUnmarked = (typed: string) => /^(9|1[012])([:.]\d\d)?$/.test(typed.trim())

export const isTimeAlone = (typed: string): boolean =>
  /^\s*([01]?\d|2[0-3])([:.h]?[0-5]\d)?\s*([ap]\.?m\.?|h|uhr)?\s*$/i.test(typed)

/** Takes a bare time that was parsed on the date of `near`, and moves it to the same night as `near`. */
export function onEveningOf(near: string, read: string): string {
  if (isEvening(near)) return later(read, Number(isSmallHour(read)))
  return isSmallHour(near) && read.slice(11) >= '12:00' ? later(read, -1) : read
}

/** For a show after midnight, a date typed without a time means the night that follows that day. */
export const onNightOfDay = (read: string): string => later(read, Number(isSmallHour(read)))

/** When the user replaces an evening start time with `9.45`, the time stays in the evening. */
export const overStart = (read: string, typed: string, before: string): string =>
  isUnmarked(typed) && isEvening(before) && read.slice(11) < '12:00' ? laterOnClock(read, 12 * hourMs) : read

/**
 * Resolves a time typed without a date, relative to a start. For `end`, picks the first occurrence after the start. For
 * a closing time, picks the nearest occurrence.
 * @param read the parsed time, on the field's previous date. It is left unchanged if that date is another day of a
 * festival.
 */
export function besideStart(
  field: 'end' | 'salesUntil' | 'onlineUntil',
  start: string,
  read: string,
  typed: string,
): string {
  if (read.slice(0, 10) !== start.slice(0, 10)) return read
  const hoursAfter = (local: string) => (onClock(local) - onClock(start)) / hourMs
  const [best = read] = (isUnmarked(typed) ? [0, 12, 24, 36] : [0, 24])
    .map(hours => laterOnClock(read, hours * hourMs))
    .filter(local => (field === 'end' ? hoursAfter(local) > 0 : hoursAfter(local) < 6))
    .sort((one, other) => Math.abs(hoursAfter(one)) - Math.abs(hoursAfter(other)))
  return best
}
