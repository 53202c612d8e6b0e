import type { DocumentSubject } from '#shared/drawers/paper/index'
import type { Place } from '#shared/orders/order'
import { cutTornLine, linesOf, openJournalFile } from '../../platform/files/journal-file'
import { writeWhole } from '../../platform/files/write-whole'
import type { Log } from '../../platform/logging/log'

/** A print job for an order. Its pieces of paper are a header slip, the tickets for these places, the gift cards, then the receipt. */
export interface StoredJob {
  jobId: string
  orderId: string
  number: string
  /** A slip with the guest's name comes first. */
  hasHeader?: boolean
  /** With the issue each was printed at. */
  places: (Place & { issue?: number })[]
  /** Positions in the order's goods. */
  gifts?: number[]
  receipt: boolean
  /** The number of the order's newest receipt when the job was made, if the job prints that. */
  receiptNumber?: string | undefined
  /** That receipt is a refund's own. */
  isRefund?: boolean
  at: string
  /** The job is for a paper of the drawer instead: `orderId` is empty, and this takes the place of the receipt. */
  drawer?: { subject: DocumentSubject; isCopy: boolean }
}

/** A job and how far it got. Pieces below `printed` are out; those up to `sent` may be. */
export interface JobRecord {
  job: StoredJob
  sent: number
  printed: number
  dismissed: boolean
}

type PrintJournalLine =
  | { t: 'pending'; job: StoredJob }
  | { t: 'sent' | 'confirmed'; jobId: string; pieces: number }
  | { t: 'dismissed'; jobId: string }

/** How many recent jobs are remembered, to know what this terminal has already printed. */
const rememberedJobs = 5_000
/** How long a finished job is remembered: 90 days. */
const rememberedMs = 90 * 86_400_000
/** For so long the journal certainly remembers a paper. After that, a paper that it does not know is a copy. */
export const certainMs = 24 * 3_600_000

/**
 * The terminal's own memory of what it printed. A piece of paper is written down, on disk, before its first byte
 * leaves: after a crash the terminal knows which may have come out, and asks a person instead of printing them again.
 */
export interface PrintJournal {
  readonly jobs: ReadonlyMap<string, JobRecord>
  /** Resolves when the job is safely on disk. */
  pending(job: StoredJob): Promise<void>
  /** Records that this many pieces may have been printed. Resolves when that is safely on disk. */
  sent(jobId: string, pieces: number): Promise<void>
  /** Written at once; reaches the disk a moment later. */
  confirmed(jobId: string, pieces: number): void
  dismissed(jobId: string): Promise<void>
  close(): Promise<void>
}

export const piecesOf = ({ hasHeader, places, gifts = [], receipt }: StoredJob) =>
  (hasHeader ? 1 : 0) + places.length + gifts.length + (receipt ? 1 : 0)

/** Whether the job is fully printed or dismissed. */
export const isDone = ({ job, printed, dismissed }: JobRecord) => dismissed || printed >= piecesOf(job)

/**
 * Opens (or creates) the journal at `path`. A line torn by a crash is cut off; its piece was never sent. Old finished
 * jobs are removed from the file. Unfinished jobs stay, however old they are.
 * @param now milliseconds since the epoch
 */
export async function openPrintJournal(path: string, log: Log, now: number): Promise<PrintJournal> {
  const jobs = new Map<string, JobRecord>()
  let forgotten = 0
  const forget = (jobId: string) => {
    jobs.delete(jobId)
    forgotten++
  }
  const take = (line: PrintJournalLine) => {
    if (line.t === 'pending') {
      jobs.delete(line.job.jobId)
      jobs.set(line.job.jobId, { job: line.job, sent: 0, printed: 0, dismissed: false })
      for (const [jobId, oldest] of jobs) {
        if (jobs.size <= rememberedJobs) break
        if (isDone(oldest)) forget(jobId)
      }
      return
    }
    const record = jobs.get(line.jobId)
    if (!record) return
    if (line.t === 'dismissed') record.dismissed = true
    else if (line.t === 'sent') record.sent = line.pieces
    else record.printed = line.pieces
  }
  await cutTornLine(path, log)
  for await (const line of linesOf<PrintJournalLine>(path, log)) take(line)
  for (const [jobId, record] of jobs)
    if (isDone(record) && now - Date.parse(record.job.at) > rememberedMs) forget(jobId)
  if (forgotten > 0) await rewrite(path, [...jobs.values()].flatMap(linesAbout), log)

  const file = await openJournalFile<PrintJournalLine>(path)
  const append = (line: PrintJournalLine) => {
    file.append(line)
    take(line)
  }
  return {
    jobs,
    async pending(job) {
      append({ t: 'pending', job })
      await file.sync()
    },
    async sent(jobId, pieces) {
      append({ t: 'sent', jobId, pieces })
      await file.sync()
    },
    confirmed: (jobId, pieces) => append({ t: 'confirmed', jobId, pieces }),
    async dismissed(jobId) {
      append({ t: 'dismissed', jobId })
      await file.sync()
    },
    close: () => file.close(),
  }
}

function linesAbout({ job, sent, printed, dismissed }: JobRecord): PrintJournalLine[] {
  const { jobId } = job
  return [
    { t: 'pending', job },
    ...(sent > 0 ? [{ t: 'sent' as const, jobId, pieces: sent }] : []),
    ...(printed > 0 ? [{ t: 'confirmed' as const, jobId, pieces: printed }] : []),
    ...(dismissed ? [{ t: 'dismissed' as const, jobId }] : []),
  ]
}

/** A disk that is full leaves the file as it was. */
async function rewrite(path: string, lines: readonly PrintJournalLine[], log: Log): Promise<void> {
  try {
    await writeWhole(path, lines.map(line => `${JSON.stringify(line)}\n`).join(''))
  } catch (error) {
    log.warn(
      { 'event.action': 'journal-not-shortened', 'file.path': path, err: error },
      'could not shorten the print journal',
    )
  }
}
