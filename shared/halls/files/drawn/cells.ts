import { groupsOf } from '../draft'
import { medianOf, pairsOf } from '../geometry'
import { isStageWord } from '../words'

export interface DrawnCell {
  column: number
  text: string
  fill: string | undefined
  /** The colour of the cell to its left, as in a key. */
  fillBefore?: string | undefined
  /** It is part of a sum or a key, and names no section. */
  isNote?: true
}

/** A line of a drawing, with its cells sorted by what they are. */
export interface DrawnLine {
  number: number
  row?: string | undefined
  seats: DrawnCell[]
  /** Names of sections, the stage, doors. */
  words: DrawnCell[]
  /** The column of a label such as `Row A`, or else of the first letter or seat. */
  begins?: number | undefined
}

/** Lines of seats under one name: a sheet, or a box on it. */
export interface DrawnPart {
  name: string
  lines: readonly DrawnLine[]
}

/** `12`, `12a`, `A12` or `A-12`: the row and the seat. */
export const numbered = /^(?:([a-z]{1,2})[ -]?|(\d{1,3})[-/](?=\d))?(\d{1,4}[a-z]?)$/i

export const isPillar = ({ text }: DrawnCell): boolean => /^(pillar|column|säule|pfeiler)$/i.test(text)
export const isAisle = ({ text }: DrawnCell): boolean => /\b(aisle|gang)\b/i.test(text)
/** Something that the plan shows but does not sell. */
export const isThing = (cell: DrawnCell): boolean =>
  isPillar(cell) || /\b(door|exit|entrance|eingang|(not)?ausgang|tür|desk|mixer|\w*pult)\b/i.test(cell.text)

export const mayNameSection = (cell: DrawnCell): boolean =>
  !(cell.isNote || isAisle(cell) || isThing(cell) || isStageWord(cell.text)) &&
  !/plan\b|\b(rows?|reihen?|seats?|platz|plätze)\b|[=:]|^#|^(key|legende?)$/i.test(cell.text)

/** The columns from seat to seat. Some people leave every second one blank. */
export const stepOf = (lines: readonly DrawnLine[]): number =>
  medianOf(lines.flatMap(({ seats }) => pairsOf(seats).map(([a, b]) => b.column - a.column))) ?? 1

/** The runs of cells between a line's gaps. */
export function blocksOf(seats: readonly DrawnCell[], step: number): DrawnCell[][] {
  let block = 0
  const numbers = seats.map((cell, n) => (cell.column - (seats[n - 1]?.column ?? 0) > step ? ++block : block))
  return groupsOf(seats.keys(), n => numbers[n]).map(group => seats.slice(group[0], group[0] + group.length))
}
