import type { PrintJobStatus } from '#shared/paper/contract'
import { notify } from '../../../sale/page-till'
import { noticeOf } from '../../../sale/rules/notices'
import { usePaper } from '../../../stores/paper'
import { terminal } from '../../../transport'
import { isCallFailure } from '../../../transport/failures'
import { mayPrint, printedTogether } from '../../paper/shown-job'

/** The print job that the counter offers to retry, if any. */
export function unprinted(): PrintJobStatus | undefined {
  const paper = usePaper.getState()
  return paper.known ? paper.jobs.find(mayPrint) : undefined
}

/** Retries the jobs that did not print, oldest first, so that waiting customers are served in order. */
export async function printAgain(): Promise<void> {
  const paper = usePaper.getState()
  const job = unprinted()
  if (!job || !paper.known) return
  const together = printedTogether(job, paper.jobs).sort((one, other) => (one.at < other.at ? -1 : 1))
  try {
    for (const { jobId } of together) await terminal.paper.retry({ jobId })
  } catch (failure) {
    if (!isCallFailure(failure)) reportError(failure)
    notify(noticeOf({ failure, lines: [] }))
  }
}
