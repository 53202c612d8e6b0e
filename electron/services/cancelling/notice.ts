import type { Event } from '#shared/events/event'

/** With less notice than this, a customer may already be on the way. */
const noticeMs = 3 * 3_600_000

/** Anything within this time of a performance's start is treated as the same night. */
export const nightMs = 6 * 3_600_000

/**
 * Whether a notice sent at `atMs` reaches a customer before every start time that they might expect. After a
 * postponement, the old start time also counts, until that night is over.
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
