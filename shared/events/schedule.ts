import { isSameName } from './venue-lists'

/** How many dates one pattern may make. */
export const performancesAtMost = 400

/** A greater number is rather a time of day, such as 1900. */
export const doorsMinutesAtMost = 600
export const closesMinutesAtMost = 366 * 24 * 60

/** How many minutes before `start` an instant is. */
export const minutesBefore = (start: string, instant: string): number =>
  Math.round((Date.parse(start) - Date.parse(instant)) / 60_000)

/** The instant so many minutes before `start`. */
export const instantBefore = (start: string, minutes: number): string =>
  new Date(Date.parse(start) - minutes * 60_000).toISOString()

/** Events have no duration. One without an end is taken to need its hall for so many hours. */
export const usualHours = 3

/** When and where an event takes place. `start` and `end` are instants. */
export interface HallBooking {
  start: string
  end?: string | null | undefined
  location: string
  hallId?: string | undefined
}

type EventLocation = Pick<HallBooking, 'location' | 'hallId'>

/** An event without a plan is known by its location only. */
export const isSameHall = (a: EventLocation, b: EventLocation): boolean =>
  a.hallId && b.hallId ? a.hallId === b.hallId : isSameName(a.location, b.location)

/** When an event is taken to end, in epoch milliseconds. */
export const endMsOf = ({ start, end }: Pick<HallBooking, 'start' | 'end'>): number =>
  end ? Date.parse(end) : Date.parse(start) + usualHours * 3_600_000

function spanOf<T extends HallBooking>(booking: T) {
  return { booking, fromMs: Date.parse(booking.start), untilMs: endMsOf(booking) }
}

/** Each of `wanted` that needs its hall while one of `booked`, or an earlier one of `wanted`, does; with that one. */
export function overlapsOf<T extends HallBooking>(
  wanted: readonly T[],
  booked: readonly T[],
): { own: T; other: T }[] {
  const taken = booked.map(spanOf)
  return wanted.map(spanOf).flatMap(span => {
    const own = span.booking
    const other = taken.find(
      one => one.fromMs < span.untilMs && span.fromMs < one.untilMs && isSameHall(own, one.booking),
    )
    taken.push(span)
    return other ? [{ own, other: other.booking }] : []
  })
}
