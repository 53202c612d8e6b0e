import type { House } from '#shared/contract/events'
import type { Seat, SeatKind, Section, Stage } from '#shared/domain/venue'
import { seatKind } from '#shared/domain/venue'

/** A seated area of the house with its geometry. */
export interface SeatedArea {
  areaId: string
  section: Section
}

/** A row of seats, stored consecutively in the plan's arrays from left to right. */
export interface PlanRow {
  label: string
  /** Index into `Plan.areas`. */
  area: number
  first: number
  count: number
}

/** `indexOfSlot[slot]` is the seat's index in the plan's arrays, or -1. */
export interface PlanArea {
  areaId: string
  name: string
  indexOfSlot: Int32Array
  /** The section's other fields. */
  about: Omit<Section, 'rows'>
}

export interface Box {
  left: number
  top: number
  right: number
  bottom: number
}

/**
 * The position of every seat in a house, in typed arrays by seat index: 50,000 seats are 1.4 MB, and a loop over them
 * takes under a millisecond. Lengths are in the units of the venue's plan.
 */
export interface Plan {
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
  row: Uint16Array
  slot: Uint32Array
  /** Index into `labelNames`: many rows share the same few labels. */
  label: Uint16Array | Uint32Array
  labelNames: string[]
  /** The slot of the wheelchair place that a seat is beside, by seat index: few have one. */
  companions: Map<number, number>
  zones: string[]
  rows: PlanRow[]
  areas: PlanArea[]
  stages: readonly Stage[]
  /** The bounding box of all seat centres and stages. */
  bounds: Box
  /** From one seat's middle to the next one's in its row: how large a seat can be drawn. */
  pitch: number
}

/** At this scale ±π fits into 16 bits, and the rounding error is invisible. */
const turnsPerRadian = 10_000

export const seatKinds: readonly SeatKind[] = seatKind.options

/** Builds the plan of a house from the terminal's feed. Leaves out areas without numbered seats. */
export function planOfHouse({ areas, stages }: Pick<House, 'areas' | 'stages'>): Plan {
  const seated = areas.flatMap(({ area: { areaId }, sectionJson }) =>
    sectionJson === undefined ? [] : [{ areaId, section: JSON.parse(sectionJson) as Section }],
  )
  return planOf(seated, stages)
}

/** Lays out the seats of `areas`. Each row is stored from left to right, however it is numbered. */
export function planOf(areas: readonly SeatedArea[], stages: readonly Stage[]): Plan {
  const count = areas.reduce((sum, { section }) => sum + seatCount(section), 0)
  const plan: Plan = {
    count,
    x: new Float32Array(count),
    y: new Float32Array(count),
    turn: new Int16Array(count),
    zone: new Uint8Array(count),
    kind: new Uint8Array(count),
    row: new Uint16Array(count),
    slot: new Uint32Array(count),
    // There are at most as many labels as seats.
    label: count > 0xffff ? new Uint32Array(count) : new Uint16Array(count),
    labelNames: [],
    companions: new Map(),
    zones: [],
    rows: [],
    areas: [],
    stages,
    bounds: { left: 0, top: 0, right: 0, bottom: 0 },
    pitch: 1,
  }
  const labelAt = new Map<string, number>()
  for (const area of areas) addArea(plan, area, labelAt)
  plan.labelNames = [...labelAt.keys()]
  plan.bounds = boundsOf(plan)
  plan.pitch = pitchOf(plan)
  return plan
}

function seatCount(section: Section): number {
  return section.rows.reduce((sum, row) => sum + row.seats.length, 0)
}

function addArea(plan: Plan, { areaId, section }: SeatedArea, labelAt: Map<string, number>) {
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
  for (const row of rows) addRow(plan, area, row, labelAt)
}

function addRow(plan: Plan, area: PlanArea, row: Section['rows'][number], labelAt: Map<string, number>) {
  const before = plan.rows.at(-1)
  const first = before ? before.first + before.count : 0
  const seats = fromLeft(row.seats)
  for (const [place, seat] of seats.entries()) {
    const index = first + place
    addSeat(plan, area, seat, index)
    plan.turn[index] = Math.round(turnAt(seats, place) * turnsPerRadian)
    const label = labelAt.get(seat.label) ?? labelAt.size
    labelAt.set(seat.label, label)
    plan.label[index] = label
  }
  plan.rows.push({ label: row.label, area: plan.areas.length - 1, first, count: seats.length })
}

