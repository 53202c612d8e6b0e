import type { PlanSeat } from '../../plan'
import type { Fixture } from '../../venue'

/* pretix's format has no fields for some things that a plan has. The writer puts them into names and colours. */

/** Begins the `zone_id` of each section that we write; its `areaId` follows. */
export const ourZone = 'ticketcd.'

/** pretix's editor sets seats 25 pixels apart. */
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
