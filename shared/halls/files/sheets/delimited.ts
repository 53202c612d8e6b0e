import { dsvFormat } from 'd3-dsv'
import { UnreadableFile } from '../unreadable'
import { newSheet, type Sheet } from './sheet'

/** The comma comes last, because it also stands in decimals and titles. */
const separators = ['\t', ';', '|', ',']
const sampleLength = 8_000

/**
 * The cells of a CSV file or of text that was pasted from a spreadsheet.
 * @param isHeading recognises a line of headings, which is the surest sign of the separator
 */
export function delimitedSheet(text: string, isHeading: (cells: string[]) => boolean): Sheet {
  const declared = /^"?sep=(.)"?[^\r\n]*/i.exec(text)
  const body = text.slice(declared?.[0].length)
  const { sheet, add } = newSheet()
  dsvFormat(declared?.[1] ?? separatorOf(body, isHeading)).parseRows(body, (cells, n) => {
    add({ number: n + 1, cells })
    return undefined
  })
  const swallowed = sheet.lines.at(-1)
  const hasOpenQuote = swallowed?.cells.some(cell => /[\r\n]/.test(cell)) && body.split('"').length % 2 === 0
  if (hasOpenQuote) throw new UnreadableFile('open-quote', swallowed?.number)
  return sheet
}

function separatorOf(text: string, isHeading: (cells: string[]) => boolean): string {
  const tries = separators.map(separator => {
    const lines = dsvFormat(separator).parseRows(text.slice(0, sampleLength))
    const split = lines.filter(cells => cells.length > 1)
    return { separator, split: split.length, hasHeading: split.some(isHeading) }
  })
  const most = Math.max(...tries.map(({ split }) => split))
  const chosen = tries.find(one => one.hasHeading) ?? tries.find(one => one.split >= 0.6 * most)
  return chosen?.separator ?? ','
}
