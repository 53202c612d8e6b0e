import { instantAt, localAt } from '#shared/base/local-time'
import type { TicketType } from '#shared/events/event'

const dayMs = 86_400_000

/** Moves instants as far on the house's clock as a start moves: `time` to the minute, `day` by whole days. */
export function movingWith(from: string, to: string, timeZone = 'UTC') {
  const onClock = (at: string) => Date.parse(`${localAt(Date.parse(at), timeZone)}Z`)
  const midnight = (at: string) => onClock(at) - (onClock(at) % dayMs)
  const later = (byMs: number) => (at: string) => {
    const local = new Date(onClock(at) + byMs).toISOString().slice(0, 16)
    return new Date(instantAt(local, timeZone) ?? at).toISOString()
  }
  return { time: later(onClock(to) - onClock(from)), day: later(midnight(to) - midnight(from)) }
}

/** A ticket type whose own sale closes with the new start. An early bird's price that ends sooner than the last day does not come back. */
export function closingWith(type: TicketType, from: string, to: string, timeZone?: string): TicketType {
  const { salesUntil } = type
  const isOnTheNight = salesUntil && Date.parse(salesUntil) > Date.parse(from) - dayMs
  return isOnTheNight ? { ...type, salesUntil: movingWith(from, to, timeZone).time(salesUntil) } : type
}
