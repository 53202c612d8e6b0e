/** The event fields that `eventInFront` reads. */
interface FrontEventCandidate {
  start: string
  status: string
  left: number
}

/** Latecomers still buy tickets this long after the start. */
const lateComersMs = 30 * 60_000

/**
 * The event to open by default. This is the first event that is on sale, has places left, and either has not started or
 * started less than `lateComersMs` ago. `events` must be sorted by start time.
 */
export function eventInFront<E extends FrontEventCandidate>(
  events: readonly E[],
  nowMs: number,
): E | undefined {
  return events.find(
    ({ start, status, left }) => status === 'on-sale' && left > 0 && Date.parse(start) + lateComersMs > nowMs,
  )
}
