import { boxAround, middleOf, middleOfShape } from '#shared/halls/edits/geometry'
import { noRow } from '#shared/halls/place-label'
import { distance } from '#shared/halls/seating-blocks'
import { angleOf, type SeatPlan, type SeatPlanRow } from '../seat-plan/plan'
import type { GridIndex } from './grid-index'
import { type MapWords, type PlanLabel, roomyPitch, sectionNames } from './section-names'

/** The distance from a row's last seat to its letter, in pitches. */
const rowGap = 1.2
/** The minimum row spacing at which row letters do not overlap, in CSS pixels. */
const letterRoom = 9
/**
 * The maximum row spacing that is taken into account, in pitches. Rows that are further apart do not get their letters at
 * a lower zoom level.
 */
const widestRowStep = 1.3

/**
 * The letters at both ends of every row, and section names where there is room for them.
 * @param homePitch the pitch in CSS pixels when the whole plan is shown
 */
export function labelsOf(
  plan: SeatPlan,
  grid: GridIndex,
  words: MapWords,
  homePitch = roomyPitch,
): PlanLabel[] {
  const rows = rowLabels(plan, grid)
  return [...rows, ...sectionNames(plan, grid, rows, homePitch, words)]
}

function rowLabels(plan: SeatPlan, grid: GridIndex): PlanLabel[] {
  const labels: PlanLabel[] = []
  const byText = new Map<string, PlanLabel[]>()
  const reach = plan.pitch * rowGap
  const fromPitch = letterRoom / rowStepOf(plan)
  const isNear = (one: PlanLabel, x: number, y: number) =>
    (one.x - x) ** 2 + (one.y - y) ** 2 < (2 * reach) ** 2
  for (const [of, row] of plan.rows.entries()) {
    if (row.label === noRow) continue
    const same = byText.get(row.label) ?? []
    byText.set(row.label, same)
    const spots = row.isTable
      ? onTable(plan, row)
      : [besideRow(plan, row, 'left'), besideRow(plan, row, 'right')]
    for (const { x, y } of spots) {
      // Two sections share a single row letter in the aisle between them.
      if (same.some(label => isNear(label, x, y)) || grid.nearest(x, y, plan.pitch * 0.7) !== undefined)
        continue
      const label: PlanLabel = { kind: 'row', text: row.label, x, y, of, fromPitch }
      same.push(label)
      labels.push(label)
    }
  }
  return labels
}

/** The smallest step from the start of a row to the start of the next, in pitches. */
function rowStepOf({ x, y, rows, pitch }: SeatPlan): number {
  const startOf = ({ first }: SeatPlanRow) => ({ x: x[first] ?? 0, y: y[first] ?? 0 })
  const steps = rows.slice(1).map((row, n) => distance(startOf(rows[n] ?? row), startOf(row)) / pitch)
  return Math.max(
    1,
    steps.reduce((least, step) => Math.min(least, step), widestRowStep),
  )
}

/** A table's centre, unless the table drawn there has its own label. */
function onTable(plan: SeatPlan, { first, count }: SeatPlanRow): { x: number; y: number }[] {
  const seats = Array.from({ length: count }, (_, n) => ({
    x: plan.x[first + n] ?? 0,
    y: plan.y[first + n] ?? 0,
  }))
  const middle = middleOf(boxAround(seats))
  return plan.fixtures.some(fixture => fixture.label && distance(middleOfShape(fixture), middle) < 1)
    ? []
    : [middle]
}

function besideRow(plan: SeatPlan, row: SeatPlanRow, end: 'left' | 'right'): { x: number; y: number } {
  const index = end === 'left' ? row.first : row.first + row.count - 1
  const step = plan.pitch * rowGap * (end === 'left' ? -1 : 1)
  const angle = angleOf(plan, index)
  const { x, y } = plan.badges.get(index) ?? { x: plan.x[index] ?? 0, y: plan.y[index] ?? 0 }
  return { x: x + Math.cos(angle) * step, y: y + Math.sin(angle) * step }
}
