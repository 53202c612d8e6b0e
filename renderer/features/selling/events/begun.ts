import { productionOf } from '#shared/events/production-of'

interface BegunEventCandidate {
  eventId: string
  productionId?: string | undefined
  start: string
  end?: string | undefined
  status: string
  left: number
}

/** Whether a customer buying at `nowMs` is late. An event's end time, if it has one, is used instead of its start. */
export const hasBegun = (
  { start, end = start }: Pick<BegunEventCandidate, 'start' | 'end'>,
  nowMs: number,
): boolean => Date.parse(end) <= nowMs

/**
 * The event to offer instead of one that has begun: the same show's next performance or, failing that, the next event. It
 * must be on sale and have places left. `events` must be sorted by start time.
 */
export function nextInstead<E extends BegunEventCandidate>(
  events: readonly E[],
  begun: Pick<BegunEventCandidate, 'eventId' | 'productionId'>,
  nowMs: number,
): E | undefined {
  const open = events.filter(
    event =>
      event.eventId !== begun.eventId &&
      event.status === 'on-sale' &&
      event.left > 0 &&
      !hasBegun(event, nowMs),
  )
  return open.find(event => productionOf(event) === productionOf(begun)) ?? open[0]
}
