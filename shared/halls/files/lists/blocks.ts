import { rowLabels } from '../../numbering'
import { boxSeatsAtMost, noRow } from '../../place-label'
import { checkSeatCount, groupsOf, rowsOf } from '../draft'
import type { PlanRejectionReason, Reading } from '../reading'
import { rowNamedBy } from '../words'
import type { SeatListEntry } from './entries'

/** The seats that one line defines for one row: either `labels`, or the numbers from `first` to `last`. */
export interface SeatListBlock {
  entry: SeatListEntry
  section: string
  row: string
  labels?: string[]
  first: number
  last: number
  quantity?: number | undefined
  /** The line lists `last` before `first`. */
  isFalling?: boolean
}

type BlockSeats = Pick<SeatListBlock, 'labels' | 'first' | 'last' | 'quantity' | 'isFalling'>
type BlockRejection = { reason: PlanRejectionReason; value: string }

const range = /^(\w+) ?(?:[-–—]|\.{2,}|to|bis) ?(\w+)$/i
/** Matches the dates that spreadsheets make out of ranges such as `1-12`. */
const date = /^\d{1,4}[-./]\d\d?[-./]\d{2,4}|^\d\d?[-. ]+\p{L}{3}\b|^\p{L}{3}[-. ]+\d\d$/u
const isWhole = (text: string) => /^\d{1,6}$/.test(text)
/** Matches a list such as `1-4, 6-12`, but not `1,200` or `12,5`, which are single numbers. */
const isList = (text: string) => /^\d.*[,;&] ?\d/.test(text) && !/^\d+,\d+$/.test(text)
/** Matches a seat label that includes its row, such as `A12`. */
const rowAndSeat = /^([a-z]{1,2})[ -]?(\d+)$/i

/** Assigns a row to the lines of a box. A box is a named section with few seats and no rows. */
export function withBoxes(entries: readonly SeatListEntry[], reading: Reading): SeatListEntry[] {
  const couldBeBox = ({ section, row, table, seat = '', first, last, quantity }: SeatListEntry) =>
    section !== reading.names.section &&
    !(row ?? table) &&
    !rowAndSeat.test(seat) &&
    [seat, first, last, quantity]
      .join()
      .split(/\D+/)
      .every(number => Number(number) <= boxSeatsAtMost)
  const boxes = new Set(
    groupsOf(entries, ({ section }) => section.toLowerCase())
      .filter(lines => lines.length <= boxSeatsAtMost && lines.every(couldBeBox))
      .flat(),
  )
  return entries.map(entry => (boxes.has(entry) ? { ...entry, row: noRow } : entry))
}

/** The blocks that a line defines: usually one, or one per row for a range such as `A-F`. Empty if the line is rejected. */
export function blocksOf(entry: SeatListEntry, reading: Reading): SeatListBlock[] {
  const [, letters, digits] = entry.row || entry.table ? [] : (rowAndSeat.exec(entry.seat ?? '') ?? [])
  const row = entry.row ?? entry.table ?? letters
  const seats = seatsOf(digits ? { ...entry, seat: digits } : entry)
  if (!row) reading.reject('no-row', entry.seat ?? entry.first ?? entry.section, entry.line)
  else if (date.test(row)) reading.reject('date', row, entry.line)
  else if ('reason' in seats) reading.reject(seats.reason, seats.value || row, entry.line)
  else {
    const rows = seats.labels ? [row] : rowsIn(row)
    return rows.map(one => ({ entry, section: entry.section, row: rowNamedBy(one) ?? one, ...seats }))
  }
  return []
}

function rowsIn(text: string): string[] {
  const [, from, to = ''] = range.exec(text) ?? []
  const labels = from && /^([A-Z]{1,2}|\d+)$/i.test(from) ? rowLabels(from, 200) : []
  return labels.includes(to) ? labels.slice(0, labels.indexOf(to) + 1) : [text]
}

