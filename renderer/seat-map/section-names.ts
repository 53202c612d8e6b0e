import { folded } from '#shared/base/folded'
import { boxAround, pointsOf } from '#shared/halls/edits/geometry'
import type { BoundingBox, PlanArea, SeatPlan, SeatPlanRow } from '../seat-plan/plan'
import { grown } from './camera'
import type { GridIndex } from './grid-index'

/** The text that is drawn on the plan. */
export interface MapWords {
  /** Translates a name that the venue has entered. */
  named(stored: string): string
  planText: { level(name: string): string; places(capacity: number): string }
}

/**
 * At or above this pitch (in CSS pixels), a name is no taller than a row. Below it, the name stops shrinking and so needs
 * more room.
 */
export const roomyPitch = 11
/** Below this pitch (CSS pixels), no names are drawn between the sections. */
export const leastPitch = 4
/** The width and height of one letter at `roomyPitch`, in pitches. */
const letter = { width: 0.6, height: 1.1 }
/** Candidate gaps between a section's first row and the bottom of its name, in pitches, smallest first. */
const gaps = [0.95, 1.75, 2.55]
/** The distance from a seat's centre to its edge, in pitches. */
const seatHalf = 0.4

/**
 * Positions each section's name so that it covers nothing. A name that does not fit at `homePitch` appears when the user
 * zooms in.
 */
export function sectionNames(
  plan: SeatPlan,
  grid: GridIndex,
  rows: readonly PlanLabel[],
  homePitch: number,
  words: MapWords,
): PlanLabel[] {
  const labels: PlanLabel[] = []
  const shapes = [...plan.stages, ...plan.standing, ...plan.fixtures.filter(({ kind }) => kind === 'door')]
  const taken = shapes.map(shape => boxAround(pointsOf(shape.points)))
  const pitches = new Set([Math.min(roomyPitch, Math.max(leastPitch, homePitch)), roomyPitch])
  const front = frontRows(plan)
  for (const [of, area] of plan.areas.entries()) {
    const row = front[of]
    if (!row) continue
    const inTheWay = taken.concat(lettersBeside(plan, row, rows))
    const spot = [...pitches]
      .flatMap(fromPitch =>
        namesOf(area, words).flatMap(text => spots(plan, row, { kind: 'section', text, of, fromPitch })),
      )
      .find(label => isClear(plan, grid, labelBox(plan, label), inTheWay))
    if (!spot) continue
    labels.push(spot)
    taken.push(labelBox(plan, spot))
  }
  return labels
}

/** The candidate labels: the name with its tier, then the name alone. */
function namesOf({ name, about }: PlanArea, { named, planText }: MapWords): string[] {
  const level = typeof about.level === 'string' ? about.level : ''
  return folded(name).includes(folded(level))
    ? [named(name)]
    : [`${named(name)} · ${planText.level(named(level))}`, named(name)]
}

/** Returns only the row letters that a name near the ends of `row` could overlap. A large venue has thousands of letters. */
function lettersBeside(plan: SeatPlan, row: SeatPlanRow, letters: readonly PlanLabel[]): BoundingBox[] {
  const heights = ends(row).map(index => plan.y[index] ?? 0)
  const reach = 5 * plan.pitch
  const [top, bottom] = [Math.min(...heights) - reach, Math.max(...heights) + reach]
  return letters.filter(({ y }) => y > top && y < bottom).map(letter => labelBox(plan, letter))
}

/** The row of each section that is nearest to the top of the plan, by area index. */
function frontRows(plan: SeatPlan): (SeatPlanRow | undefined)[] {
  const front: { row: SeatPlanRow; height: number }[] = []
  for (const row of plan.rows) {
    const height = Math.min(...ends(row).map(index => plan.y[index] ?? 0))
    if (height < (front[row.area]?.height ?? Infinity)) front[row.area] = { row, height }
  }
  return plan.areas.map((_, area) => front[area]?.row)
}

function ends(row: SeatPlanRow): [first: number, last: number] {
  return [row.first, row.first + row.count - 1]
}

/** Candidate positions for a section's name: above the middle of its front row, or outside either end of that row. */
function spots(plan: SeatPlan, row: SeatPlanRow, name: Omit<PlanLabel, 'x' | 'y'>): PlanLabel[] {
  const [first, last] = ends(row)
  const { right: half, top } = labelBox(plan, { ...name, x: 0, y: 0 })
  const at = (index: number, x: number, y: number): PlanLabel => ({
    ...name,
    x: between(plan.x, index) + x,
    y: between(plan.y, index) + y,
  })
  return gaps.flatMap(gap => {
    const up = top - gap * plan.pitch
    const middle = at(row.isTable ? first : (first + last) / 2, 0, up)
    return [middle, at(first, half, up), at(last, -half, up), at(first, -half, up), at(last, half, up)]
  })
}

/** The value at `index`. If `index` falls between two seats, returns the midpoint of their values. */
function between(values: Float32Array, index: number): number {
  return ((values[Math.floor(index)] ?? 0) + (values[Math.ceil(index)] ?? 0)) / 2
}

/** The largest box that a label can occupy on the plan. */
export function labelBox(plan: SeatPlan, { kind, text, x, y, fromPitch }: PlanLabel): BoundingBox {
  const size = kind === 'row' ? plan.pitch : (plan.pitch * roomyPitch) / fromPitch
  const width = (kind === 'row' ? 0.5 : (text.length * letter.width) / 2) * size
  const height = (letter.height / 2) * size
  return { left: x - width, right: x + width, top: y - height, bottom: y + height }
}

function isClear(plan: SeatPlan, grid: GridIndex, box: BoundingBox, taken: readonly BoundingBox[]): boolean {
  let isFree = true
  grid.within(grown(box, seatHalf * plan.pitch), () => {
    isFree = false
  })
  return (
    isFree &&
    taken.every(
      other =>
        other.right < box.left || other.left > box.right || other.bottom < box.top || other.top > box.bottom,
    )
  )
}

/** A label on the plan, centred on `x` and `y`. */
export interface PlanLabel {
  kind: 'row' | 'section'
  text: string
  x: number
  y: number
  /** Index into `Plan.rows` or `Plan.areas`. */
  of: number
  /** The minimum pitch at which the label is drawn, in CSS pixels. Below that, it would cover its neighbours. */
  fromPitch: number
}
