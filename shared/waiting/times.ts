import { dayLater, instantAt, localAt } from '../base/local-time'
import type { Event } from '../events/event'

const minuteMs = 60_000
export const usualOfferMinutes = 120
/** How long a customer in the foyer has to reach the counter. */
export const foyerMinutes = 5
/** How long a till is allowed to bypass the list. */
export const bypassMinutes = 5

type EventStartTimes = Pick<Event, 'start' | 'doors'>

/** Doors open half an hour before the start, unless the event specifies a time. */
export const doorsMs = ({ start, doors }: EventStartTimes): number =>
  doors ? Date.parse(doors) : Date.parse(start) - 30 * minuteMs

/** Customers are not expected to respond to an offer between these local times. */
const night = { from: '21:00', until: '09:00' }

/** An offer that would expire overnight starts again in the morning, and then lasts at most the default duration. */
function pastTheNight(endMs: number, minutes: number, timeZone: string): number {
  const [day, time = ''] = localAt(endMs, timeZone).split('T')
  const thatMorningMs = instantAt(`${day}T${night.until}`, timeZone) ?? endMs
  const morningMs = time > night.from ? dayLater(thatMorningMs, timeZone) : thatMorningMs
  return Math.max(endMs, morningMs + Math.min(minutes, usualOfferMinutes) * minuteMs)
}

/** An offer expires by the time the doors open, unless that leaves no time to respond. */
export function offerEnd(
  event: EventStartTimes,
  offer: { nowMs: number; minutes: number; timeZone: string },
): string {
  const { nowMs, minutes, timeZone } = offer
  const endMs = Math.min(pastTheNight(nowMs + minutes * minuteMs, minutes, timeZone), doorsMs(event))
  return new Date(Math.max(endMs, nowMs + foyerMinutes * minuteMs)).toISOString()
}

/** An accepted offer becomes overdue 15 minutes before the start, so that its places can still go to people in the foyer. */
export const acceptedEndMs = ({ start }: EventStartTimes): number => Date.parse(start) - 15 * minuteMs

/** A customer who confirms at the last minute still gets a few minutes. */
export const comingEndMs = (event: EventStartTimes, nowMs: number): number =>
  Math.max(acceptedEndMs(event), nowMs + foyerMinutes * minuteMs)

/** A customer who has accepted and is in the foyer can queue until the performance starts. */
export const arrivedEndMs = ({ start }: EventStartTimes, nowMs: number): number =>
  Math.max(Date.parse(start), nowMs + foyerMinutes * minuteMs)

/** If an acceptance is undone, the offer reverts to its original deadline. If that has passed, it gets a few more minutes. */
export const unansweredEndMs = (offeredUntil: string, nowMs: number): number =>
  Math.max(Date.parse(offeredUntil), nowMs + foyerMinutes * minuteMs)

export const bypassEnd = (nowMs: number): string => new Date(nowMs + bypassMinutes * minuteMs).toISOString()
