interface Listed {
  eventId: string
  name: string
  start: string
  end?: string | undefined
  status: string
  left: number
}

/** Whether it began before `nowMs`: whoever buys a ticket now comes late. Nobody is late for a festival before its end. */
export const hasBegun = ({ start, end = start }: Pick<Listed, 'start' | 'end'>, nowMs: number): boolean =>
  Date.parse(end) <= nowMs

/**
 * What to offer instead of an event that has begun: the next time the same show is on, else the next event; of those that
 * are on sale with places left. `events` are in the order of their start.
 */
export function nextInstead<E extends Listed>(
  events: readonly E[],
  begun: Pick<Listed, 'eventId' | 'name'>,
  nowMs: number,
): E | undefined {
  const open = events.filter(
    event =>
      event.eventId !== begun.eventId &&
      event.status === 'on-sale' &&
      event.left > 0 &&
      !hasBegun(event, nowMs),
  )
  return open.find(({ name }) => name === begun.name) ?? open[0]
}
