import { isSameName } from './house-lists'

/** How many dates one pattern may make. */
export const performancesAtMost = 400

/** Events have no duration. One without an end is taken to need its hall for so many hours. */
export const usualHours = 3

/** When and where an event takes place. `start` and `end` are instants. */
export interface Booking {
  start: string
  end?: string | null | undefined
  location: string
  hallId?: string | undefined
}

type Where = Pick<Booking, 'location' | 'hallId'>

/** An event without a plan is known by its location only. */
export const isSameHall = (a: Where, b: Where): boolean =>
  a.hallId && b.hallId ? a.hallId === b.hallId : isSameName(a.location, b.location)

const endMs = ({ start, end }: Booking) =>
  end ? Date.parse(end) : Date.parse(start) + usualHours * 3_600_000

const overlap = (a: Booking, b: Booking) =>
  Date.parse(a.start) < endMs(b) && Date.parse(b.start) < endMs(a) && isSameHall(a, b)

/** Each of `wanted` that needs its hall while one of `booked`, or an earlier one of `wanted`, does; with that one. */
export function overlapsOf<T extends Booking>(
  wanted: readonly T[],
  booked: readonly T[],
): { own: T; other: T }[] {
  return wanted.flatMap((own, n) => {
    const other = [...booked, ...wanted.slice(0, n)].find(one => overlap(own, one))
    return other ? [{ own, other }] : []
  })
}
