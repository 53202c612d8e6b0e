import { instantAt, laterOnClock, localAt, onClock } from '#shared/base/local-time'
import type { TicketType } from '#shared/events/event'

const dayMs = 86_400_000

/** Shifts instants by the same amount of local time as the start: `time` to the minute, `day` by whole days. */
export function movingWith(from: string, to: string, timeZone = 'UTC') {
  const localOf = (at: string) => localAt(Date.parse(at), timeZone)
  const [before, after] = [onClock(localOf(from)), onClock(localOf(to))]
  const midnight = (ms: number) => ms - (ms % dayMs)
  const later = (byMs: number) => (at: string) =>
    new Date(instantAt(laterOnClock(localOf(at), byMs), timeZone) ?? at).toISOString()
  return { time: later(after - before), day: later(midnight(after) - midnight(before)) }
}

/**
 * Moves a ticket type's sales deadline with the event's start. A sale that ends before the last day, such as an
 * early-bird offer, is not reopened.
 */
export function closingWith(type: TicketType, from: string, to: string, timeZone?: string): TicketType {
  const { salesUntil } = type
  const isOnTheNight = salesUntil && Date.parse(salesUntil) > Date.parse(from) - dayMs
  return isOnTheNight ? { ...type, salesUntil: movingWith(from, to, timeZone).time(salesUntil) } : type
}
