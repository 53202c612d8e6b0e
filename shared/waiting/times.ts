import { dayLater, instantAt, localAt } from '../base/local-time'
import type { Event } from '../events/event'

const minuteMs = 60_000
export const usualOfferMinutes = 120
/** How long somebody in the foyer has to come to the window. */
export const foyerMinutes = 5
/** How long a till may sell past the list. */
export const bypassMinutes = 5

type EventStartTimes = Pick<Event, 'start' | 'doors'>

/** Where an event does not say when its doors open, that is half an hour before its start. */
export const doorsMs = ({ start, doors }: EventStartTimes): number =>
  doors ? Date.parse(doors) : Date.parse(start) - 30 * minuteMs

/** Between these times on the venue's clock, nobody is expected to answer an offer. */
const night = { from: '21:00', until: '09:00' }

/** An offer that would end at night starts again in the morning, for the usual time at most. */
function pastTheNight(endMs: number, minutes: number, timeZone: string): number {
  const [day, time = ''] = localAt(endMs, timeZone).split('T')
  const thatMorningMs = instantAt(`${day}T${night.until}`, timeZone) ?? endMs
  const morningMs = time > night.from ? dayLater(thatMorningMs, timeZone) : thatMorningMs
  return Math.max(endMs, morningMs + Math.min(minutes, usualOfferMinutes) * minuteMs)
}

/** An offer ends by the doors, unless that leaves no time to answer it. */
export function offerEnd(event: EventStartTimes, offer: { nowMs: number; minutes: number; timeZone: string }): string {
  const { nowMs, minutes, timeZone } = offer
  const endMs = Math.min(pastTheNight(nowMs + minutes * minuteMs, minutes, timeZone), doorsMs(event))
  return new Date(Math.max(endMs, nowMs + foyerMinutes * minuteMs)).toISOString()
}

/** An accepted offer is overdue a quarter of an hour before the start, so that the foyer can still have its places. */
export const acceptedEndMs = ({ start }: EventStartTimes): number => Date.parse(start) - 15 * minuteMs

/** A guest who says late that she is coming still gets a few minutes. */
export const comingEndMs = (event: EventStartTimes, nowMs: number): number =>
  Math.max(acceptedEndMs(event), nowMs + foyerMinutes * minuteMs)

/** A guest who has accepted and is in the foyer can queue until the start. */
export const arrivedEndMs = ({ start }: EventStartTimes, nowMs: number): number =>
  Math.max(Date.parse(start), nowMs + foyerMinutes * minuteMs)

/** An acceptance that is taken back leaves the offer its own time, and a few minutes if that is over. */
export const unansweredEndMs = (offeredUntil: string, nowMs: number): number =>
  Math.max(Date.parse(offeredUntil), nowMs + foyerMinutes * minuteMs)

export const bypassEnd = (nowMs: number): string => new Date(nowMs + bypassMinutes * minuteMs).toISOString()
