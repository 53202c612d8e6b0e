import { folded } from '../../base/folded'
import { rounded } from '../coordinate'
import { newIdFor, withIdsOf } from '../ids'
import { type HallPlan, type PlanSection, type StandingArea, seatsIn } from '../plan'
import type { Fixture } from '../venue'
import { lineReader, type Vocabulary } from './lines'
import { type LineProblem, readHall, type TypedHall, type UsualNames } from './reading'
import { laidOut, placed } from './rows'

export type { LineProblem } from './reading'

/** The room between two areas, and between the stage and the first row, in seat widths. */
const gap = 3.5

/**
 * Returns a function that draws typed lines into a plan. A typed area replaces the plan's area of the same name and
 * keeps its ids and its place; other typed areas go behind everything that is there.
 */
export function hallTyper(vocabularies: readonly Vocabulary[], names: UsualNames & { stage: string }) {
  const readLine = lineReader(vocabularies)
  return (text: string, before: HallPlan): { plan: HallPlan; problems: LineProblem[] } => {
    const typed = readHall(text.split(/\r\n?|\n/).map(readLine), names)
    const plan = withIdsOf(before, drawnInto(before, typed))
    const used = new Set([...seatsIn(plan)].map(({ seat }) => seat.zone))
    const zones = [...before.zones, ...plan.zones.filter(({ zoneId }) => used.has(zoneId))]
    const needsStage =
      typed.hasStage && before.sections.length + before.standing.length + before.fixtures.length === 0
    return {
      plan: {
        ...plan,
        zones: zones.filter((zone, n) => zones.findIndex(({ zoneId }) => zoneId === zone.zoneId) === n),
        fixtures: [...plan.fixtures, ...(needsStage ? stageBefore(plan, names.stage) : [])],
      },
      problems: typed.problems,
    }
  }
}

type Point = readonly [x: number, y: number]

const seatPoints = (section: PlanSection): Point[] =>
  section.rows.flatMap(row => row.seats.map(({ x, y }): Point => [x, y]))
const corners = ({ points }: StandingArea | Fixture): Point[] => points

function boxOf(points: readonly Point[]) {
  const end = (axis: 0 | 1, pick: typeof Math.min) =>
    points.reduce((so, point) => pick(so, point[axis]), points[0]?.[axis] ?? 0)
  const [left, right] = [end(0, Math.min), end(0, Math.max)]
  return { middle: (left + right) / 2, width: right - left, top: end(1, Math.min), bottom: end(1, Math.max) }
}

function drawnInto(before: HallPlan, typed: TypedHall): HallPlan {
  const plan = {
    ...before,
    zones: typed.zones,
    sections: [...before.sections],
    standing: [...before.standing],
  }
  const everything = () => [
    ...plan.sections.flatMap(seatPoints),
    ...[...plan.standing, ...plan.fixtures].flatMap(corners),
  ]
  const { middle } = boxOf(everything())

  /** Adds an area, or replaces its namesake. `draw` gets the middle of the area's front edge. */
  function put<Area extends { name: string }>(
    areas: Area[],
    pointsOf: (area: Area) => Point[],
    name: string,
    draw: (x: number, y: number) => Area,
  ) {
    const at = areas.findIndex(area => folded(area.name) === folded(name))
    const namesake = areas[at]
    if (namesake) {
      const box = boxOf(pointsOf(namesake))
      areas[at] = draw(box.middle, box.top)
    } else {
      const points = everything()
      areas.push(draw(middle, points.length > 0 ? boxOf(points).bottom + gap : 0))
    }
  }

  for (const { zoneName: _, rows, ...section } of typed.sections.filter(({ rows }) => rows.length > 0))
    put(plan.sections, seatPoints, section.name, (x, y) => ({
      ...section,
      rows: laidOut(rows).map(row => ({
        ...row,
        seats: row.seats.map(seat => placed(seat, seat.x + x, seat.y + y)),
      })),
    }))
  for (const { door, level, ...area } of typed.standing) {
    // Two people stand where one would sit.
    const depth = Math.min(200, Math.max(3, Math.sqrt(area.capacity / 4)))
    put<StandingArea>(plan.standing, corners, area.name, (x, y) => ({
      areaId: newIdFor(area.name),
      ...area,
      ...(door && { door }),
      ...(level && { level }),
      points: rectangle(x, y, depth * 2, depth),
    }))
  }
  return plan
}

function stageBefore({ sections, standing }: HallPlan, label: string): Fixture[] {
  const [front] = [...sections.slice(0, 1).map(seatPoints), ...standing.map(corners)]
  if (!front) return []
  const { middle, width, top } = boxOf(front)
  const [across, depth] = [Math.max(6, width * 0.8), Math.max(3, width * 0.15)]
  return [
    { fixtureId: 'stage', kind: 'stage', label, points: rectangle(middle, top - gap - depth, across, depth) },
  ]
}

function rectangle(middle: number, top: number, width: number, depth: number): [number, number][] {
  const around: Point[] = [
    [-width / 2, 0],
    [width / 2, 0],
    [width / 2, depth],
    [-width / 2, depth],
  ]
  return around.map(([x, y]) => [rounded(middle + x), rounded(top + y)])
}
