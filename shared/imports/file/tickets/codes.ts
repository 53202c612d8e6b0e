import { shortestScan } from '../../../codes/shortest-scan'
import { withoutGaps } from '../../../orders/elsewhere'
import { ticketsInRow } from '../../entries'

const noCode =
  /^(0*|none|no ?barcode|(not|to be) (yet )?(printed|issued)|unprinted|pending|tb[ac]|keine?r?)$/i

/** `61,234,501` is one number formatted by a spreadsheet, but `101,102,103` is three codes. */
const isGrouped = (cell: string) => /^\d{1,3}(,\d{3})+$/.test(cell) && !/^(\d)\d\d(,\1\d\d)+$/.test(cell)

export const codesIn = (cell: string): string[] =>
  (isGrouped(cell) ? cell.replaceAll(',', '') : cell)
    .split(/[,;|]\s*|\n/)
    .filter(code => !noCode.test(code))
    .map(withoutGaps)

const longCode = 6

/** Expands `HB0011-HB0013` or `790011-13` into three codes. */
function rangeIn(cell: string, tickets: number): string[] {
  const [, start = '', from = '', last = ''] = /^(\D*)(\d+) ?(?:[-–]|to) ?\1(\d+)$/.exec(cell) ?? []
  const to = from.slice(0, Math.max(0, from.length - last.length)) + last
  if (!from || from.length !== to.length || BigInt(to) - BigInt(from) + 1n !== BigInt(tickets)) return []
  return Array.from(
    { length: tickets },
    (_, n) => start + String(BigInt(from) + BigInt(n)).padStart(from.length, '0'),
  )
}

/**
 * Splits a cell into barcodes. A single barcode can contain a space, slash or hyphen, so the cell is split only if this
 * gives one code per ticket and the codes are long or close in sequence.
 */
export function codesFor(cell: string, tickets: number): string[] {
  if (noCode.test(cell) || tickets < 2) return codesIn(cell)
  const areAlike = (parts: string[]) => parts.every(part => part.length === parts[0]?.length)
  const areNeighbours = (parts: string[]) =>
    areAlike(parts) &&
    parts.every(part => part.length >= shortestScan && part.slice(0, -2) === parts[0]?.slice(0, -2))
  const ways = [
    cell.split(/[,;|\s]+/),
    ...[cell.split(/ ?[/&+] ?| and /), cell.split(/ ?[-–] ?/)].filter(areAlike),
    tickets <= ticketsInRow ? rangeIn(cell, tickets) : [],
  ]
  return (
    ways.find(
      parts =>
        parts.length === tickets && (parts.every(part => part.length >= longCode) || areNeighbours(parts)),
    ) ?? codesIn(cell)
  )
}
