import type { Place } from '../orders/order'
import { freeBlocks, fromCentre, runsOf, type SeatedPart, type SeatRun } from './free-seats'
import { type BestGroup, groupOf } from './seat-group'

/** A run of adjacent seats within a group. */
export interface SeatGroupPart {
  areaId: string
  row: string
  /** The slots, in order along the row. */
  slots: readonly number[]
  labels: readonly string[]
  /** The distance from the middle of the piece to the stage's centre line, in seat widths. */
  fromCentre: number
}

/** A group's seating: why it is good, and where its pieces are, largest first. */
export interface SeatingExplanation extends Pick<BestGroup, 'reasons' | 'score' | 'patches'> {
  pieces: readonly SeatGroupPart[]
}

/**
 * Explains why `places` were chosen, by rating them with the rule that finds the best seats.
 * @param parts each part's `isFree` must also return true for `places`
 */
export function seatingOf(
  parts: readonly SeatedPart[],
  places: readonly Pick<Place, 'areaId' | 'slot'>[],
): SeatingExplanation {
  const wanted = new Set(places.map(({ areaId, slot }) => `${areaId} ${slot}`))
  const zones = new Set(
    parts.flatMap(({ section }) => section.rows.flatMap(row => row.seats.map(seat => seat.zone))),
  )
  const runs: SeatRun[] = []
  for (const of of freeBlocks(parts, [...zones], ({ areaId }, slot) => wanted.has(`${areaId} ${slot}`))) {
    const { seats } = of.block
    const isIn = (n: number) => wanted.has(`${of.areaId} ${seats[n]?.slot}`)
    for (let start = 0; start < seats.length; start++) {
      if (!isIn(start)) continue
      let count = 1
      while (isIn(start + count)) count++
      runs.push(runAt(of, start, count))
      start += count
    }
  }
  runs.sort((a, b) => b.count - a.count)
  const { reasons, score, patches } = groupOf(runs)
  return { reasons, score, patches, pieces: runs.map(pieceOf) }
}

function runAt(of: SeatRun['of'], start: number, count: number): SeatRun {
  const seats = of.block.seats.slice(start, start + count)
  const wheelchairs = seats.filter(seat => seat.kind === 'wheelchair').length
  for (const run of runsOf(of, count, wheelchairs)) if (run.start === start) return run
  // The rule would never offer these seats (a companion seat without its wheelchair space, say), so they were chosen by
  // hand.
  const cost = of.block.costs.slice(start, start + count).reduce((sum, each) => sum + each, 0) / count
  return { of, start, count, alone: 0, cost }
}

function pieceOf(run: SeatRun): SeatGroupPart {
  const seats = run.of.block.seats.slice(run.start, run.start + run.count)
  return {
    areaId: run.of.areaId,
    row: run.of.block.row,
    slots: seats.map(seat => seat.slot),
    labels: seats.map(seat => seat.label),
    fromCentre: fromCentre(run),
  }
}
