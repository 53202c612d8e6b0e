import type { DocumentSubject } from '#shared/drawers/paper/index'
import type { Place } from '#shared/orders/order'
import { cutTornLine, linesOf, openJournalFile } from '../../platform/files/journal-file'
import { writeWhole } from '../../platform/files/write-whole'
import type { Log } from '../../platform/logging/log'

/** A print job for an order. Its pieces are a header slip, the tickets for these places, the gift cards and then the receipt. */
export interface StoredJob {
  jobId: string
  orderId: string
  number: string
  /** Whether a slip with the customer's name is printed first. */
  hasHeader?: boolean
  /** The places, each with the issue number of its printed ticket. */
  places: (Place & { issue?: number })[]
  /** The gift cards' positions in the order's goods. */
  gifts?: number[]
  receipt: boolean
  /** If the job prints a receipt, the number of the order's newest receipt when the job was created. */
  receiptNumber?: string | undefined
  /** Whether that receipt is a refund receipt. */
  isRefund?: boolean
  at: string
  /** Set if the job is for a cash drawer document. `orderId` is then empty, and the document replaces the receipt. */
  drawer?: { subject: DocumentSubject; isCopy: boolean }
}

/** A job and its progress. Pieces below `printed` have definitely been printed, and those up to `sent` may have been printed. */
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

/** How many recent jobs the terminal remembers, so that it knows what it has already printed. */
const rememberedJobs = 5_000
/** How long a finished job is remembered: 90 days. */
const rememberedMs = 90 * 86_400_000
/** The journal remembers a document for at least this long. An older document that is not in the journal is treated as a copy. */
export const certainMs = 24 * 3_600_000

/**
 * The terminal's local record of what it has printed. Each piece is recorded on disk before its first byte is sent. After
 * a crash, the terminal can tell which pieces may have been printed, and prompts the cashier instead of reprinting them.
 */
export interface PrintJournal {
  readonly jobs: ReadonlyMap<string, JobRecord>
  /** Resolves when the job is safely on disk. */
  pending(job: StoredJob): Promise<void>
  /** Records that this many pieces may have been printed. Resolves when that is safely on disk. */
  sent(jobId: string, pieces: number): Promise<void>
  /** Written immediately, and flushed to disk a moment later. */
  confirmed(jobId: string, pieces: number): void
  dismissed(jobId: string): Promise<void>
  close(): Promise<void>
}

export const piecesOf = ({ hasHeader, places, gifts = [], receipt }: StoredJob) =>
  (hasHeader ? 1 : 0) + places.length + gifts.length + (receipt ? 1 : 0)

/** Whether the job is fully printed or dismissed. */
export const isDone = ({ job, printed, dismissed }: JobRecord) => dismissed || printed >= piecesOf(job)

/**
 * Opens or creates the journal at `path`. A line left incomplete by a crash is discarded, since its piece was never sent.
 * Old finished jobs are removed from the file. Unfinished jobs are kept, however old they are.
 * @param now the trusted time in milliseconds since the epoch, if there is one
 */
export async function openPrintJournal(
  path: string,
  log: Log,
  now: number | undefined,
): Promise<PrintJournal> {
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
    if (isDone(record) && (now ?? 0) - Date.parse(record.job.at) > rememberedMs) forget(jobId)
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

/** If the disk is full, the file is left unchanged. */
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
