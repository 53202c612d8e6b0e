import { existsSync } from 'node:fs'
import type { CardOutcome } from '#shared/cards/card-terminal'
import { Refusal } from '#shared/contract/refusals'
import { linesOf, openJournalFile } from '../../platform/files/journal-file'
import { writeWhole } from '../../platform/files/write-whole'
import type { Log } from '../../platform/logging/log'
import type { CardTraceMark, Task } from './driver'

/** The till's record of one card terminal task. */
export interface CardJournalEntry {
  taskId: string
  task: Task
  order?: { orderId: string; number: string }
  /** Epoch milliseconds of the last change. */
  at: number
  /** Set just before the task is sent, and cleared when the terminal reports the outcome. */
  sentAfter?: CardTraceMark | undefined
  /** The outcome of the last attempt. */
  outcome?: CardOutcome | undefined
  /** For a refund: the cashier confirmed that the card was refunded manually. */
  isByHand?: boolean
  /** For an Interac refund: the user who asked for it. */
  by?: string
  /** For an end-of-day task: the till's own total, the business day of its last payment, and the user who closes the day. */
  closes?: { tillMinor: number; day: string; by: string }
}

/** The tasks of a till's card terminal. Each line is a complete entry that supersedes earlier lines for the same task. */
export interface CardJournal {
  get(taskId: string): CardJournalEntry | undefined
  /** Ordered by last change, oldest first. */
  all(): CardJournalEntry[]
  /** The entry is visible to `get` immediately, and is on disk when this resolves. @throws Refusal `DISK_FAILED` */
  put(entry: Omit<CardJournalEntry, 'at'>): Promise<void>
  close(): Promise<void>
}

export const isDone = (entry: CardJournalEntry | undefined): boolean => entry?.outcome?.is === 'done'
export const isOwed = (entry: CardJournalEntry): boolean =>
  entry.task.does === 'give-back' && !isDone(entry) && !entry.isByHand

/** How long the journal keeps a settled task. */
export const keptMs = 90 * 24 * 60 * 60_000

/** Opens the journal, and drops the settled entries that are ninety days older than the trusted time, if there is one. */
export async function openCardJournal(
  path: string,
  log: Log,
  now: () => number,
  trustedMs: number | undefined,
): Promise<CardJournal> {
  const entries = new Map<string, CardJournalEntry>()
  const take = (entry: CardJournalEntry) => {
    entries.delete(entry.taskId)
    entries.set(entry.taskId, entry)
  }
  for await (const entry of linesOf<CardJournalEntry>(path, log)) take(entry)
  if (existsSync(path)) {
    for (const entry of entries.values())
      if (entry.at < (trustedMs ?? 0) - keptMs && !entry.sentAfter && !isOwed(entry))
        entries.delete(entry.taskId)
    await writeWhole(path, [...entries.values()].map(entry => `${JSON.stringify(entry)}\n`).join(''))
  }
  const file = await openJournalFile<CardJournalEntry>(path)
  return {
    get: taskId => entries.get(taskId),
    all: () => [...entries.values()],
    async put(changed) {
      const entry = { ...changed, at: now() }
      take(entry)
      try {
        file.append(entry)
        await file.sync()
      } catch (cause) {
        throw new Refusal('DISK_FAILED', {}, { cause })
      }
    },
    close: file.close,
  }
}