/** Sorts a row's seats from left to right; a vertical row, as at the side of a round house, from top to bottom. */
function fromLeft(seats: readonly Seat[]): readonly Seat[] {
  const angle = directionOf(seats)
  const [across, down] = [Math.cos(angle), Math.sin(angle)]
  const along = (seat: Seat) => seat.x * across + seat.y * down
  const isSorted = seats.every((seat, place) => {
    const before = seats[place - 1]
    return !before || along(before) <= along(seat)
  })
  return isSorted ? seats : [...seats].sort((a, b) => along(a) - along(b))
}

/**
 * Which way a row goes, in radians: the axis its seats are spread along most (principal component of two coordinates).
 */
function directionOf(seats: readonly Seat[]): number {
  let [x, y] = [0, 0]
  for (const seat of seats) {
    x += seat.x / seats.length
    y += seat.y / seats.length
  }
  let [xx, yy, xy] = [0, 0, 0]
  for (const seat of seats) {
    xx += (seat.x - x) ** 2
    yy += (seat.y - y) ** 2
    xy += (seat.x - x) * (seat.y - y)
  }
  const axis = Math.atan2(2 * xy, xx - yy) / 2
  // Straight down and straight up are the same axis: choose down.
  return axis < 1e-6 - Math.PI / 2 ? axis + Math.PI : axis
}

function addSeat(plan: Plan, area: PlanArea, seat: Seat, index: number) {
  plan.x[index] = seat.x
  plan.y[index] = seat.y
  plan.zone[index] = zoneIndex(plan, seat.zone)
  plan.kind[index] = seatKinds.indexOf(seat.kind)
  plan.row[index] = plan.rows.length
  plan.slot[index] = seat.slot
  area.indexOfSlot[seat.slot] = index
  if (seat.companionOf !== undefined) plan.companions.set(index, seat.companionOf)
}

function zoneIndex(plan: Plan, zone: string): number {
  const known = plan.zones.indexOf(zone)
  return known >= 0 ? known : plan.zones.push(zone) - 1
}

/** A seat is turned like the line from its left neighbour to its right one: a curved row needs no angles of its own. */
function turnAt(seats: readonly Seat[], place: number): number {
  const left = seats[Math.max(0, place - 1)]
  const right = seats[Math.min(seats.length - 1, place + 1)]
  return left && right && left !== right ? Math.atan2(right.y - left.y, right.x - left.x) : 0
}

function boundsOf({ x, y, stages }: Plan): Box {
  const corners = stages.flatMap(stage => stage.points)
  const [left, right] = ends(
    x,
    Float32Array.from(corners, ([own]) => own),
  )
  const [top, bottom] = ends(
    y,
    Float32Array.from(corners, ([, own]) => own),
  )
  return left <= right ? { left, top, right, bottom } : { left: 0, top: 0, right: 0, bottom: 0 }
}

/** The smallest and the largest of all `values`. Not `Math.min`, which takes ten times as long for so many. */
function ends(...values: Float32Array[]): [least: number, most: number] {
  let [least, most] = [Infinity, -Infinity]
  for (const some of values) {
    for (const value of some) {
      if (value < least) least = value
      if (value > most) most = value
    }
  }
  return [least, most]
}

/** The smallest step between neighbours of a row, so that no two seats overlap. */
function pitchOf({ x, y, rows }: Plan): number {
  let squared = Infinity
  for (const { first, count } of rows) {
    for (let index = first + 1; index < first + count; index++) {
      const across = (x[index] ?? 0) - (x[index - 1] ?? 0)
      const down = (y[index] ?? 0) - (y[index - 1] ?? 0)
      const own = across * across + down * down
      if (own > 0 && own < squared) squared = own
    }
  }
  return squared < Infinity ? Math.sqrt(squared) : 1
}

/** How far a seat is turned with its row, in radians. */
export function angleOf(plan: Plan, index: number): number {
  return (plan.turn[index] ?? 0) / turnsPerRadian
}

/** What is printed as a seat's number. */
export function labelOf(plan: Plan, index: number): string {
  return plan.labelNames[plan.label[index] ?? -1] ?? ''
}

/** The row of a seat. */
export function rowOf(plan: Plan, index: number): PlanRow {
  const row = plan.rows[plan.row[index] ?? -1]
  if (!row) throw new RangeError(`No seat ${index} on this plan`)
  return row
}

/** The area a seat belongs to. */
export function areaOf(plan: Plan, index: number): PlanArea {
  const area = plan.areas[rowOf(plan, index).area]
  if (!area) throw new RangeError(`No seat ${index} on this plan`)
  return area
}

/** The seat at a slot of an area, or undefined when this plan has none there. */
export function seatAt(plan: Plan, place: { areaId: string; slot: number }): number | undefined {
  const area = plan.areas.find(({ areaId }) => areaId === place.areaId)
  const index = area?.indexOfSlot[place.slot] ?? -1
  return index < 0 ? undefined : index
}
