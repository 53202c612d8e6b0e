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
 * Whether few places remain after taking `count`. The till then holds them at once, since another till could promise
 * them too. The threshold is the one at which the screen turns amber.
 */
export function areFewLeft({ capacity, left }: PlaceAvailability, count: number): boolean {
  return placesAvailability({ capacity, left: left - count }) !== 'plenty'
}

/** `placesStanding`, unless the event is not on sale at all. */
export function eventAvailability(event: PlaceAvailability & { status: EventStatus }): AvailabilityStatus {
  if (event.status === 'cancelled') return 'cancelled'
  return event.status === 'on-sale' ? placesAvailability(event) : 'closed'
}

/** The part of the venue that is gone, from 0 to 1. */
export function fullness({ capacity, left }: PlaceAvailability): number {
  return capacity > 0 ? Math.min(1, Math.max(0, 1 - left / capacity)) : 1
}
