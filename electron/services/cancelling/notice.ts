import type { Event } from '#shared/events/event'

/** A guest who hears later than this before the start may be on the way already. */
const noticeMs = 3 * 3_600_000

/** What happens within this time of a start belongs to its night. */
export const nightMs = 6 * 3_600_000

/**
 * Whether news that goes out at `atMs` reaches a guest before any start that she may believe in. After a postponement
 * that is the old one too, until its night is over.
 */
export function isToldInTime(
  { start, rescheduled }: Pick<Event, 'start' | 'rescheduled'>,
  atMs: number,
  nowMs: number,
): boolean {
  const oldMs = Date.parse(rescheduled?.from ?? start)
  const starts = nowMs > oldMs + nightMs ? [Date.parse(start)] : [Date.parse(start), oldMs]
  return atMs <= Math.min(...starts) - noticeMs
}
