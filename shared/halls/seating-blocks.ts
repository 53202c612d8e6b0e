import { type Facing, sideFaced, sidesOf } from './facing'
import { distance, inOrder, stepsOf } from './row-order'
import { isForAnybody } from './seat-kind'
import type { Seat, Section, Stage } from './venue'

export { distance, type Point } from './row-order'

/** Adjacent seats in one row, in order and with no aisle between them, or the seats at one table. */
export interface SeatingBlock {
  row: string
  isTable: boolean
  seats: readonly Seat[]
  /** Each seat's distance from the best spot in the auditorium, in seat widths, plus penalties for its grade and view. */
  costs: readonly number[]
  /** The smallest of `costs`. */
  lowestCost: number
  /** The row's penalty, added to the cost of each of its seats. */
  rowCost: number
  /** The side of the stage that the seats face. */
  facing: Facing
  /** The usual distance between neighbours, in seat widths. */
  pitch: number
  hasWheelchairs: boolean
  /** The block has no wheelchair spaces or companion seats. */
  isPlain: boolean
}

/** Seats further apart than this, in pitches, have an aisle between them. */
export const aisleFrom = 1.5
/** The widest seat spacing, in seat widths. Even the armchairs in a box are no further apart. */
const widestPitch = 2.5
/** The best row's distance from the stage front, in seat widths. Closer in, people look up; further back, they see less. */
const bestDepth = 8
/** Sideways distance is penalised less than distance towards the back. */
const sidewaysWeight = 0.5
/** A difference of one grade outweighs any difference in position. */
const gradeCost = 200
const usualGrade = 3
/** Seats with a restricted view rank below all others. */
const restrictedViewCost = 10_000

const laidOut = new WeakMap<Section, { stage: Stage | undefined; blocks: readonly SeatingBlock[] }>()

/**
 * A section's blocks, starting with the one that has the best seat. Without `spares`, the result is cached per section.
 * @param stage the stage that the seats face; by default, a point in front of the section's centre
 * @param spares wheelchair spaces to use instead of the seats they replace. Any other spaces that replace seats are
 * omitted
 */
export function blocksOf(
  section: Section,
  stage?: Stage,
  spares: readonly Seat[] = [],
): readonly SeatingBlock[] {
  if (spares.length > 0) return layOut(section, stage, spares)
  const known = laidOut.get(section)
  if (known && known.stage === stage) return known.blocks
  const blocks = layOut(section, stage, [])
  laidOut.set(section, { stage, blocks })
  return blocks
}

function layOut(section: Section, stage: Stage | undefined, spares: readonly Seat[]): SeatingBlock[] {
  const takenOut = new Set(spares.flatMap(spare => spare.insteadOf ?? []))
  const stands = (seat: Seat) => (seat.insteadOf ? spares.includes(seat) : !takenOut.has(seat.slot))
  const rows = section.rows.map(row => ({ ...row, seats: inOrder(row.seats.filter(stands)) }))
  const usualPitch = pitchOf(rows.flatMap(row => stepsOf(row.seats))) ?? 1
  const sides = sidesOf(section, stage)
  return rows
    .flatMap(({ label, isTable = false, seats }) => {
      if (seats.length === 0) return []
      const facing = sideFaced(sides, seats, isTable)
      const depth = seats.reduce((sum, seat) => sum + Math.abs(facing.depth(seat)), 0) / seats.length
      const pitch = pitchOf(stepsOf(seats)) ?? usualPitch
      const ofRow = { row: label, isTable, facing, pitch, rowCost: Math.abs(depth - bestDepth) }
      return (isTable ? [seats] : splitAtAisles(seats, pitch)).map(block => blockOf(ofRow, block))
    })
    .sort((a, b) => a.lowestCost - b.lowestCost)
}

/** The lower quartile of the distances between seats, so that aisles are ignored. Needs at least three distances. */
function pitchOf(steps: readonly number[]): number | undefined {
  if (steps.length < 3) return undefined
  const step = Float64Array.from(steps).sort()[Math.floor(steps.length / 4)] ?? 1
  return Math.min(widestPitch, Math.max(1, step))
}

function blockOf(
  ofRow: Pick<SeatingBlock, 'row' | 'isTable' | 'facing' | 'pitch' | 'rowCost'>,
  seats: Seat[],
): SeatingBlock {
  const costs = seats.map(
    seat =>
      ofRow.rowCost +
      sidewaysWeight * Math.abs(ofRow.facing.aside(seat)) +
      gradeCost * ((seat.grade ?? usualGrade) - usualGrade) +
      (seat.kind === 'restricted-view' ? restrictedViewCost : 0),
  )
  const hasWheelchairs = seats.some(seat => seat.kind === 'wheelchair')
  const isPlain = seats.every(seat => isForAnybody(seat.kind))
  return { ...ofRow, seats, costs, lowestCost: Math.min(...costs), hasWheelchairs, isPlain }
}

function splitAtAisles(seats: readonly Seat[], pitch: number): Seat[][] {
  const blocks: Seat[][] = []
  let before: Seat | undefined
  for (const seat of seats) {
    if (before && areNeighbours(before, seat, pitch)) blocks.at(-1)?.push(seat)
    else blocks.push([seat])
    before = seat
  }
  return blocks
}

/** A wheelchair space is as wide as the seats it replaces, and its companion seat always counts as a neighbour. */
function areNeighbours(a: Seat, b: Seat, pitch: number): boolean {
  const overhang = ({ insteadOf }: Seat) => (insteadOf ? (insteadOf.length - 1) / 2 : 0)
  const reach = pitch * (aisleFrom + overhang(a) + overhang(b))
  return distance(a, b) < reach || a.companionOf === b.slot || b.companionOf === a.slot
}
