import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { typedPath } from '../base/paths'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { summaryFolder } from './summaries'

/** The summary's folder is missing, unwritable or full, another write error occurred, or the reports could not be read. */
const summaryProblem = z.enum(['missing', 'denied', 'full', 'failed', 'unread'])
export type SummaryProblem = z.infer<typeof summaryProblem>

const summariesState = z.looseObject({
  /** Absent if this till does not write summaries. */
  folder: summaryFolder.optional(),
  /** The last day for which a summary has been written. */
  writtenUntil: z.iso.date().optional(),
  /** The till retries automatically. */
  problem: summaryProblem.optional(),
})
export type SummariesState = z.infer<typeof summariesState>

/** The workbook that a till writes for each business day, into a folder chosen by a manager. */
export const summariesContract = {
  /** The current state of the summaries, followed by each change. */
  state: reads('manager').output(eventIterator(summariesState)),
  /** `null` stops this till's summaries. */
  setFolder: writes('manager')
    .input(z.strictObject({ operationId: id, folder: typedPath.nullable() }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE', 'FOLDER_UNWRITABLE', 'BAD_PATH')),
}
