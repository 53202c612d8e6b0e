import type { PrintStatus } from '#shared/paper/contract'
import type { Feed } from '../../data/replica'
import type { StoredJob } from './journal'
import type { PrintItem } from './printable'
import type { Spool } from './spool'

/** Forty tickets come out well within this time. */
const patienceMs = 90_000
const slipPatienceMs = 10_000

/**
 * Prints a job for which no cashier is there to mend the printer. A job that meets a problem is dropped, so that it
 * never comes out later for whoever stands there then.
 * @returns whether all of it came out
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

/** The same for a slip, which is in no journal. @returns whether it came out */
export async function printSlipNow(spool: Spool, piece: PrintItem): Promise<boolean> {
  await spool.look()
  return spool.printer().state === 'ready' && spool.slip(piece, AbortSignal.timeout(slipPatienceMs))
}
