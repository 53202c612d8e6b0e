import type { PrintJobStatus } from '#shared/paper/contract'

/** Whether a job needs the user's attention. */
export const needsHelp = ({ state, problem }: PrintJobStatus): boolean =>
  state === 'unsure' || state === 'failed' || (state !== 'printed' && problem !== undefined)

/** Whether the cashier can retry the job now. A job in progress resumes automatically. */
export const mayPrint = ({ state }: PrintJobStatus): boolean => state === 'unsure' || state === 'failed'

const isFailedSale = ({ state, drawerPaper }: PrintJobStatus) => state === 'failed' && !drawerPaper

/**
 * The jobs that one key press retries. Failed print jobs for sales are retried together. A job with an uncertain outcome,
 * or a drawer document, is retried on its own.
 */
export const printedTogether = (job: PrintJobStatus, jobs: readonly PrintJobStatus[]): PrintJobStatus[] =>
  isFailedSale(job) ? jobs.filter(isFailedSale) : mayPrint(job) ? [job] : []

/** The job to show at the counter: the newest job that needs attention or, if there is none, the job for the last sale. */
export function shownJob(
  jobs: readonly PrintJobStatus[],
  lastOrderId: string | undefined,
): PrintJobStatus | undefined {
  return jobs.find(needsHelp) ?? jobs.find(({ orderId }) => orderId === lastOrderId)
}

/** The numbers of the other orders in the print queue, newest first. */
export function waitingBehind(job: PrintJobStatus, jobs: readonly PrintJobStatus[]): string[] {
  const waiting = jobs.filter(job => job.state === 'waiting' && !needsHelp(job) && !job.drawerPaper)
  return [...new Set(waiting.map(({ number }) => number))].filter(number => number !== job.number)
}
