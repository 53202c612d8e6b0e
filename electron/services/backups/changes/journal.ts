import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { bulkhead } from 'cockatiel'
import { newId } from '#shared/base/ids'
import { keepNewest } from '#shared/base/keep-newest'
import { type JournalFile, linesOf, openJournalFile } from '../../../platform/files/journal-file'
import { rewriteLines } from '../../../platform/files/rewrite-lines'
import type { Log } from '../../../platform/logging/log'
import { mkdir, rm } from '../../../platform/os/file-system'
import { idOf, type JournalledChange } from './change'

/** When the line was written, the till's watch had delivered all revisions up to `watched`. */
export type ChangeJournalLine = JournalledChange & { watched?: number | undefined }

/** The venue's changes, stored on this computer's disk. There is one file per process and day. */
export interface ChangeJournal {
  /** Does not wait for the disk. If the disk is full, the line stays in memory and is written with the next line. */
  note(line: ChangeJournalLine): void
  /** Everything journalled on this computer, including by commands. A change may appear twice. */
  lines(): AsyncGenerator<ChangeJournalLine>
  /** The lines of the till's newest non-empty file. */
  lastLines(): AsyncGenerator<ChangeJournalLine>
  rewrite(edit: (line: ChangeJournalLine) => ChangeJournalLine): Promise<void>
  /** Deletes the files for the days before `at`. */
  dropBefore(at: string): Promise<void>
  close(): Promise<void>
}

/**
 * A till receives each of its own transactions twice: in the response and through its watch. The two copies are at most
 * this many changes apart.
 */
const rememberedIds = 5_000

const dayOf = (at: string) => at.slice(0, 10)

export function openChangeJournal(ownDir: string, writer: 'till' | 'command', log: Log): ChangeJournal {
  const folder = join(ownDir, 'changes')
  const queue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const upkeep = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const noted = new Set<string>()
  const unwritten: ChangeJournalLine[] = []
  let open: { day: string; file: JournalFile<ChangeJournalLine> } | undefined
  let isFailing = false
  let isClosed = false

  const names = async () =>
    existsSync(folder)
      ? ((await readdir(folder).catch(skipped(folder))) ?? []).filter(name => name.endsWith('.ndjson')).sort()
      : []

  /** An unreadable file, such as one written by a command run as root, must not block start-up or recovery. */
  const skipped = (name: string) => (err: unknown) =>
    log.error(
      { 'event.action': 'changes-skipped', 'file.path': name, err },
      'could not use a change journal file',
    )

  async function* linesIn(name: string): AsyncGenerator<ChangeJournalLine> {
    try {
      yield* linesOf<ChangeJournalLine>(join(folder, name))
    } catch (error) {
      skipped(name)(error)
    }
  }

  async function openFile(day: string) {
    const name = `${day}.${newId()}.${writer}.ndjson`
    await mkdir(folder, { recursive: true, mode: 0o700 })
    return { day, name, file: await openJournalFile<ChangeJournalLine>(join(folder, name)) }
  }

  async function closeFile(): Promise<void> {
    const file = open?.file
    open = undefined
    await file?.close().catch(skipped(folder))
  }

  async function write(): Promise<void> {
    try {
      for (let [line] = unwritten; line; [line] = unwritten) {
        const day = dayOf(line.at)
        if (open?.day !== day) {
          await closeFile()
          open = await openFile(day)
        }
        open.file.append(line)
        unwritten.shift()
      }
      isFailing = false
    } catch (err) {
      if (!isFailing)
        log.error({ 'event.action': 'changes-unwritten', err }, 'could not write the change journal')
      isFailing = true
    }
  }

  return {
    note(line) {
      if (isClosed || noted.has(idOf(line))) return
      keepNewest(noted.add(idOf(line)), rememberedIds)
      unwritten.push(line)
      void queue.execute(write)
    },
    async *lines() {
      yield* [...unwritten]
      for (const name of await names()) yield* linesIn(name)
    },
    async *lastLines() {
      for (const name of (await names()).filter(one => one.endsWith('.till.ndjson')).reverse()) {
        let last: ChangeJournalLine | undefined
        for await (last of linesIn(name)) yield last
        if (last) return
      }
    },
    rewrite: edit =>
      upkeep.execute(async () => {
        // New lines go to a new file during the rewrite. If they were buffered in memory, a crash would lose them.
        const next = open && (await openFile(open.day).catch(() => undefined))
        const { former, closed } = await queue.execute(async () => {
          const former = open
          open = next
          for (const [at, line] of unwritten.entries()) unwritten[at] = edit(line)
          return { former, closed: (await names()).filter(name => name !== next?.name) }
        })
        await former?.file.close().catch(skipped(folder))
        for (const name of closed) await rewriteLines(join(folder, name), edit)
      }),
    dropBefore: at =>
      upkeep.execute(async () => {
        for (const name of await queue.execute(names))
          if (dayOf(name) < dayOf(at)) await rm(join(folder, name))
      }),
    close() {
      isClosed = true
      return upkeep.execute(() => queue.execute(() => write().then(closeFile)))
    },
  }
}
