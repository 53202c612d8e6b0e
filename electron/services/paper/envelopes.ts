import type { PrintStatus } from '#shared/paper/contract'
import type { Feed } from '../../data/replica'
import { isDone, type PrintJournal, type StoredJob } from './journal'
import type { Spool } from './spool'

export interface EnvelopeJob {
  /** Waits through every problem of the printer. @returns false if the cashier drops the job, or `signal` aborts */
  cameOut(signal: AbortSignal): Promise<boolean>
}

/** Adds the job, unless the journal has it: then it goes on after its last confirmed piece. */
export async function queueEnvelope(
  { spool, journal, desk }: { spool: Spool; journal: PrintJournal; desk: Feed<PrintStatus, PrintStatus> },
  job: StoredJob,
): Promise<EnvelopeJob> {
  const known = journal.jobs.get(job.jobId)
  if (!known || known.dismissed) await spool.add(job, { kick: false })
  else if (!isDone(known)) await spool.retry(job.jobId)
  return {
    async cameOut(signal) {
      for await (const _ of desk.follow(undefined, signal)) {
        const record = journal.jobs.get(job.jobId)
        if (record && isDone(record)) return !record.dismissed
      }
      return false
    },
  }
}
