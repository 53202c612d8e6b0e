import { rounded } from '../../coordinate'
import { type HallPlan, type PlanSeat, seatsIn } from '../../plan'
import type { Point } from '../../seating-blocks'
import type { Fixture } from '../../venue'
import { boxOf, middleOf } from '../geometry'
import { guidOf } from '../guids'
import { kindNamedBy } from '../words'
import { categoryWithKind, fixtureColours, ourZone, pixelsPerSeat, standingText, tableLabel } from './format'

const margin = 2 * pixelsPerSeat
const inPixels = (x: number, y: number): Point => ({
  x: rounded(x * pixelsPerSeat),
  y: rounded(y * pixelsPerSeat),
})
const zero = inPixels(0, 0)

/**
 * Writes a plan in the newest pretix format, which rejects unknown fields. A wheelchair space that replaces other seats
 * is omitted, because pretix would sell both the space and the seats.
 */
export function pretixJsonOf(plan: HallPlan, name: string): string {
  const categories = new Map(plan.zones.map(zone => [zone.name, zone.colour]))
  const zoneOf = new Map(plan.zones.map(zone => [zone.zoneId, zone]))
  const leftOut = new Set([...seatsIn(plan)].flatMap(({ seat }) => (seat.insteadOf ? seat.seatId : [])))
  const seatOf = (seat: PlanSeat) => {
    const { name: zone = '', colour } = zoneOf.get(seat.zone ?? '') ?? {}
    const kind = leftOut.has(seat.companionOf ?? '') ? 'seat' : seat.kind
    const category = kind === (kindNamedBy(zone) ?? 'seat') ? zone : categoryWithKind(zone, kind)
    categories.set(category, colour)
    return {
      seat_guid: guidOf(seat.seatId),
      seat_number: seat.label,
      position: inPixels(seat.x, seat.y),
      category,
    }
  }
  const areas = [
    ...plan.fixtures.map(({ points, label, kind }) => areaOf(points, label, fixtureColours[kind])),
    ...plan.standing.map(one =>
      areaOf(one.points, standingText(one.name, one.capacity), fixtureColours.other),
    ),
  ]
  const seats = [...seatsIn(plan)].map(({ seat }) => inPixels(seat.x, seat.y))
  const { left, top, right, bottom } = boxOf([...seats, ...areas.flatMap(area => area.polygon.points)])
  const position = { x: Math.ceil(margin - left), y: Math.ceil(margin - top) }
  const sections = plan.sections.length > 0 ? plan.sections : [{ areaId: '', name, rows: [] }]
  const zones = sections.map((section, n) => ({
    name: section.name,
    zone_id: ourZone + section.areaId,
    position,
    rows: section.rows.map(row => ({
      row_number: row.label,
      ...(row.isTable ? { row_label: tableLabel } : { row_number_position: 'both' }),
      position: zero,
      seats: row.seats.filter(seat => !leftOut.has(seat.seatId)).map(seatOf),
    })),
    areas: n === 0 ? areas : [],
  }))
  const file = {
    name,
    size: { width: Math.ceil(right + position.x + margin), height: Math.ceil(bottom + position.y + margin) },
    categories: [...categories].map(([category, color]) => ({ name: category, color })),
    zones,
  }
  return `${JSON.stringify(file, undefined, 1)}\n`
}

function areaOf(outline: Fixture['points'], text: string, color: string) {
  const points = outline.map(([x, y]) => inPixels(x, y))
  return {
    shape: 'polygon',
    position: zero,
    color,
    border_color: '#6b7280',
    polygon: { points },
    text: { text, position: middleOf(points) },
  }
}
