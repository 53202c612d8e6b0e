import type { SheetLine } from '../../../files/sheet'
import type { ImportField } from '../fields'
import type { Reading } from '../reading'
import { columnsOf, type Matched, withCells } from './columns'

/** If all of a row's `when` columns are empty, it inherits these fields from the row above. */
interface Repeated {
  needs: ImportField[]
  when: ImportField[]
  fields: ImportField[]
  /** An empty cell could also mean that the value is unknown, so the manager must decide. */
  isInDoubt?: true
}

export const performance: ImportField[] = ['event', 'eventId', 'start', 'time']
const buyer: ImportField[] = ['oldId', 'name', 'firstName', 'lastName', 'email', 'phone']
export const ofPerformance: Repeated = { needs: performance, when: performance, fields: performance }
export const ofOrder: Repeated = {
  needs: ['order', ...buyer],
  when: ['order', 'soldAt', ...buyer, ...performance],
  fields: ['order', 'soldAt', 'status', 'isPaid', 'paidBy', ...buyer, ...performance],
}
/** For rows whose performance comes from a title. Without order numbers, a row with no name may be a sale at the door. */
export const ofOrderUnderTitle: Repeated = {
  ...ofOrder,
  needs: ['order'],
  when: ['order', 'soldAt', ...buyer],
}
export const ofProduction: Repeated = {
  needs: ['name', 'production'],
  when: ['name', 'production'],
  fields: [
    'name',
    'production',
    'location',
    'type',
    'presenter',
    'description',
    'capacity',
    'price',
    'partPrice',
    'otherPrice',
    'currency',
  ],
}

export const ofDay: Repeated = { needs: ['time'], when: ['start'], fields: ['start'], isInDoubt: true }

/** The rows that, according to the manager, are the same as the row above. */
const filled = new WeakSet<SheetLine>()

export function filledDown(
  table: Matched,
  reading: Reading,
  { needs, when, fields, isInDoubt }: Repeated,
): Matched {
  if (columnsOf(table, ...needs).length === 0) return table
  const [empty, repeated] = [columnsOf(table, ...when), columnsOf(table, ...fields)]
  const hasCell = ({ cells }: SheetLine, columns: readonly number[]) => columns.some(n => cells[n])
  const [seats, placed] = [columnsOf(table, 'seat'), columnsOf(table, 'seat', 'row', 'area', ...performance)]
  let above: SheetLine | undefined
  const rows = table.rows.map(row => {
    if (hasCell(row, empty)) above = row
    const { cells = [] } = above ?? {}
    const example = row.cells.filter(Boolean)
    // A seat on its own may be part of the booking above, or unsold.
    const isSeatAlone =
      fields.includes('order') &&
      hasCell(row, seats) &&
      !row.cells.some((cell, n) => cell && !placed.includes(n))
    if (above === row || !above || (example.length < 2 && !isSeatAlone)) return row
    if (isInDoubt && !hasCell(row, columnsOf(table, ...needs))) return row
    const about = isSeatAlone ? 'seat' : isInDoubt && when.join()
    const isAnswered = !about && filled.has(row)
    if (
      !isAnswered &&
      reading.askAbout('as-above', example.join(' '), about ? { about, isInDoubt: true } : {}).answer ===
        'alone'
    )
      return row
    const lacking = repeated.filter(n => !hasCell(row, columnsOf(table, table.match[n] as ImportField)))
    const whole = withCells(
      row,
      lacking.map(n => [n, cells[n] ?? ''] as const),
    )
    if (!about) filled.add(whole)
    return whole
  })
  return { ...table, rows }
}

/**
 * A row that repeats its performance but has no order details may belong to the order above, and usually does if it has a
 * barcode.
 */
export function withOrdersContinued(table: Matched, reading: Reading): Matched {
  const [[orderAt = -1], [codeAt = -1]] = [columnsOf(table, 'order'), columnsOf(table, 'barcode')]
  const ofWhole = columnsOf(table, 'order', 'soldAt', 'status', 'isPaid', 'paidBy', ...buyer)
  const question = { about: 'order', usual: codeAt < 0 ? 'alone' : 'above' }
  let above: readonly string[] = []
  const rows = table.rows.map(row => {
    const { cells } = row
    if (ofWhole.some(n => cells[n])) above = cells
    if (above === cells || !above[orderAt] || (codeAt >= 0 && !cells[codeAt])) return row
    const { answer } = reading.askAbout('as-above', cells.filter(Boolean).join(' '), question)
    return answer === 'above'
      ? withCells(
          row,
          ofWhole.map(n => [n, above[n] ?? ''] as const),
        )
      : row
  })
  return { ...table, rows }
}
