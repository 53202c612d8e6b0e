import { useCallback, useState } from 'react'
import type { ReportQuestion } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { useReports } from '../use-reports'
import { useOrder } from './use-sorted'

/** A large venue's tables have many thousands of rows, of which most users read only the first. */
const rowsAtFirst = 500

/**
 * Reads the first rows of a table, with the totals of them all. The rest follow once the table is sorted or `readAll` is
 * called.
 * @param needsAll whether something else on the page is worked out from every row
 */
export function useTable(name: ReportName, questions: readonly ReportQuestion[], needsAll = false) {
  const asked = JSON.stringify(questions)
  const [readInFull, setReadInFull] = useState<string>()
  const isSorted = useOrder(name) !== undefined
  const reading = useReports(
    questions,
    needsAll || isSorted || readInFull === asked ? undefined : rowsAtFirst,
  )
  return { ...reading, readAll: useCallback(() => setReadInFull(asked), [asked]) }
}
