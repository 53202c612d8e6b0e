import type { Line } from '../../../files/sheet'
import type { Kind } from '../../entries'
import type { Field } from '../fields'
import type { Reading } from '../reading'
import { columnsOf, type Matched, withCells } from './columns'
import { withDoubtsSettled } from './doubts'
import { withCurrency, withNewValues, withNotesNamed, withoutCents } from './headings'
import { withOrderSumsShared } from './order-sums'
import { withPartsTogether } from './parts'
import { withDepositsApart, withEachApart, withPaymentsShared, withRefundsApart } from './payments'
import { withDatesApart, withTimeOfDayApart, withTitles } from './performances'
import { withPricesTogether } from './prices'
import { withDoorsApart, withOneDayEach, withOneTimeEach, withWeekdaysApart } from './times'

/** People lay a sheet out for the eye. The readers need rows that each say everything by themselves. */
export function asPlainRows(kind: Kind, given: Matched, titles: readonly Line[], reading: Reading): Matched {
  const table = withDoubtsSettled(
    kind,
    withNotesNamed(
      kind,
      withCurrency(withoutCents(withNewValues(kind, withTicksWorded(withCrosses(withoutDittos(given)))))),
    ),
    reading,
  )
  if (kind === 'events')
    return withOneTimeEach(
      withOneDayEach(
        withDoorsApart(
          withWeekdaysApart(withPricesTogether(filledDown(table, reading, ofProduction)), reading),
        ),
      ),
    )
  if (kind !== 'tickets') return table
  const joined = withPartsTogether(table, reading)
  const titled = withTitles(joined, titles, reading)
  const dated = withDatesApart(withTimeOfDayApart(titled))
  const ordered =
    columnsOf(dated, ...performance).length > 0
      ? filledDown(dated, reading, titled === joined ? ofOrder : ofOrderUnderTitle)
      : dated
  const whole = withRefundsApart(withDepositsApart(filledDown(ordered, reading, ofPerformance)))
  return withEachApart(
    (columnsOf(whole, 'price').length > 0 ? withPaymentsShared : withOrderSumsShared)(whole, reading),
  )
}

/** A row in which the columns of `when` are all empty has these fields from the row above. */
interface Repeated {
  needs: Field[]
  when: Field[]
  fields: Field[]
}

const performance: Field[] = ['event', 'eventId', 'start', 'time']
const buyer: Field[] = ['oldId', 'name', 'firstName', 'lastName', 'email', 'phone']
const ofPerformance: Repeated = { needs: performance, when: performance, fields: performance }
const ofOrder: Repeated = {
  needs: ['order', ...buyer],
  when: ['order', 'soldAt', ...buyer, ...performance],
  fields: ['order', 'soldAt', 'status', 'isPaid', 'paidBy', ...buyer, ...performance],
}
/** A title gives each row its performance. Without order numbers, a row without a name may be a sale at the door. */
const ofOrderUnderTitle: Repeated = { ...ofOrder, needs: ['order'], when: ['order', 'soldAt', ...buyer] }
const ofProduction: Repeated = {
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

function filledDown(table: Matched, reading: Reading, { needs, when, fields }: Repeated): Matched {
  if (columnsOf(table, ...needs).length === 0) return table
  const [empty, repeated] = [columnsOf(table, ...when), columnsOf(table, ...fields)]
  const hasCell = ({ cells }: Line, columns: readonly number[]) => columns.some(n => cells[n])
  let above: Line | undefined
  const rows = table.rows.map(row => {
    if (hasCell(row, empty)) above = row
    const { cells = [] } = above ?? {}
    const example = row.cells.filter(Boolean)
    if (
      above === row ||
      !above ||
      example.length < 2 ||
      reading.ask('as-above', example.join(' ')) === 'alone'
    )
      return row
    const lacking = repeated.filter(n => !hasCell(row, columnsOf(table, table.match[n] as Field)))
    return withCells(
      row,
      lacking.map(n => [n, cells[n] ?? ''] as const),
    )
  })
  return { ...table, rows }
}

const ditto = /^(["”“„〃]|''|ditto|dito)$/i

/** A ditto mark stands for the cell above. */
function withoutDittos(table: Matched): Matched {
  let above: Line | undefined
  const rows = table.rows.map(row => {
    const marks = row.cells.flatMap((cell, n) =>
      ditto.test(cell) ? [[n, above?.cells[n] ?? ''] as const] : [],
    )
    above = marks.length > 0 ? withCells(row, marks) : row
    return above
  })
  return { ...table, rows }
}

const ofYesOrNo = /^(is[A-Z]\w+|no[A-Z]\w+|newsletter|post|telephone|presenters|spent|uses)$/

/** Alone in its column, an `x` is a yes. Beside ticks it is a no, and beside `Y` it is in doubt. */
function withCrosses(table: Matched): Matched {
  const isX = (cell = '') => /^[x×]$/i.test(cell)
  const crosses = table.match.flatMap((field, n): (readonly [number, string])[] => {
    if (!ofYesOrNo.test(field) || !table.rows.some(({ cells }) => isX(cells[n]))) return []
    const has = (mark: RegExp) => table.rows.some(({ cells }) => mark.test(cells[n] ?? ''))
    return has(/^[✓✔☑✅√]/) ? [[n, '✗'] as const] : has(/^(y|yes|j|ja)$/i) ? [[n, 'x?'] as const] : []
  })
  const crossed = (row: Line) =>
    withCells(
      row,
      crosses.filter(([n]) => isX(row.cells[n])),
    )
  return crosses.length > 0 ? { ...table, rows: table.rows.map(crossed) } : table
}

/** Words may follow a tick or a cross, and are then read as they are after a yes or a no. */
function withTicksWorded(table: Matched): Matched {
  const worded = (cell: string) =>
    cell.replace(/^[✓✔☑✅√]+\ufe0f? ?(?=.*[\p{L}\d])/u, 'Yes ').replace(/^[✗✘❌]+ ?(?=.*[\p{L}\d])/u, 'No ')
  const rows = table.rows.map(row =>
    row.cells.some(cell => /^[✓✔☑✅√✗✘❌]./u.test(cell)) ? { ...row, cells: row.cells.map(worded) } : row,
  )
  return { ...table, rows }
}
