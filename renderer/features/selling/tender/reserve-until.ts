/** A quick choice for the end of a reservation. */
export type UntilChoice =
  | { kind: 'before'; minutes: number; at: number }
  | { kind: 'in'; hours: number; at: number }

const minuteMs = 60_000
/** Customers cannot reach the box office in less time than this. */
const shortestMs = 15 * minuteMs

/**
 * The quick choices for when a reservation expires:
 * - 60, 30 and 10 minutes before the first event (or else its start time), if the customer can arrive by then;
 * - a few hours after `now` (epoch milliseconds), if that is before the event.
 * @param starts the start times of the events in the basket
 */
export function untilChoices(starts: readonly string[], now: number): UntilChoice[] {
  const first = Math.min(...starts.map(start => Date.parse(start)))
  const ahead = (...all: number[]) =>
    all
      .map((minutes): UntilChoice => ({ kind: 'before', minutes, at: first - minutes * minuteMs }))
      .filter(({ at }) => Number.isFinite(at) && at >= now + shortestMs)
  const before = ahead(60, 30, 10)
  const later = [1, 2, 24]
    .map((hours): UntilChoice => ({ kind: 'in', hours, at: now + hours * 60 * minuteMs }))
    .filter(({ at }) => !Number.isFinite(first) || at < first)
  return [...(before.length > 0 ? before : ahead(0)), ...later].slice(0, 4)
}
