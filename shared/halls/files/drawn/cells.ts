import { groupsOf } from '../draft'
import { medianOf, pairsOf } from '../geometry'
import { isStageWord } from '../words'

export interface DrawnCell {
  column: number
  text: string
  fill: string | undefined
  /** The colour of the cell to the left, for reading legends. */
  fillBefore?: string | undefined
  /** The cell is part of a total or legend, not a section name. */
  isNote?: true
}

/** A line of a drawing, with its cells grouped by type. */
export interface DrawnLine {
  number: number
  row?: string | undefined
  seats: DrawnCell[]
  /** Names of sections, the stage, doors. */
  words: DrawnCell[]
  /** The column where the row begins: that of a label such as `Row A` or, failing that, the first letter or seat. */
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
/** Whether a cell is a fixture, which is shown on the plan but not sold. */
export const isThing = (cell: DrawnCell): boolean =>
  isPillar(cell) || /\b(door|exit|entrance|eingang|(not)?ausgang|tür|desk|mixer|\w*pult)\b/i.test(cell.text)

export const mayNameSection = (cell: DrawnCell): boolean =>
  !(cell.isNote || isAisle(cell) || isThing(cell) || isStageWord(cell.text)) &&
  !/plan\b|\b(rows?|reihen?|seats?|platz|plätze)\b|[=:]|^#|^(key|legende?)$/i.test(cell.text)

/** The number of columns between seats. Some people leave every other column blank. */
export const stepOf = (lines: readonly DrawnLine[]): number =>
  medianOf(lines.flatMap(({ seats }) => pairsOf(seats).map(([a, b]) => b.column - a.column))) ?? 1

/** The runs of cells between a line's gaps. */
export function blocksOf(seats: readonly DrawnCell[], step: number): DrawnCell[][] {
  let block = 0
  const numbers = seats.map((cell, n) => (cell.column - (seats[n - 1]?.column ?? 0) > step ? ++block : block))
  return groupsOf(seats.keys(), n => numbers[n]).map(group => seats.slice(group[0], group[0] + group.length))
}
