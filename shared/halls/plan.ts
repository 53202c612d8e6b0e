import { z } from 'zod'
import { id } from '../base/ids'
import { holdKind } from '../selling/block'
import { coordinate } from './coordinate'
import { seatKind } from './seat-kind'
import { fixture, outline, seatMarks, zone } from './venue'

/** The maximum number of seats in a plan. */
export const seatsAtMost = 60_000
/** The maximum number of seats in a section. A published section is a single etcd value, limited to 1.5 MiB. */
export const sectionSeatsAtMost = 5_000
/** The maximum number of sections and standing areas in a plan. A performance's areas are written in one transaction. */
export const areasAtMost = 400
/** The maximum number of price zones in a plan. */
export const zonesAtMost = 200
/** The maximum number of fixtures in a plan. */
export const fixturesAtMost = 2_000
/** The maximum length of a plan's background picture, in characters. */
export const pictureLength = 2_000_000
/** The maximum length of a row or seat label. */
export const labelLength = 12

const label = z.string().min(1).max(labelLength)
const name = z.string().min(1).max(80)

/**
 * A seat as drawn by a manager. `seatId` never changes and is never reused, even if the seat's label, row or position
 * changes. `x` and `y` are in seat widths; neighbours are about 1 apart.
 */
const planSeat = z.looseObject({
  seatId: id,
  label,
  x: coordinate,
  y: coordinate,
  /** The `zoneId` of the seat's price zone. A plan can be published only when every seat has a zone. */
  zone: id.optional(),
  kind: seatKind.exclude(['other']),
  /** For a companion seat: the `seatId` of its wheelchair space, in the same section. */
  companionOf: id.optional(),
  /** For a wheelchair space: the ordinary seats in its section that it replaces. */
  insteadOf: z.array(id).min(1).max(4).optional(),
  ...seatMarks,
  /** The purpose for which the seat is held back in every new performance. */
  heldFor: holdKind.optional(),
  /** The seat can be removed, for example for an orchestra pit. */
  isRemovable: z.boolean().optional(),
})
export type PlanSeat = z.infer<typeof planSeat>

/** Seats are listed in their physical order. The seats around a table also form a row. */
const planRow = z.looseObject({ label, isTable: z.boolean().optional(), seats: z.array(planSeat) })
export type PlanRow = z.infer<typeof planRow>

/** The floor that an area is on, and the door that leads to it. Individual seats can override the door. */
const whereabouts = { level: z.string().max(40).optional(), door: seatMarks.door }

/** `areaId` is stable across all versions and layouts, and becomes the id of each performance's area. */
const planSection = z.looseObject({ areaId: id, name, ...whereabouts, rows: z.array(planRow) })
export type PlanSection = z.infer<typeof planSection>

export const standingArea = z.looseObject({
  areaId: id,
  name,
  ...whereabouts,
  capacity: z.number().int().min(1).max(1_000_000),
  points: outline,
})
export type StandingArea = z.infer<typeof standingArea>

/** A background picture for tracing, shown only in the editor. `x` and `y` are its top left corner. */
const picture = z.looseObject({
  dataUrl: z
    .string()
    .max(pictureLength)
    .regex(/^data:image\/(png|jpeg|webp);base64,/),
  x: coordinate,
  y: coordinate,
  width: z.number().positive().max(20_000),
})

/** Everything that is drawn for one version of a hall's layout. Treat it as immutable: an edit returns a new plan. */
export const hallPlan = z.looseObject({
  zones: z.array(zone).max(zonesAtMost),
  sections: z.array(planSection),
  standing: z.array(standingArea),
  fixtures: z.array(fixture).max(fixturesAtMost),
  picture: picture.optional(),
})
export type HallPlan = z.infer<typeof hallPlan>

export const emptyPlan: HallPlan = { zones: [], sections: [], standing: [], fixtures: [] }

/** A seat with its row and section. */
export interface FoundSeat {
  section: PlanSection
  row: PlanRow
  seat: PlanSeat
}

export function* seatsIn({ sections }: Pick<HallPlan, 'sections'>): Generator<FoundSeat> {
  for (const section of sections)
    for (const row of section.rows) for (const seat of row.seats) yield { section, row, seat }
}

export const seatCountOf = ({ rows }: { rows: readonly { seats: readonly unknown[] }[] }): number =>
  rows.reduce((sum, row) => sum + row.seats.length, 0)

/** The plan's capacity. A wheelchair space that replaces seats does not add to it. */
export function placesOf(plan: HallPlan): number {
  let places = plan.standing.reduce((sum, area) => sum + area.capacity, 0)
  for (const { seat } of seatsIn(plan)) if (!seat.insteadOf) places++
  return places
}
