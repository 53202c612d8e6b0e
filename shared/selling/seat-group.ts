import { distance } from '../halls/row-order'
import type { Seat } from '../halls/venue'
import { fromCentre, middleOf, type SeatRun, seatsOf } from './free-seats'
import { neighboursOf, patchesOf } from './patches'

/** The reasons that explain the choice of a group's seats. */
export type BestReason =
  | 'side-by-side'
  | 'split'
  | 'good-row'
  | 'central'
  | 'takes-a-lone-seat'
  | 'leaves-a-lone-seat'
  | 'restricted-view'
  | 'companion-beside'

/** Seats that could be given together. */
export interface BestGroup {
  seats: readonly { areaId: string; row: string; seat: Seat }[]
  /** 1: all side by side. */
  pieces: number
  /** 1: all in one part of the venue, row behind row. */
  patches: number
  /** 100 at the best point of the venue, 50 at twenty seat widths from it. */
  score: number
  reasons: readonly BestReason[]
}

/** Where the score has fallen to half, in seat widths from the best point. */
const halfScoreAt = 20
/** A row within this many seat widths of the best row is a good row. */
const goodRowWithin = 3
/** Seats are central if their middle is within this many seat widths of the stage's middle. */
const centralWithin = 3

/** The group that sits on `runs`. The other runs are placed near the first. */
export function groupOf(runs: readonly SeatRun[]): BestGroup {
  const seats = runs.flatMap(run =>
    seatsOf(run).map(seat => ({ areaId: run.of.areaId, row: run.of.block.row, seat })),
  )
  const cost = runs.reduce((sum, run) => sum + run.cost * run.count, 0) / seats.length
  return {
    seats,
    pieces: runs.length,
    patches: patchesOf(neighboursOf(runs)).length,
    score: 100 / (1 + Math.max(0, cost + spreadOf(runs)) / halfScoreAt),
    reasons: reasonsFor(runs),
  }
}

/** How far the pieces of a group are from its first one, in seat widths. */
export function spreadOf([first, ...others]: readonly SeatRun[]): number {
  if (!first) return 0
  const middle = middleOf(first)
  return others.reduce((sum, run) => sum + distance(middle, middleOf(run)), 0)
}

function reasonsFor(runs: readonly SeatRun[]): BestReason[] {
  const seats = runs.flatMap(seatsOf)
  const alone = runs.reduce((sum, run) => sum + run.alone, 0)
  const said: [BestReason, boolean][] = [
    ['side-by-side', runs.length === 1 && seats.length > 1],
    ['split', runs.length > 1],
    ['good-row', runs.every(run => run.of.block.rowCost <= goodRowWithin)],
    ['central', runs.every(run => fromCentre(run) <= centralWithin)],
    ['takes-a-lone-seat', alone < 0],
    ['leaves-a-lone-seat', alone > 0],
    ['restricted-view', seats.some(seat => seat.kind === 'restricted-view')],
    ['companion-beside', seats.some(seat => seat.kind === 'companion')],
  ]
  return said.flatMap(([reason, holds]) => (holds ? [reason] : []))
}
