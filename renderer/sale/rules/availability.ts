import type { EventStatus } from '#shared/events/event'

/** The availability of an event or a ticket type. */
export type AvailabilityStatus = 'plenty' | 'low' | 'sold-out' | 'closed' | 'cancelled'

interface PlaceAvailability {
  capacity: number
  left: number
}

/** The thresholds for showing the places left in amber: one in eight, or a dozen. */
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
 * Whether few places remain after taking `count`. If so, the till holds them immediately, since another till could
 * promise them too. Uses the same threshold that turns the display amber.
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
