import type { PlanSeat } from '../../plan'
import type { Fixture } from '../../venue'

/* The pretix format has no fields for some plan features, so the writer encodes them in names and colours. */

/** For each section that we export, `zone_id` is this prefix followed by the section's `areaId`. */
export const ourZone = 'ticketcd.'

/** The pretix editor places seats 25 pixels apart. */
export const pixelsPerSeat = 25

export const fixtureColours: Record<Fixture['kind'], string> = {
  stage: '#c9ced6',
  aisle: '#f1f3f6',
  table: '#e4d9c4',
  door: '#bfe0cb',
  other: '#e6e8ec',
}

export const tableLabel = 'Table %s'

export const categoryWithKind = (zone: string, kind: PlanSeat['kind']): string => `${zone} (${kind})`
export const zoneAndKind = /^(.*) \((seat|wheelchair|companion|restricted-view)\)$/s

export const standingText = (name: string, capacity: number): string => `${name} (${capacity} standing)`
export const nameAndCapacity = /^(.+) \(([1-9]\d{0,5}|1000000) standing\)$/s
