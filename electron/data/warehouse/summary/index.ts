import type { SummaryProblem } from '#shared/reports/summaries-contract'
import type { SummaryPlan, WarehouseCalls } from '../protocol'
import { readDay, workbookOf } from './workbook'
import { problemOf, writeNew } from './write-new'

/**
 * Writes one day's sales as a workbook, unless the file exists.
 * @returns the problem with the folder, if the write failed
 */
export async function writeSummary(
  read: WarehouseCalls['read'],
  { folder, day, timeZone, language, by }: SummaryPlan,
): Promise<SummaryProblem | undefined> {
  const workbook = await workbookOf(await readDay(read, day), day, timeZone, language)
  try {
    await writeNew(folder, `box-office ${day}.xlsx`, workbook, by)
    return undefined
  } catch (error) {
    return problemOf(error)
  }
}
