import type { PrintStatus } from '#shared/paper/contract'
import type { Feed } from '../../data/replica'
import { isDone, type PrintJournal, type StoredJob } from './journal'
import type { Spool } from './spool'

export interface EnvelopeJob {
  /** Keeps waiting through any printer problem. @returns false if the cashier dismisses the job or `signal` aborts */
  cameOut(signal: AbortSignal): Promise<boolean>
}

/** Adds the job. If it is already in the journal, it resumes after its last confirmed piece. */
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
