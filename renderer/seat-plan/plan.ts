import type { Inventory } from '#shared/events/contract'
import type { BoundingBox, Point } from '#shared/halls/edits/geometry'
import type { StandingArea } from '#shared/halls/plan'
import { seatKinds } from '#shared/halls/seat-kind'
import type { Fixture, Seat, Section, Stage } from '#shared/halls/venue'
import { boundsOf, pitchOf } from './extent'
import { badgeOf, createMarkList, noMarks, type SeatMarks } from './marks'
import { inRowOrder, isPlanned, turnAt } from './row-order'

export type { BoundingBox, SeatMarks }

/** A seated area of the venue with its geometry. */
export interface SeatPlanArea {
  areaId: string
  section: Section
}

/** A row of seats, stored consecutively in the plan's arrays from left to right. */
export interface SeatPlanRow {
  label: string
  /** Index into `Plan.areas`. */
  area: number
  first: number
  count: number
  /** Whether the seats are arranged around a table. */
  isTable?: boolean
}

/** `indexOfSlot[slot]` is the seat's index in the plan's arrays, or -1. */
export interface PlanArea {
  areaId: string
  name: string
  indexOfSlot: Int32Array
  /** The section's other fields. */
  about: Omit<Section, 'rows'>
}

/**
 * The position of every seat in a venue, stored in typed arrays by seat index. 50,000 seats take up 1.4 MB, and looping
 * over them takes under a millisecond. Lengths are in the units of the venue's plan.
 */
export interface SeatPlan {
  count: number
  x: Float32Array
  y: Float32Array
  /** The seat's rotation with its row, in ten-thousandths of a radian; see `angleOf`. */
  turn: Int16Array
  /** Index into `zones`. */
  zone: Uint8Array
  /** Index into `seatKinds`. */
  kind: Uint8Array
  /** Index into `rows`. */
  row: Indexes
  slot: Uint32Array
  /** Index into `labelNames`: many rows share the same few labels. */
  label: Indexes
  labelNames: string[]
  /** Maps a companion seat's index to the slot of its wheelchair space. Few seats have an entry. */
  companions: Map<number, number>
  /** Index into `marks`, because most seats have no marks or the same marks as their neighbours. Read it with `marksOf`. */
  mark: Indexes
  marks: readonly SeatMarks[]
  /**
   * The true position of each wheelchair space that overlaps the seats that it replaces. Such a space is drawn smaller,
   * and its `x` and `y` are in front of those seats, so that both the space and the seats can be seen and clicked.
   */
  badges: Map<number, Point>
  zones: string[]
  rows: SeatPlanRow[]
  areas: PlanArea[]
  stages: readonly Stage[]
  /** Shapes to draw in addition to seats and `stages`. */
  fixtures: readonly Fixture[]
  standing: readonly StandingArea[]
  /** The bounding box of all seat centres and shapes. */
  bounds: BoundingBox
  /** The distance between the centres of adjacent seats in a row, which limits how large a seat can be drawn. */
  pitch: number
}

type Indexes = Uint16Array | Uint32Array

/** At this scale ±π fits into 16 bits, and the rounding error is invisible. */
const turnsPerRadian = 10_000

export { seatKinds }

/** Builds the plan from the inventory in the terminal's feed. The plan's `areas` are those with numbered seats. */
export function planOfInventory(
  inventory: Pick<Inventory, 'areas' | 'stages' | 'fixtures' | 'standing'>,
): SeatPlan {
  const seated = inventory.areas.flatMap(({ area: { areaId }, sectionJson }) =>
    sectionJson === undefined ? [] : [{ areaId, section: JSON.parse(sectionJson) as Section }],
  )
  return planOf(seated, inventory.stages, inventory)
}

/** Lays out the seats of `areas`. Each row is stored from left to right, regardless of how it is numbered. */
export function planOf(
  areas: readonly SeatPlanArea[],
  stages: readonly Stage[],
  { fixtures = [], standing = [] }: Pick<Inventory, 'fixtures' | 'standing'> = {},
): SeatPlan {
  const count = areas.reduce((sum, { section }) => sum + seatCount(section), 0)
  // There cannot be more rows, labels or marks than there are seats.
  const indexes = () => (count < 0xffff ? new Uint16Array(count) : new Uint32Array(count))
  const lists: SeatPlanLists = { labels: new Map(), marks: createMarkList(), rows: [] }
  const plan: SeatPlan = {
    count,
    x: new Float32Array(count),
    y: new Float32Array(count),
    turn: new Int16Array(count),
    zone: new Uint8Array(count),
    kind: new Uint8Array(count),
    row: indexes(),
    slot: new Uint32Array(count),
    label: indexes(),
    labelNames: [],
    companions: new Map(),
    mark: indexes(),
    marks: lists.marks.all,
    badges: new Map(),
    zones: [],
    rows: [],
    areas: [],
    stages,
    fixtures: fixtures.filter(({ fixtureId }) => !stages.some(stage => stage.stageId === fixtureId)),
    standing,
    bounds: { left: 0, top: 0, right: 0, bottom: 0 },
    pitch: 1,
  }
  for (const area of areas) addArea(plan, area, lists)
  const isFromHall = areas.some(({ section }) => isPlanned(section))
  plan.labelNames = [...lists.labels.keys()]
  plan.bounds = boundsOf(plan, [...stages, ...fixtures, ...standing], isFromHall)
  plan.pitch = pitchOf(lists.rows, isFromHall)
  return plan
}

