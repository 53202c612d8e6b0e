import { applyToPoints, compose, rotateDEG, translate } from 'transformation-matrix'
import { id } from '../../../base/ids'
import { seatKind } from '../../seat-kind'
import type { Point } from '../../seating-blocks'
import { fixture } from '../../venue'
import { checkSeatCount, type DraftSeat, emptyDraft, type PlanDraft } from '../draft'
import { ellipse, isInside, rectangle } from '../geometry'
import type { Reading } from '../reading'
import { colourIn, isStageWord } from '../words'
import { fixtureColours, nameAndCapacity, ourZone, pixelsPerSeat, zoneAndKind } from './format'
import type { PretixArea, PretixPlan, PretixRow, PretixZone } from './schema'

const zero = { x: 0, y: 0 }
const sum = (a: Point = zero, b: Point = zero): Point => ({ x: a.x + b.x, y: a.y + b.y })

/** A seat with its own position. `offset` is the combined position of its row and zone. */
interface PretixSeat {
  seat: DraftSeat
  offset: Point
  isTaken: boolean
}

/** Reads a pretix seating plan. Its zones map to our sections, and its categories to our zones. */
export function readPretix(file: PretixPlan, reading: Reading): PlanDraft {
  const isOurs = file.zones.every(zone => zone.zone_id?.startsWith(ourZone))
  // Our exports give every zone the same position, only to keep the drawing within its bounds.
  const zones = withNames(
    isOurs ? file.zones.map(zone => ({ ...zone, position: zero })) : file.zones,
    reading,
  )
  const found = zones.flatMap(zone => zone.rows.flatMap(row => seatsOf(row, zone, reading)))
  checkSeatCount(found.length)
  const isNested = areNested(found, file, reading)
  const draft = emptyDraft(isOurs ? 'seats' : 'own')
  draft.seats = found.map(({ seat, offset }) => (isNested ? Object.assign(seat, sum(seat, offset)) : seat))
  const taken = found.flatMap(({ seat, isTaken }) => (isTaken ? seat : []))
  if (reading.ask('taken', taken.map(reading.seatName)) === 'held')
    for (const seat of taken) seat.marks = { ...seat.marks, heldFor: 'house' }
  for (const zone of zones)
    for (const area of zone.areas) addArea(draft, area, isNested ? zone.position : zero)
  if (file.categories.length > 0 || draft.seats.length === 0)
    draft.zones = file.categories.flatMap(({ name = '', color }) => {
      const zone = zoneAndKind.exec(name)?.[1] ?? name
      return zone ? { name: zone, colour: colourIn(color) } : []
    })
  if (!isOurs) return draft
  for (const point of [...draft.seats, ...[...draft.fixtures, ...draft.standing].flatMap(one => one.points)])
    Object.assign(point, { x: point.x / pixelsPerSeat, y: point.y / pixelsPerSeat })
  const areaIds = zones.map(zone => [zone.name, zone.zone_id?.slice(ourZone.length) ?? ''] as const)
  return { ...draft, areaIds: new Map(areaIds.filter(([, areaId]) => id.safeParse(areaId).success)) }
}

/** pretix allows unnamed zones and duplicate names. */
function withNames(zones: readonly PretixZone[], reading: Reading) {
  const used = new Map<string, number>()
  return zones.map(zone => {
    const name = zone.name?.trim() || reading.names.section
    const count = (used.get(name.toLowerCase()) ?? 0) + 1
    if (zone.rows.length > 0) used.set(name.toLowerCase(), count)
    return { ...zone, name: count > 1 ? `${name} ${count}` : name }
  })
}

function seatsOf(row: PretixRow, zone: PretixZone & { name: string }, reading: Reading): PretixSeat[] {
  const { row_number: label = '', number_of_seats: count = 0, seats_spacing: spacing = pixelsPerSeat } = row
  checkSeatCount(count)
  const listed: PretixRow['seats'] =
    row.seats.length > 0
      ? row.seats
      : Array.from({ length: count }, (_, n) => ({ seat_number: String(n + 1) }))
  const offset = sum(zone.position, row.position)
  const isAtTable = /^(table|tisch)\b/i.test(row.row_label ?? '')
  return listed.flatMap((one, n) => {
    const [, zoneName = one.category || one.price, kind] = zoneAndKind.exec(one.category ?? '') ?? []
    const seat: DraftSeat = {
      section: zone.name,
      row: label.trim(),
      label: one.seat_number?.trim() ?? '',
      ...(one.position ?? { x: n * spacing, y: 0 }),
      zone: zoneName,
      guid: one.seat_guid,
      isAtTable,
      ...(kind && { marks: { kind: seatKind.exclude(['other']).parse(kind) } }),
    }
    if (seat.row && seat.label) return { seat, offset, isTaken: one.taken === true }
    reading.reject(seat.row ? 'no-seat' : 'no-row', seat.guid ?? reading.seatName(seat))
    return []
  })
}

/**
 * Seat positions should be relative to the row, but some programs write absolute positions. In such files, no two seats
 * share a position.
 */
function areNested(found: readonly PretixSeat[], { size }: PretixPlan, reading: Reading): boolean {
  const spots = (points: readonly Point[]) => new Set(points.map(({ x, y }) => `${x} ${y}`)).size
  const seats = found.map(({ seat }) => seat)
  if (spots(found.map(({ offset }) => offset)) < 2 || spots(seats) < 0.95 * seats.length) return true
  const box = { left: 0, top: 0, right: size?.width ?? Infinity, bottom: size?.height ?? Infinity }
  const overflows = found.some(({ seat, offset }) => !isInside(sum(seat, offset), box))
  const repeatsOffset = found.some(({ seat, offset }) => seat.y !== 0 && seat.y === offset.y)
  const looksAbsolute = seats.every(seat => isInside(seat, box)) && (overflows || repeatsOffset)
  const sections = [...new Set(seats.map(seat => seat.section))]
  return reading.ask('positions', sections, looksAbsolute ? 'absolute' : 'nested') === 'nested'
}

function addArea(draft: PlanDraft, area: PretixArea, origin: Point | undefined): void {
  const { x, y } = sum(origin, area.position)
  const points = applyToPoints(compose(translate(x, y), rotateDEG(area.rotation ?? 0)), outlineOf(area))
  const { text = '', color } = area
  const [, name, capacity] = nameAndCapacity.exec(text) ?? []
  const byColour = fixture.shape.kind.options.find(kind => fixtureColours[kind] === color)
  const kind = byColour ?? (isStageWord(text) ? 'stage' : 'other')
  if (name) draft.standing.push({ name, capacity: Number(capacity), points })
  else if (text || points.length > 1 || byColour) draft.fixtures.push({ kind, label: text, points })
}

/** The pretix editor keeps the dimensions of an area's previous shapes, so `shape` determines which to use. */
function outlineOf({ shape = 'rectangle', ...area }: PretixArea): Point[] {
  const { width, height } = area.rectangle ?? area
  if (shape === 'polygon' && area.polygon?.points.length) return area.polygon.points
  if (shape === 'ellipse' && area.ellipse) return ellipse(0, 0, area.ellipse.radius.x, area.ellipse.radius.y)
  if (shape === 'circle' && area.circle) return ellipse(0, 0, area.circle.radius)
  return shape === 'rectangle' && width && height ? rectangle(0, 0, width, height) : [zero]
}
