import { dsvFormat } from 'd3-dsv'
import { newSheet, type Sheet } from './sheet'
import { UnreadableFile } from './unreadable'

/** The comma comes last, because it also appears in decimals and titles. */
const separators = ['\t', ';', '|', ',']
const sampleLength = 8_000

/**
 * Parses a CSV file or text pasted from a spreadsheet.
 * @param isHeading recognises a header row, which is the most reliable clue to the separator
 */
export function delimitedSheet(text: string, isHeading: (cells: string[]) => boolean): Sheet {
  const declared = /^"?sep=(.)"?[^\r\n]*/i.exec(text)
  const body = text.slice(declared?.[0].length)
  const { sheet, add } = newSheet()
  const widths: number[] = []
  dsvFormat(declared?.[1] ?? separatorOf(body, isHeading)).parseRows(body, (cells, n) => {
    add({ number: n + 1, cells })
    widths.push(cells.length)
    return undefined
  })
  const [last = 0, ...before] = widths.slice(-4).reverse()
  if (
    !/[\r\n]$/.test(body) &&
    before.length > 0 &&
    before.every(width => width > last && width === before[0])
  )
    sheet.isCut = true
  const swallowed = sheet.lines.at(-1)
  const hasOpenQuote = swallowed?.cells.some(cell => /[\r\n]/.test(cell)) && body.split('"').length % 2 === 0
  if (hasOpenQuote) throw new UnreadableFile('open-quote', swallowed?.number)
  return sheet
}

function separatorOf(text: string, isHeading: (cells: string[]) => boolean): string {
  // The parser accepts any character after a closing quote as the separator.
  const unquoted = text.slice(0, sampleLength).replace(/"[^"]*"/g, '')
  const tries = separators
    .filter(separator => unquoted.includes(separator))
    .map(separator => {
      const lines = dsvFormat(separator).parseRows(text.slice(0, sampleLength))
      const split = lines.filter(cells => cells.length > 1)
      return { separator, split: split.length, hasHeading: split.some(isHeading) }
    })
  const most = Math.max(...tries.map(({ split }) => split))
  const chosen = tries.find(one => one.hasHeading) ?? tries.find(one => one.split >= 0.6 * most)
  return chosen?.separator ?? ','
}
