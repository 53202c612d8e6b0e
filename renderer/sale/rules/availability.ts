import type { EventStatus } from '#shared/events/event'

/** The availability of an event or a ticket type. */
export type AvailabilityStatus = 'plenty' | 'low' | 'sold-out' | 'closed' | 'cancelled'

interface PlaceAvailability {
  capacity: number
  left: number
}

/** The number of places left is shown in amber when it falls to one in eight, or to a dozen. */
const lowShare = 1 / 8
const lowCount = 12

export function placesAvailability({
  capacity,
  left,
}: PlaceAvailability): Exclude<AvailabilityStatus, 'closed' | 'cancelled'> {
  if (left <= 0) return 'sold-out'
  return left <= lowCount || left <= capacity * lowShare ? 'low' : 'plenty'
}

/**
 * Whether only a few places would remain after taking `count`. If so, the till holds the requested places immediately,
 * because another till could promise them too. The threshold is the same one that turns the display amber.
 */
export function areFewLeft({ capacity, left }: PlaceAvailability, count: number): boolean {
  return placesAvailability({ capacity, left: left - count }) !== 'plenty'
}

/** Same as `placesAvailability`, unless the event is not on sale at all. */
export function eventAvailability(event: PlaceAvailability & { status: EventStatus }): AvailabilityStatus {
  if (event.status === 'cancelled') return 'cancelled'
  return event.status === 'on-sale' ? placesAvailability(event) : 'closed'
}

/** The share of places taken, from 0 to 1. */
export function fullness({ capacity, left }: PlaceAvailability): number {
  return capacity > 0 ? Math.min(1, Math.max(0, 1 - left / capacity)) : 1
}
