const hourMs = 3_600_000
const onClock = (local: string) => Date.parse(`${local}Z`)
const isUnmarked = (typed: string) => /^(9|1[012])([:.]\d\d)?$/.test(typed.trim())

/** `9.45` over an evening's start stays in the evening. */
export const overStart = (read: string, typed: string, before: string): string =>
  isUnmarked(typed) && before.slice(11) >= '17:00' && read.slice(11) < '12:00'
    ? new Date(onClock(read) + 12 * hourMs).toISOString().slice(0, 16)
    : read

/**
 * Gives a time that was typed without a day its place beside a start: an end is the first such time after the start, and
 * the close of a sale the nearest one. `10.30` may be morning or evening.
 * @param read the time as it was read, on the day that its field had. It stays there if that is another day of a festival.
 */
export function besideStart(field: 'end' | 'salesUntil', start: string, read: string, typed: string): string {
  const startMs = onClock(start)
  if (read.slice(0, 10) !== start.slice(0, 10)) return read
  const halves = isUnmarked(typed) ? [0, 12] : [0]
  const [best = onClock(read)] = [0, 24]
    .flatMap(day => halves.map(half => onClock(read) + (day + half) * hourMs))
    .filter(ms => (field === 'end' ? ms > startMs : ms < startMs + 6 * hourMs))
    .sort((one, other) => Math.abs(one - startMs) - Math.abs(other - startMs))
  return new Date(best).toISOString().slice(0, 16)
}