/** Expands one part of `1-4, 6-24`. */
function labelsIn(text: string): string[] {
  const [, from = 0, to = 0] = range.exec(text)?.map(Number) ?? []
  return to > from && to < 1_000 ? rowLabels(String(from), to - from + 1) : [text]
}

function seatsOf({ seat, first = seat, last, quantity }: SeatListEntry): BlockSeats | BlockRejection {
  // A `Seats` column may hold quantities, ranges or lists.
  const [spanned, counted] = !first && quantity && !isWhole(quantity) ? [quantity] : [first, quantity]
  const [, from = spanned, to = last] = (!last && range.exec(spanned ?? '')) || []
  const given = [spanned, last, counted].find(text => text && date.test(text))
  if (given) return { reason: 'date', value: given }
  if (from === undefined && !counted) return { reason: 'no-seat', value: '' }
  const listed = seat ?? (spanned && isList(spanned) ? spanned : undefined)
  if (listed && !last && (!to || !isWhole(from ?? '')) && (counted ?? '1') === '1')
    return {
      labels: listed
        .split(/ ?[,;&] ?/)
        .filter(Boolean)
        .flatMap(labelsIn),
      first: 0,
      last: 0,
    }
  const wrong = [from, to, counted].find(text => text !== undefined && !isWhole(text))
  if (wrong) return { reason: 'not-a-number', value: wrong }
  const count = counted === undefined ? undefined : Number(counted)
  const start = Number(from ?? 1)
  const end = to === undefined ? start + (count ?? 1) - 1 : Number(to)
  const seats = {
    first: Math.min(start, end),
    last: Math.max(start, end),
    quantity: count,
    isFalling: start > end,
  }
  const fits = count === undefined || (count > 0 && (count === spanOf(seats) || isEveryOther(seats)))
  return fits ? seats : { reason: 'quantity', value: `${start}–${end}: ${count}` }
}

const spanOf = ({ first, last }: BlockSeats) => last - first + 1
const couldSkip = (seats: BlockSeats) => !seats.labels && spanOf(seats) > 1 && spanOf(seats) % 2 === 1
const isEveryOther = (seats: BlockSeats) => couldSkip(seats) && seats.quantity === (spanOf(seats) + 1) / 2

/** Gives each block its labels. `1` to `19` can be nineteen seats, or the ten odd ones. */
export function withLabels(
  blocks: readonly SeatListBlock[],
  reading: Reading,
): (SeatListBlock & { labels: string[] })[] {
  const names = (some: readonly SeatListBlock[]) =>
    some.map(one => `${reading.rowName(one)}: ${one.first}–${one.last}`)
  const uncounted = blocks.filter(block => !block.labels && block.quantity === undefined)
  const unsure = uncounted.filter(couldSkip)
  const interleave = rowsOf(unsure).some(([a, b]) => b && (a.first + b.first) % 2 === 1 && overlap(a, b))
  const areUnsure = interleave || unsure.length === uncounted.length
  const counted = reading.ask('odd-only', names(blocks.filter(isEveryOther)))
  const guessed = reading.ask('maybe-odd', names(areUnsure ? unsure : []), interleave ? 'every-other' : 'all')
  const skips = (block: SeatListBlock) =>
    isEveryOther(block)
      ? counted === 'every-other'
      : areUnsure && block.quantity === undefined && couldSkip(block) && guessed === 'every-other'
  let total = 0
  return blocks.map(block => {
    const step = skips(block) ? 2 : 1
    const length = block.labels?.length ?? Math.ceil(spanOf(block) / step)
    total += length
    checkSeatCount(total)
    const rising = block.labels ?? Array.from({ length }, (_, n) => String(block.first + n * step))
    return { ...block, labels: block.isFalling ? rising.toReversed() : rising }
  })
}

const overlap = (a: SeatListBlock, b: SeatListBlock) => a.first < b.last && b.first < a.last
