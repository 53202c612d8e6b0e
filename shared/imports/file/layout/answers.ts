import { purposes } from '../../../customers/profile'
import { columnsOf, type Matched, withColumn } from './columns'

const day = /\b\d{1,4}[./-]\d\d?[./-]\d{2,4}\b/

/** A date in the same cell as an answer, such as `No 14/10/2026`, is the date of that answer. */
export function withAnswerDatesApart(given: Matched): Matched {
  return purposes.reduce((table, purpose) => {
    const [at = -1] = columnsOf(table, purpose)
    const days = table.rows.map(
      ({ cells }) => (/^\p{L}/u.test(cells[at] ?? '') && day.exec(cells[at] ?? '')?.[0]) || '',
    )
    return days.some(Boolean) ? withColumn(table, `${purpose}At`, (_, n) => days[n] ?? '', purpose) : table
  }, given)
}
