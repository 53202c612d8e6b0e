import { folded } from '../../../base/folded'
import type { Point } from '../../seating-blocks'
import { type DraftSeat, groupsOf, type PlanDraft } from '../draft'
import { boxOf, move, rectangle } from '../geometry'
import type { Reading } from '../reading'
import { inCountingOrder } from '../words'
import { drawRows } from './draw-rows'

/** A section or a standing area that is still to be placed. */
interface PlanElement {
  name: string
  /** A sample seat that supplies the level and zone. */
  seat?: DraftSeat | undefined
  points: readonly Point[]
  width: number
  height: number
}

/** The space between two areas, allowing for their row labels and names. */
const gap = { x: 5, y: 5 }

const sides = [
  /\b(left|links|linke[rs]?)\b/,
  /\b(centre|center|middle|mitte)\b/,
  /\b(right|rechts|rechte[rs]?)\b/,
]
const sideOf = ({ name }: PlanElement) => sides.findIndex(side => side.test(folded(name)))

/** Lays out a plan for a file without positions: its sections are placed in bands in front of a stage, in file order. */
export function arrange(draft: PlanDraft, reading: Reading): void {
  const sections = drawRows(draft.seats, reading)
  draft.seats = sections.flat()
  const pieces = sections.map(seats => pieceOf(seats[0]?.section ?? '', seats, seats[0]))
  const area = pieces.reduce((sum, { width, height }) => sum + (width + gap.x) * (height + gap.y), 0)
  const bands = tiersOf(pieces).flatMap(tier => bandsOf(tier, Math.sqrt(area * 2.4)))
  let top = 0
  for (const band of bands) {
    let left = -widthOf(band) / 2
    for (const { points, width } of band) {
      const box = boxOf(points)
      move(points, left - box.left, top - box.top)
      left += width + gap.x
    }
    top += Math.max(...band.map(({ height }) => height)) + gap.y
  }
  const [front] = bands
  if (!front) return
  const width = Math.min(60, Math.max(6, 0.8 * widthOf(front)))
  const depth = Math.max(3, width / 5)
  const points = rectangle(-width / 2, -4 - depth, width, depth)
  draft.fixtures.push({ kind: 'stage', label: reading.names.stage, points })
}

/** Places standing areas that have no outline behind everything else. */
export function placeStanding({ seats, standing }: PlanDraft): void {
  const { left, right, bottom } = boxOf(seats)
  const areas = standing.filter(({ points }) => points.length === 0)
  const widths = areas.map(({ capacity }) => Math.min(100, Math.max(8, Math.sqrt(capacity) * 1.2)))
  let x = (left + right - widths.reduce((sum, width) => sum + width + gap.x, -gap.x)) / 2
  for (const [n, area] of areas.entries()) {
    const width = widths[n] ?? 0
    area.points = rectangle(x, bottom + gap.y, width, width / 2)
    x += width + gap.x
  }
}

function pieceOf(name: string, points: readonly Point[], seat: DraftSeat | undefined): PlanElement {
  const { left, top, right, bottom } = boxOf(points)
  return { name, seat, points, width: right - left, height: bottom - top }
}

const widthOf = (band: readonly PlanElement[]) => band.reduce((sum, { width }) => sum + width + gap.x, -gap.x)

/** Groups the sections that belong side by side: those that share a level, a category or a name (`Stalls left`, `Stalls right`). */
function tiersOf(pieces: readonly PlanElement[]): PlanElement[][] {
  const stemOf = ({ name }: PlanElement) =>
    sides.reduce((rest, side) => rest.replace(side, ''), folded(name)).trim()
  const byStem = groupsOf(pieces, stemOf)
  const byZone = inCountingOrder(
    groupsOf(pieces, ({ seat }) => seat?.zone),
    ([{ seat }]) => seat?.zone ?? '',
  )
  if (pieces.some(({ seat }) => seat?.level)) return groupsOf(pieces, ({ seat }) => seat?.level)
  if (byStem.length <= 4) return byStem
  return byZone.length <= pieces.length / 4 ? byZone : [[...pieces]]
}

/** Splits a tier into bands of roughly equal width. Sections named after a side, such as `left`, stay in one band. */
function bandsOf(tier: readonly PlanElement[], widest: number): PlanElement[][] {
  const placeOf = (piece: PlanElement) => (sideOf(piece) < 0 ? 1 : sideOf(piece))
  if (tier.length <= sides.length) return [tier.toSorted((a, b) => placeOf(a) - placeOf(b))]
  const total = widthOf(tier) + gap.x
  const share = total / Math.max(1, Math.round(total / widest))
  let reached = 0
  return groupsOf(tier, ({ width }) => {
    reached += width + gap.x
    return Math.floor((reached - (width + gap.x) / 2) / share)
  })
}