/** The lists that are built while a plan is being laid out. */
interface SeatPlanLists {
  labels: Map<string, number>
  marks: ReturnType<typeof createMarkList>
  rows: (readonly Seat[])[]
}

function seatCount(section: Section): number {
  return section.rows.reduce((sum, row) => sum + row.seats.length, 0)
}

function addArea(plan: SeatPlan, { areaId, section }: SeatPlanArea, lists: SeatPlanLists) {
  const slots = section.rows.reduce(
    (most, row) => row.seats.reduce((max, seat) => Math.max(max, seat.slot), most),
    -1,
  )
  const { rows, ...about } = section
  const area: PlanArea = {
    areaId,
    name: section.name,
    about,
    indexOfSlot: new Int32Array(slots + 1).fill(-1),
  }
  plan.areas.push(area)
  for (const row of rows) addRow(plan, area, { ...row, seats: inRowOrder(section, row) }, lists)
}

function addRow(
  plan: SeatPlan,
  area: PlanArea,
  { label, isTable, seats }: { label: string; isTable?: boolean | undefined; seats: readonly Seat[] },
  { labels, marks, rows }: SeatPlanLists,
) {
  const before = plan.rows.at(-1)
  const first = before ? before.first + before.count : 0
  for (const [place, seat] of seats.entries()) {
    const index = first + place
    const turn = turnAt(seats, place, isTable)
    addSeat(plan, area, seat, index, badgeOf(seat, seats, turn))
    plan.turn[index] = Math.round(turn * turnsPerRadian)
    plan.mark[index] = marks.indexOf(seat)
    if (!labels.has(seat.label)) labels.set(seat.label, labels.size)
    plan.label[index] = labels.get(seat.label) ?? 0
  }
  rows.push(seats)
  plan.rows.push({
    label,
    area: plan.areas.length - 1,
    first,
    count: seats.length,
    ...(isTable && { isTable }),
  })
}

function addSeat(plan: SeatPlan, area: PlanArea, seat: Seat, index: number, badge: Point | undefined) {
  plan.x[index] = (badge ?? seat).x
  plan.y[index] = (badge ?? seat).y
  plan.zone[index] = zoneIndex(plan, seat.zone)
  plan.kind[index] = seatKinds.indexOf(seat.kind)
  plan.row[index] = plan.rows.length
  plan.slot[index] = seat.slot
  area.indexOfSlot[seat.slot] = index
  if (seat.companionOf !== undefined) plan.companions.set(index, seat.companionOf)
  if (badge) plan.badges.set(index, { x: seat.x, y: seat.y })
}

function zoneIndex(plan: SeatPlan, zone: string): number {
  const known = plan.zones.indexOf(zone)
  return known >= 0 ? known : plan.zones.push(zone) - 1
}

/** A seat's rotation, in radians. */
export function angleOf(plan: SeatPlan, index: number): number {
  return (plan.turn[index] ?? 0) / turnsPerRadian
}

/** The seat number as it is printed. */
export function labelOf(plan: SeatPlan, index: number): string {
  return plan.labelNames[plan.label[index] ?? -1] ?? ''
}

/** The attributes that a manager has set on a seat. `insteadOf` lists slots in the seat's area. */
export function marksOf(plan: SeatPlan, index: number): SeatMarks {
  return plan.marks[plan.mark[index] ?? 0] ?? noMarks
}

/** The properties that decide where a seat is counted. */
export const countedSeat = (plan: SeatPlan, index: number) => ({
  slot: plan.slot[index] ?? -1,
  zone: plan.zones[plan.zone[index] ?? -1] ?? '',
  kind: seatKinds[plan.kind[index] ?? 0] ?? 'seat',
  insteadOf: marksOf(plan, index).insteadOf,
})

export function rowOf(plan: SeatPlan, index: number): SeatPlanRow {
  const row = plan.rows[plan.row[index] ?? -1]
  if (!row) throw new RangeError(`No seat ${index} on this plan`)
  return row
}

export function areaOf(plan: SeatPlan, index: number): PlanArea {
  const area = plan.areas[rowOf(plan, index).area]
  if (!area) throw new RangeError(`No seat ${index} on this plan`)
  return area
}

/** The seat at a slot of an area, or undefined when this plan has none there. */
export function seatAt(plan: SeatPlan, place: { areaId: string; slot: number }): number | undefined {
  const area = plan.areas.find(({ areaId }) => areaId === place.areaId)
  const index = area?.indexOfSlot[place.slot] ?? -1
  return index < 0 ? undefined : index
}
