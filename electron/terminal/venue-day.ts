import { businessDays, usualDayStart, type VenueMoment } from '#shared/base/business-day'
import { type ReplicaState, venueOf } from '../data/replica'
import type { Clock } from '../platform/clock'

const dayMs = 86_400_000
let known: { rule: string; momentOf(at: number): VenueMoment } | undefined

/** The venue's business day at an instant, such as `2026-11-20`. */
export function dayAt(state: ReplicaState, atMs: number): string {
  const { timeZone = 'UTC', businessDayStartsAt = usualDayStart } = venueOf(state) ?? {}
  const rule = `${timeZone} ${businessDayStartsAt}`
  if (known?.rule !== rule) known = { rule, momentOf: businessDays(timeZone, businessDayStartsAt) }
  return new Date(known.momentOf(atMs).day * dayMs).toISOString().slice(0, 10)
}

/** The venue's current business day. */
export const venueToday = (state: ReplicaState, clock: Pick<Clock, 'now'>): string =>
  dayAt(state, clock.now())
