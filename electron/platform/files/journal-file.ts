import { createReadStream, existsSync, writeFileSync } from 'node:fs'
import { truncate } from 'node:fs/promises'
import { createInterface } from 'node:readline'
import { coded, MessageError } from '#shared/languages/coded'
import type { Log } from '../logging/log'
import { open } from '../os/file-system'
import { linesBackwards } from './lines-backwards'
import { rewriteLines } from './rewrite-lines'

/** A file of JSON lines. */
export interface JournalFile<Line> {
  /** Once this returns, the line survives a process crash. It is flushed to disk shortly afterwards, or on `sync`. */
  append(line: Line): void
  /** Resolves when every line so far is on disk and safe from a power cut. */
  sync(): Promise<void>
  /** Like `rewriteLines`. Lines can be appended during the rewrite; `sync` then waits until they are in the new file. */
  rewrite(edit: (line: Line) => Line): Promise<void>
  close(): Promise<void>
}

/** Without an explicit `sync`, lines are flushed in a batch after this delay. */
const syncAfterMs = 100

/** Opens the file at `path` for appending, creating it if necessary. */
export async function openJournalFile<Line>(path: string): Promise<JournalFile<Line>> {
  let file = await open(path, 'a', 0o600)
  /** A failed write may have left a partial line, so the next write starts on a new line. */
  let torn = false
  let due: NodeJS.Timeout | undefined
  let rewriting: { done: Promise<void>; held: Line[] } | undefined

  async function sync(): Promise<void> {
    clearTimeout(due)
    due = undefined
    if (rewriting) await rewriting.done
    await file.datasync()
  }

  // Writes synchronously to the system's cache. This takes a few microseconds per line; a worker thread would take ten
  // times as long. Only the flush to disk is awaited.
  function append(line: Line): void {
    if (rewriting) return void rewriting.held.push(line)
    const text = `${torn ? '\n' : ''}${JSON.stringify(line)}\n`
    torn = true
    // Unlike `writeSync`, this throws if a nearly full disk accepts only part of the line.
    writeFileSync(file.fd, text)
    torn = false
    // A disk failure is reported by the next flush that is awaited.
    due ??= setTimeout(() => sync().catch(() => {}), syncAfterMs).unref()
  }

  /** Windows cannot replace an open file. */
  async function whileClosed(work: () => Promise<void>, held: Line[]): Promise<void> {
    try {
      await file.close()
      await work()
    } finally {
      file = await open(path, 'a', 0o600)
      rewriting = undefined
      for (const line of held) append(line)
    }
  }

  return {
    append,
    sync,
    rewrite: edit =>
      rewriteLines(path, edit, work => {
        const held: Line[] = []
        rewriting = { held, done: whileClosed(work, held) }
        return rewriting.done
      }),
    async close() {
      await sync()
      await file.close()
    },
  }
}

/**
 * Reads a journal's lines, treating a missing file as empty. Skips lines that are not JSON, including a last line that is
 * still being written.
 * @param start the byte offset of the first line to read
 * @throws Error if a line's `v` is above 1. Later releases use this to mark lines that must not be skipped
 */
export async function* linesOf<Line>(path: string, log?: Log, start = 0): AsyncGenerator<Line> {
  if (!existsSync(path)) return
  let number = 0
  for await (const text of textsOf(path, start)) {
    number++
    if (text === '') continue
    let line: Line
    try {
      line = JSON.parse(text)
    } catch {
      log?.error(
        {
          'event.action': 'journal-unreadable-line',
          'file.path': path,
          'file.line': number,
          ...(start > 0 && { 'file.offset': start }),
        },
        'skipped an unreadable line in a journal',
      )
      continue
    }
    if (Object(line).v > 1) throw new MessageError(coded.start.writtenByNewer(path))
    yield line
  }
}

/** Closes the file even if the reader stops early. */
async function* textsOf(path: string, start: number): AsyncGenerator<string> {
  const input = createReadStream(path, { start })
  try {
    yield* createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY })
  } finally {
    input.destroy()
  }
}

/** Truncates a partial line left by a crash, so that the next write starts on a new line. */
export async function cutTornLine(path: string, log: Log): Promise<void> {
  let torn: { bytes: Buffer; start: number } | undefined
  for await (torn of linesBackwards(path)) break
  if (!torn?.bytes.length) return
  log.warn(
    { 'event.action': 'journal-torn-line', 'file.path': path },
    'removed an incomplete line from the end of a journal',
  )
  await truncate(path, torn.start)
}
