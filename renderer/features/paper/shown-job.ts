import type { PrintJobStatus } from '#shared/paper/contract'

/** Whether somebody has to do something about a job. */
export const needsHelp = ({ state, problem }: PrintJobStatus): boolean =>
  state === 'unsure' || state === 'failed' || (state !== 'printed' && problem !== undefined)

/** Whether the cashier can retry the job now. A job in progress continues by itself. */
export const mayPrint = ({ state }: PrintJobStatus): boolean => state === 'unsure' || state === 'failed'

const isFailedSale = ({ state, drawerPaper }: PrintJobStatus) => state === 'failed' && !drawerPaper

/** The jobs that one press retries: all failed sales together, but an unsure job or a paper of the drawer alone. */
export const printedTogether = (job: PrintJobStatus, jobs: readonly PrintJobStatus[]): PrintJobStatus[] =>
  isFailedSale(job) ? jobs.filter(isFailedSale) : mayPrint(job) ? [job] : []

/** The job that the counter shows: the newest that needs attention, else the last sale's. */
export function shownJob(jobs: readonly PrintJobStatus[], lastOrderId: string | undefined): PrintJobStatus | undefined {
  return jobs.find(needsHelp) ?? jobs.find(({ orderId }) => orderId === lastOrderId)
}

/** The numbers of the other orders whose papers wait for their turn, the newest first. */
export function waitingBehind(job: PrintJobStatus, jobs: readonly PrintJobStatus[]): string[] {
  const waiting = jobs.filter(job => job.state === 'waiting' && !needsHelp(job) && !job.drawerPaper)
  return [...new Set(waiting.map(({ number }) => number))].filter(number => number !== job.number)
}
