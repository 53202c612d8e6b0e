import { keepNewest } from './keep-newest'

/**
 * The instant (epoch milliseconds) at which a clock in `timeZone` shows `local` (`2026-11-20T19:30`). A skipped time is
 * moved forward by the length of the gap, and a repeated time resolves to its first occurrence. Temporal calls this rule
 * `compatible`.
 *
 * @returns undefined if `local` is not a date and time.
 */
export function instantAt(local: string, timeZone: string): number | undefined {
  const asUtc = Date.parse(`${local}Z`)
  // `Date.parse` rolls 30 February over into March.
  if (Number.isNaN(asUtc) || new Date(asUtc).toISOString().slice(0, 16) !== local) return undefined
  // No zone is a whole day away from UTC, so these are the offsets before and after any change near `local`.
  const before = asUtc - clockOffsetMs(asUtc - dayMs, timeZone)
  const after = asUtc - clockOffsetMs(asUtc + dayMs, timeZone)
  return [before, after].find(instant => localAt(instant, timeZone) === local) ?? before
}

/** Converts a local time to milliseconds, ignoring clock changes. Returns NaN for invalid text. */
export const onClock = (local: string): number =>
  /^\d{4}-\d\d-\d\dT\d\d:\d\d$/.test(local) ? Date.parse(`${local}Z`) : Number.NaN

/** Adds `ms` to a local time, ignoring clock changes. Invalid text is returned unchanged. */
export function laterOnClock(local: string, ms: number): string {
  const at = onClock(local) + ms
  return Number.isNaN(at) ? local : new Date(at).toISOString().slice(0, 16)
}

/** The instant with the same local time as `start`, one day later in `timeZone`. */
export function dayLater(start: number, timeZone: string): number {
  return instantAt(laterOnClock(localAt(start, timeZone), dayMs), timeZone) ?? start + dayMs
}

/** Whether clocks in `timeZone` skip `local` when they go forward. */
export function isSkipped(local: string, timeZone: string): boolean {
  const instant = instantAt(local, timeZone)
  return instant !== undefined && localAt(instant, timeZone) !== local
}

/** The local time in `timeZone` at an instant (epoch milliseconds), such as `2026-11-20T19:30`. */
export function localAt(instant: number, timeZone: string): string {
  return new Date(instant + clockOffsetMs(instant, timeZone)).toISOString().slice(0, 16)
}

/** Whether the runtime knows an IANA zone of this name, such as `Europe/Lisbon`. */
export function isTimeZone(name: string): boolean {
  try {
    return Boolean(new Intl.DateTimeFormat('en', { timeZone: name }))
  } catch {
    return false
  }
}

const dayMs = 86_400_000

/** How far clocks in `timeZone` are ahead of UTC at an instant. */
export function clockOffsetMs(instant: number, timeZone: string): number {
  const day = Math.floor(instant / dayMs)
  const offset = offsetOnDay(day, timeZone)
  return offset === offsetOnDay(day + 1, timeZone) ? offset : askOffset(instant, timeZone)
}

/** Cached, because querying the runtime is slow and the offset rarely changes. */
const offsets = new Map<string, number>()

/** The offset at the beginning of a day in UTC. */
function offsetOnDay(day: number, timeZone: string): number {
  const key = `${day} ${timeZone}`
  const known = offsets.get(key)
  if (known !== undefined) return known
  const offset = askOffset(day * dayMs, timeZone)
  keepNewest(offsets.set(key, offset), 10_000)
  return offset
}

/** Cached, because creating a formatter is far slower than using one. */
const clocks = new Map<string, Intl.DateTimeFormat>()

function askOffset(instant: number, timeZone: string): number {
  const clock =
    clocks.get(timeZone) ??
    new Intl.DateTimeFormat('en', {
      timeZone,
      hourCycle: 'h23',
      year: 'numeric',
      month: 'numeric',
      day: 'numeric',
      hour: 'numeric',
      minute: 'numeric',
      second: 'numeric',
    })
  clocks.set(timeZone, clock)
  const parts = clock.formatToParts(instant)
  const of = (type: Intl.DateTimeFormatPartTypes) => Number(parts.find(part => part.type === type)?.value)
  const shown = Date.UTC(of('year'), of('month') - 1, of('day'), of('hour'), of('minute'), of('second'))
  return shown - Math.floor(instant / 1_000) * 1_000
}
