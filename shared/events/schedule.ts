import { isSameName } from './venue-lists'

/** The maximum number of dates that one pattern can generate. */
export const performancesAtMost = 400

/** A larger number is probably a time of day, such as 1900. */
export const doorsMinutesAtMost = 600
export const closesMinutesAtMost = 366 * 24 * 60

/** How many minutes before `start` an instant is. */
export const minutesBefore = (start: string, instant: string): number =>
  Math.round((Date.parse(start) - Date.parse(instant)) / 60_000)

/** The instant `minutes` before `start`. */
export const instantBefore = (start: string, minutes: number): string =>
  new Date(Date.parse(start) - minutes * 60_000).toISOString()

/** Events have no duration field. An event without an end is assumed to occupy its hall for this many hours. */
export const usualHours = 3

/** When and where an event takes place. `start` and `end` are instants. */
export interface HallBooking {
  start: string
  end?: string | null | undefined
  location: string
  hallId?: string | undefined
}

type EventLocation = Pick<HallBooking, 'location' | 'hallId'>

/** An event without a plan is matched by its location only. */
export const isSameHall = (a: EventLocation, b: EventLocation): boolean =>
  a.hallId && b.hallId ? a.hallId === b.hallId : isSameName(a.location, b.location)

/** An event's actual or assumed end, in epoch milliseconds. */
export const endMsOf = ({ start, end }: Pick<HallBooking, 'start' | 'end'>): number =>
  end ? Date.parse(end) : Date.parse(start) + usualHours * 3_600_000

function spanOf<T extends HallBooking>(booking: T) {
  return { booking, fromMs: Date.parse(booking.start), untilMs: endMsOf(booking) }
}

/**
 * Pairs each booking in `wanted` with an overlapping booking in the same hall. The other booking comes from `booked` or
 * from earlier in `wanted`.
 */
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
