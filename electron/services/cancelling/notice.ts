import type { Event } from '#shared/events/event'

/** A guest who hears later than this before the start may be on the way already. */
const noticeMs = 3 * 3_600_000

/** What happens within this time of a start belongs to its night. */
export const nightMs = 6 * 3_600_000

/**
 * Whether news that goes out at this time reaches a guest before any start that she may believe in. After a
 * postponement that is the old one too, unless its night was over when the performance was cancelled.
 */
export function isToldInTime(
  { start, cancellation, rescheduled }: Pick<Event, 'start' | 'cancellation' | 'rescheduled'>,
  atMs: number,
): boolean {
  const oldMs = Date.parse(rescheduled?.from ?? start)
  const isOldOver = cancellation !== undefined && Date.parse(cancellation.at) > oldMs + nightMs
  return atMs <= Math.min(Date.parse(start), isOldOver ? Number.POSITIVE_INFINITY : oldMs) - noticeMs
}
