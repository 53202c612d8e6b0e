import { newSheet, type Sheet } from '../../../files/sheet'
import { isStageWord } from '../words'

/** Matches a row label followed by one character for each seat or gap. Web seat charts wrap the line in quotes and commas. */
const drawnLine =
  /^(?:((?:row |reihe )?\w{1,3})(?:: ?|\t| (?=.*(?:_|(\S)\2\2))))?['"]?([a-z#♿_. -]+?)['"]?,?$/iu
const isGap = (character: string) => '_. -'.includes(character)

/** The cells of a drawing such as `aaaa__aaaa`. @returns undefined if the text is not a drawing */
export function typedDrawing(text: string): Sheet | undefined {
  if (text.length > 1_000_000) return undefined
  const { sheet, add } = newSheet()
  let drawn = 0
  for (const [n, line] of text.split(/\r\n?|\n/).entries()) {
    const cells = cellsOf(line.trimEnd().replace(/^\s+(?=['"])/, ''))
    if (cells) drawn++
    add({ number: n + 1, cells: cells ?? ['', line.replace(/^[\s[\]]+$/, '')] })
  }
  return drawn > 0 && drawn >= sheet.lines.length / 3 ? sheet : undefined
}

function cellsOf(line: string): string[] | undefined {
  const [, label, , marks = ''] = (line.length < 2_000 && drawnLine.exec(line)) || []
  const seats = [...marks].filter(character => !isGap(character))
  // A word has more distinct letters than a row has seat types.
  const isRow =
    new Set(seats).size <= Math.max(1, Math.min(4, seats.length / 2)) ||
    (marks.includes('_') && !/[^_]{3}/.test(marks))
  if (seats.length === 0 || !isRow || isStageWord(marks)) return undefined
  const row = label ? `row ${label.replace(/^(row|reihe) /i, '')}` : ''
  return [row, ...[...marks].map(character => (isGap(character) ? '' : character))]
}
