import { folded } from '../../base/folded'
import { rounded } from '../coordinate'
import { Nearby } from '../files/geometry'
import { newIdFor, withIdsOf } from '../ids'
import type { HallObstacle } from '../obstacles'
import { outlineOver } from '../obstacles'
import {
  fixturesAtMost,
  type HallPlan,
  type PlanRow,
  type PlanSection,
  type StandingArea,
  seatsIn,
} from '../plan'
import type { Fixture } from '../venue'
import { lineReader } from './lines'
import { type LineProblem, readHall, type TypedHall, type TypedSection, type UsualNames } from './reading'
import { laidOut, placed } from './rows'
import type { Vocabulary } from './rules'

/** Missing seats within this distance, in seat widths, belong to the same obstacle. A desk may span an aisle. */
const reach: Record<HallObstacle, number> = { pillar: 1.6, desk: 2.5 }

/** Removes the missing seats from rows that have been laid out, and outlines the obstacles that replace them. */
function withoutMissing(rows: readonly PlanRow[], missing: TypedSection['missing']) {
  const obstacles = (['pillar', 'desk'] as const).flatMap(obstacle => {
    const left = new Set(
      rows.flatMap(row => row.seats.filter(({ seatId }) => missing.get(seatId) === obstacle)),
    )
    const nearby = new Nearby(reach[obstacle], [...left])
    return Array.from(left, first => {
      const under = [first]
      for (const seat of under) under.push(...nearby.around(seat).filter(other => left.delete(other)))
      return { obstacle, points: outlineOver(obstacle, under) }
    })
  })
  const kept = rows.map(row => ({ ...row, seats: row.seats.filter(({ seatId }) => !missing.has(seatId)) }))
  return { rows: kept.filter(({ seats }) => seats.length > 0), obstacles }
}

/** The gap between two areas, and between the stage and the first row, in seat widths. */
const gap = 3.5
/** The gap between two side-by-side sections, allowing for both sets of row labels. */
const sideGap = 5

/**
 * Returns a function that adds typed lines to a plan. A typed area replaces an existing area of the same name, keeping
 * its ids and position. New areas go behind everything else, or on the side that they specify. Areas whose folded names
 * are in `spared` are left unchanged.
 */
export function hallTyper(
  vocabularies: readonly Vocabulary[],
  names: UsualNames & Record<'stage' | HallObstacle, string>,
) {
  const readLine = lineReader(vocabularies)
  return (
    text: string,
    before: HallPlan,
    spared?: ReadonlySet<string>,
  ): { plan: HallPlan; problems: LineProblem[] } => {
    const typed = readHall(text.split(/\r\n?|\n/).map(readLine), names)
    const isRedrawn = ({ name }: { name: string }) => !spared?.has(folded(name))
    const areas = { sections: typed.sections.filter(isRedrawn), standing: typed.standing.filter(isRedrawn) }
    const plan = withIdsOf(before, drawnInto(before, { ...typed, ...areas }, names))
    const used = new Set([...seatsIn(plan)].map(({ seat }) => seat.zone))
    const zones = [...before.zones, ...plan.zones.filter(({ zoneId }) => used.has(zoneId))]
    const needsStage =
      typed.hasStage && before.sections.length + before.standing.length + before.fixtures.length === 0
    return {
      plan: {
        ...plan,
        zones: zones.filter((zone, n) => zones.findIndex(({ zoneId }) => zoneId === zone.zoneId) === n),
        fixtures: [...(needsStage ? stageBefore(plan, names.stage) : []), ...plan.fixtures].slice(
          0,
          fixturesAtMost,
        ),
      },
      problems: typed.problems,
    }
  }
}

type PointTuple = readonly [x: number, y: number]

const seatPoints = (section: Pick<PlanSection, 'rows'>): PointTuple[] =>
  section.rows.flatMap(row => row.seats.map(({ x, y }): PointTuple => [x, y]))
const corners = ({ points }: StandingArea | Fixture): PointTuple[] => points

function boxOf(points: readonly PointTuple[]) {
  const end = (axis: 0 | 1, pick: typeof Math.min) =>
    points.reduce((so, point) => pick(so, point[axis]), points[0]?.[axis] ?? 0)
  const [left, right] = [end(0, Math.min), end(0, Math.max)]
  return { middle: (left + right) / 2, width: right - left, top: end(1, Math.min), bottom: end(1, Math.max) }
}

function drawnInto(before: HallPlan, typed: TypedHall, names: Record<HallObstacle, string>): HallPlan {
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

  /** Adds an area, or replaces the one with the same name. `draw` receives the centre of the area's front edge. */
  function put<Area extends { name: string }>(
    areas: Area[],
    pointsOf: (area: Area) => PointTuple[],
    name: string,
    draw: (x: number, y: number, namesake?: Area) => Area,
    spot?: PointTuple,
  ) {
    const at = areas.findIndex(area => folded(area.name) === folded(name))
    const namesake = areas[at]
    if (namesake) {
      const box = boxOf(pointsOf(namesake))
      areas[at] = draw(box.middle, box.top, namesake)
    } else if (spot) areas.push(draw(...spot))
    else {
      const points = everything()
      areas.push(draw(middle, points.length > 0 ? boxOf(points).bottom + gap : 0))
    }
  }

  /** The first empty spot beside the first section, searching back from its front row. */
  function beside(side: 'left' | 'right', width: number, depth: number): PointTuple {
    const { middle, top, ...main } = boxOf(plan.sections.slice(0, 1).flatMap(seatPoints))
    const x = middle + (side === 'left' ? -1 : 1) * (main.width / 2 + sideGap + width / 2)
    const inTheWay = everything().filter(point => Math.abs(point[0] - x) < width / 2 + 1)
    const depths = inTheWay.map(point => point[1]).sort((a, b) => a - b)
    return [
      x,
      depths.reduce((y, taken) => (taken > y - gap && taken < y + depth + gap ? taken + gap : y), top),
    ]
  }

  const drawn = typed.sections.filter(({ rows }) => rows.length > 0)
  for (const section of [...drawn.filter(({ side }) => !side), ...drawn.filter(({ side }) => side)]) {
    const { areaId, name, level, door, side, missing } = section
    const laid = laidOut(section.rows)
    const draw = (x: number, y: number, namesake?: PlanSection): PlanSection => {
      const { rows, obstacles } = withoutMissing(
        laid.map(row => ({ ...row, seats: row.seats.map(seat => placed(seat, seat.x + x, seat.y + y)) })),
        missing,
      )
      // Fixture ids include the section's id, so that retyping a section also replaces its pillars.
      const prefix = `${(namesake?.areaId ?? areaId).slice(-100)}.typed.`
      plan.fixtures = [
        ...plan.fixtures.filter(({ fixtureId }) => !fixtureId.startsWith(prefix)),
        ...obstacles.map(
          ({ obstacle, points }, n): Fixture => ({
            fixtureId: prefix + n,
            kind: 'other',
            label: names[obstacle],
            points,
          }),
        ),
      ]
      return { areaId, name, ...(level && { level }), ...(door && { door }), rows }
    }
    const { width, bottom } = boxOf(seatPoints({ rows: laid }))
    put(plan.sections, seatPoints, name, draw, side && beside(side, width, bottom))
  }
  for (const { door, level, ...area } of typed.standing) {
    // Two standing people take up the space of one seat.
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
  const around: PointTuple[] = [
    [-width / 2, 0],
    [width / 2, 0],
    [width / 2, depth],
    [-width / 2, depth],
  ]
  return around.map(([x, y]) => [rounded(middle + x), rounded(top + y)])
}
