import { mkdir, readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { z } from 'zod'
import { newId } from '#shared/base/ids'
import { untilAnswered } from '../cluster/until-answered'
import { readJsonFile, writeJsonFile } from '../files/json-file'
import type { Entry } from './book'
import type { Terminal } from './capability'

export type RecordsLater = Pick<Terminal, 'book' | 'log' | 'ownDir'>

const waitingEntry = z.looseObject({ actor: z.string(), subject: z.string(), action: z.string() })
const folderIn = (ownDir: string) => join(ownDir, 'waiting-records')

/**
 * Writes an audit record in the background, for actions that must also work while the cluster is full or has no quorum.
 * A record that has to wait is kept in a file, so that it outlasts a restart.
 */
export function recordLater(terminal: RecordsLater, entry: Entry, againMs = 2_000): void {
  void record(terminal, newId(), entry, againMs)
}

/** Takes up the records that an earlier run has left waiting. */
export async function recordWhatWaits(terminal: RecordsLater): Promise<void> {
  const folder = folderIn(terminal.ownDir)
  for (const name of await readdir(folder).catch(() => [])) {
    if (!name.endsWith('.json')) continue
    const entry = await readJsonFile(join(folder, name), waitingEntry).catch(err => missing(terminal, err))
    if (entry) void record(terminal, name.replace('.json', ''), entry as Entry)
  }
}

async function record(terminal: RecordsLater, operationId: string, entry: Entry, againMs = 2_000) {
  const folder = folderIn(terminal.ownDir)
  const path = join(folder, `${operationId}.json`)
  let kept: Promise<void> | undefined
  const onWait = () => {
    kept ??= mkdir(folder, { recursive: true })
      .then(() => writeJsonFile(path, entry))
      // Without the file, the record still waits as long as this till runs.
      .catch(() => {})
  }
  const write = () => terminal.book.administer({ operationId, compare: [], success: [], entry })
  try {
    await untilAnswered(write, { signal: new AbortController().signal, againMs, evenRefused: true, onWait })
    await kept
    await rm(path, { force: true })
  } catch (error) {
    if (!kept) missing(terminal, error, entry.action)
  }
}

const missing = ({ log }: RecordsLater, err: unknown, action?: string): undefined =>
  void log.error(
    { 'event.action': 'audit-record-missing', 'audit.action': action, err },
    'something is missing from the audit trail: the cluster did not take it',
  )
