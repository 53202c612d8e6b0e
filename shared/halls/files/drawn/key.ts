import { colourNamedBy, nameOfColour } from '../colours'
import { isStageWord } from '../words'
import { type DrawnCell, type DrawnLine, numbered } from './cells'

/** A drawing's legend: the meanings of its seat colours and marks. */
export interface DrawingLegend {
  colours: Map<string | undefined, string>
  /** Keyed by the lower-case mark. */
  marks: Map<string, string>
  /** The cells that make up the legend. */
  cells: Set<DrawnCell>
}

/**
 * Reads the legend. An entry can be `green = Wheelchair` or `w: Wheelchair`, in one or two cells. It can also be text in
 * or after a cell that has a seat colour.
 */
export function keyIn(lines: readonly DrawnLine[], seats: readonly DrawnCell[]): DrawingLegend {
  const key: DrawingLegend = { colours: new Map(), marks: new Map(), cells: new Set() }
  const fills = new Set(seats.map(({ fill }) => fill))
  const marks = new Set(seats.flatMap(({ text }) => (numbered.test(text) ? [] : text.toLowerCase())))
  const right = seats.reduce((most, { column }) => Math.max(most, column), 0)

  function paint(fill: string | undefined, meaning: string): boolean {
    const isNew = fills.has(fill) && !key.colours.has(fill) && meaning.length <= 60
    if (isNew) key.colours.set(fill, meaning)
    return isNew
  }

  function explain(sign: string, meaning: string): boolean {
    const colour = colourNamedBy(sign)
    const called = colour ? [...fills].filter(fill => nameOfColour(fill) === colour) : []
    if (called.length === 1) return paint(called[0], meaning)
    // If seats of several colours share one mark, the mark in the legend is only a colour sample.
    const isMark = marks.has(sign.toLowerCase()) && marks.size > 1
    if (isMark) key.marks.set(sign.toLowerCase(), meaning)
    return isMark
  }

  for (const [n, line] of lines.entries())
    for (const [at, cell] of line.words.entries()) {
      const { column, fill, fillBefore } = cell
      const text = cell.text.replace(/^((key|legende?) ?:|[=:]) ?/i, '')
      const [before, after] = [line.words[at - 1], line.words[at + 1]]
      const isAmongSeats = line.seats.some(seat => seat.column >= column - 1)
      if (cell.isNote || isAmongSeats || isStageWord(text) || (after && colourNamedBy(text))) continue
      const pairs = [...text.slice(0, 400).matchAll(/([^=:,;]+?) ?[=:] ?(.+?)(?:[,;] (?=[^=:,;]+[=:])|$)/g)]
      const explained = pairs.filter(([, sign = '', meaning = '']) => explain(sign, meaning))
      const mayHeadRows = column <= right && Boolean(lines[n + 1]?.seats.length)
      const isAfterSwatch = fillBefore && !fill && (before?.column !== column - 1 || !key.cells.has(before))
      if (explained.length > 0) {
        if (explained.length === pairs.length) key.cells.add(cell)
      } else if (before && explain(before.text, text)) key.cells.add(before).add(cell)
      else if (text && (isAfterSwatch ? paint(fillBefore, text) : fill && !mayHeadRows && paint(fill, text)))
        key.cells.add(cell)
    }
  if (key.cells.size > 0)
    for (const cell of lines.flatMap(({ words }) => words))
      if (/^(key|legende?):?$/i.test(cell.text)) key.cells.add(cell)
  return key
}
