import { businessDays } from '../base/business-day'
import type { KioskRules } from './audience'

/** The time that the counter needs before a performance to resell uncollected tickets. */
const beforeStartMs = 30 * 60_000

interface VenueTime {
  rules: KioskRules
  timeZone?: string | undefined
  businessDayStartsAt?: string | undefined
}

/** The expiry time of a customer's reservation made at `nowMs`. It depends on the earliest performance among the tickets. */
export function reservedUntilMs(
  { rules, timeZone = 'UTC', businessDayStartsAt }: VenueTime,
  lines: readonly { eventStart: string }[],
  nowMs: number,
): number {
  const startMs = Math.min(...lines.map(({ eventStart }) => Date.parse(eventStart)))
  const inVenue = businessDays(timeZone, businessDayStartsAt)
  const soonMs = nowMs + rules.reserveForMs
  if (inVenue(startMs).day <= inVenue(nowMs).day) return soonMs
  return Math.max(soonMs, Math.min(nowMs + rules.reserveLaterForMs, startMs - beforeStartMs))
}
