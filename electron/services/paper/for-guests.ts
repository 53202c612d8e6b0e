import type { PrintStatus } from '#shared/paper/contract'
import type { Feed } from '../../data/replica'
import type { StoredJob } from './journal'
import type { PrintItem } from './printable'
import type { Spool } from './spool'

/** Forty tickets print well within this time. */
const patienceMs = 90_000
const slipPatienceMs = 10_000

/**
 * Prints a job with no cashier on hand to fix the printer. If there is a problem, the job is dropped, so that it never
 * prints later in front of another customer.
 * @returns whether the whole job was printed
 */
export async function printNow(
  spool: Spool,
  desk: Feed<PrintStatus, PrintStatus>,
  job: StoredJob,
): Promise<boolean> {
  await spool.add(job, { kick: false })
  for await (const { value } of desk.follow(undefined, AbortSignal.timeout(patienceMs))) {
    const { state, problem = 'slow' } = value.jobs.find(({ jobId }) => jobId === job.jobId) ?? {}
    if (state === 'printed') return true
    if (state === undefined) return false
    if (state === 'failed' || state === 'unsure' || problem !== 'slow') break
  }
  await spool.dismiss(job.jobId)
  return false
}

/** Like `printNow`, for a slip, which is not journalled. @returns whether it was printed */
export async function printSlipNow(spool: Spool, piece: PrintItem): Promise<boolean> {
  await spool.look()
  return spool.printer().state === 'ready' && spool.slip(piece, AbortSignal.timeout(slipPatienceMs))
}
