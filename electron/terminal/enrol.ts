import { setTimeout as pause } from 'node:timers/promises'
import { isAwaited } from '#shared/backups/awaited'
import { coded, MessageError } from '#shared/languages/coded'
import { type Connection, type KeyValue, needsMending } from '../cluster/etcd/model'
import { absent, put, unchanged } from '../cluster/etcd/txn'
import { untilAnswered } from '../cluster/etcd/until-answered'
import {
  keyspace,
  prefixEnd,
  releaseFormatVersion,
  type StoredPresence,
  type StoredTerminal,
} from '../data/keyspace'
import { type Clock, instantOf } from '../platform/clock'
import { readFormatVersion } from './format-version'
import type { PersistedValue } from './kept'
import { isUnanswered } from './refusing'
import type { Uses } from './uses'

/** This terminal cannot use the identity in its folder. The message is for the person at the machine. */
export class EnrolmentFailure extends MessageError {
  override readonly name = 'EnrolmentFailure'
}

/** A data folder: host and path, and an id that distinguishes computers with the same name. */
type DataFolder = Pick<StoredTerminal, 'folder' | 'folderId' | 'hostedBy'>

/** Where a terminal keeps its own id. */
export interface TerminalFolder extends DataFolder {
  id: PersistedValue<string>
}

/**
 * The id of this folder's terminal. A folder without one is enrolled under the next free number (`T01`, `T02`…).
 * Concurrent enrolments get different numbers, because the key is only created if it is absent.
 * @throws EnrolmentFailure before anything is written, if the venue's data format is newer than this release
 */
export async function enrol(
  connection: Connection,
  { id, ...folder }: TerminalFolder,
  clock: Clock,
): Promise<string> {
  const v = await readFormatVersion(connection)
  if (v > releaseFormatVersion) throw new EnrolmentFailure(coded.start.venueIsNewer())
  const known = await id.read()
  if (known) {
    await ensureEnrolled(connection, { ...newTerminal(known, folder, clock), v })
    return known
  }
  const { lastNumber, ...afterRestore } = await readEnrolled(connection)
  for (let number = lastNumber + 1; ; number++) {
    const terminalId = `T${String(number).padStart(2, '0')}`
    const record = { ...newTerminal(terminalId, folder, clock), ...afterRestore, v }
    if (!(await ensureEnrolled(connection, record))) continue
    await id.write(terminalId)
    return terminalId
  }
}

/**
 * A till that founded its venue was enrolled without a folder id. If it rejoins by invitation, it needs one to be matched
 * with that invitation. A failure does not stop the till, which tries again at its next start.
 */
export async function recordFolderId(
  { connection, terminalId, log }: Uses<'connection' | 'terminalId' | 'log'>,
  { folder, folderId }: DataFolder,
): Promise<void> {
  const key = keyspace.terminal.key(terminalId)
  try {
    const kv = await connection.get(key)
    const till = kv && keyspace.terminal.edit(kv)
    if (!kv || till?.folder !== folder || till.folderId) return
    const value = keyspace.terminal.encode({ ...till, folderId })
    await connection.txn({ compare: [unchanged(key, kv.modRevision)], success: [put(key, value)] })
  } catch (err) {
    log.warn({ 'event.action': 'folder-id-not-recorded', err }, 'could not record this till’s folder id')
  }
}

interface StayEnrolledOptions extends Uses<'connection' | 'replica' | 'terminalId' | 'clock' | 'log'> {
  folder: DataFolder
}

/**
 * Enrols a running terminal again with the same details, if the cluster is restored from a backup that predates its
 * enrolment. Otherwise, the next new terminal would get its number.
 * @returns a function that stops watching for restores
 */
export function stayEnrolled(options: StayEnrolledOptions): () => void {
  const { connection, replica, terminalId, folder, clock, log } = options
  let last = replica.state.terminals.get(terminalId)
  const stopping = new AbortController()
  const stopListening = replica.onChange(({ anew }) => {
    const now = replica.state.terminals.get(terminalId)
    last = now ?? last
    if (!anew || now) return
    const record = last ?? newTerminal(terminalId, folder, clock)
    untilAnswered(() => ensureEnrolled(connection, record), stopping).catch((error: unknown) => {
      if (stopping.signal.aborted) return
      log.error(
        { 'event.action': 'not-enrolled-again', err: error },
        'could not re-enrol this till; will try again at the next start',
      )
    })
  })
  return () => {
    stopListening()
    stopping.abort()
  }
}

/**
 * How many numbers to skip after the number of a till that the cluster is waiting for. They may belong to tills that are
 * missing from a restored backup.
 */
const leftToUnknown = 9

async function readEnrolled(connection: Connection) {
  const prefix = keyspace.terminal.prefix()
  const { kvs, clusterId } = await connection.range(prefix, prefixEnd(prefix))
  const tills = kvs.map(({ key, value }) => {
    const till = keyspace.terminal.decode(value)
    const gap = till.ok && isAwaited(till.value, clusterId) ? leftToUnknown : 0
    const number = Number(/^terminal:T(\d+)$/.exec(key)?.[1] ?? 0) + gap
    return { number, isAbsent: gap > 0 || (till.ok && till.value.isPaperDue) }
  })
  return {
    lastNumber: Math.max(0, ...tills.map(({ number }) => number)),
    ...(tills.some(({ isAbsent }) => isAbsent) && { ownPaperDueIn: clusterId }),
  }
}

const newTerminal = (terminalId: string, folder: DataFolder, clock: Clock): StoredTerminal => ({
  terminalId,
  name: terminalId,
  ...folder,
  enrolledAt: instantOf(clock),
  firstLevel: releaseFormatVersion,
})

/** Creates the terminal's key if it is absent. @returns whether the key belongs to this folder. */
async function ensureEnrolled(connection: Connection, terminal: StoredTerminal): Promise<boolean> {
  const key = keyspace.terminal.key(terminal.terminalId)
  const value = keyspace.terminal.encode(terminal)
  const isOurs = async () => {
    const kv = await connection.get(key)
    if (!kv) return undefined
    const { folder, folderId } = keyspace.terminal.read(kv)
    return folder === terminal.folder && folderId === terminal.folderId
  }
  // A full cluster rejects a write even if its condition is false.
  const known = await isOurs()
  if (known !== undefined) return known
  try {
    const { succeeded } = await connection.txn({ compare: [absent(key)], success: [put(key, value)] })
    if (succeeded) return true
  } catch (error) {
    if (!isUnanswered(error)) throw error
    // The key shows whether our write succeeded. If it is absent, a full cluster would refuse any other number too.
    if (needsMending(error) && (await isOurs()) === undefined) throw error
  }
  return (await isOurs()) ?? false
}

/** How long a presence key that another folder left under our id can take to expire. */
const patienceMs = 20_000
const againMs = 250

/** The ids of this folder's current and previous runs. The previous run's presence key may still exist. */
interface Lives {
  now: string
  last: string | undefined
}

/**
 * Waits until no other folder has a presence key under this terminal's id.
 * @returns this folder's own earlier presence key, if it still exists
 * @throws EnrolmentFailure if a copy of this folder is running elsewhere.
 */
export async function untilNobodyElse(
  connection: Connection,
  { terminalId, folder }: Pick<StoredPresence, 'terminalId' | 'folder'>,
  lives: Lives,
  clock: Clock,
): Promise<KeyValue | undefined> {
  const giveUpAt = clock.monotonic() + patienceMs
  for (;;) {
    const kv = await connection.get(keyspace.presence.key(terminalId))
    const holder = kv && keyspace.presence.read(kv)
    const isOwn = !holder?.life || holder.life === lives.now || holder.life === lives.last
    if (!holder || (holder.folder === folder && isOwn)) return kv
    if (clock.monotonic() >= giveUpAt)
      throw new EnrolmentFailure(coded.start.runsTwice(terminalId, holder.folder))
    await pause(againMs)
  }
}

/**
 * Writes this terminal's presence key, if it is absent or left over from this folder's previous run.
 * @returns the key's revision
 * @throws EnrolmentFailure if a copy of this folder is running elsewhere.
 */
export async function claimPresence(
  connection: Connection,
  presence: Pick<StoredPresence, 'terminalId' | 'folder' | 'runsNodes' | 'version' | 'level' | 'notifies'> & {
    leaseId: string
  },
  lives: Lives,
  clock: Clock,
): Promise<number> {
  const { leaseId, ...who } = presence
  const key = keyspace.presence.key(who.terminalId)
  for (;;) {
    const before = await untilNobodyElse(connection, presence, lives, clock)
    const sign = { ...who, life: lives.now, clock: instantOf(clock), beat: 0 }
    const { succeeded, revision } = await connection.txn({
      compare: [unchanged(key, before?.modRevision ?? 0)],
      success: [put(key, keyspace.presence.encode(sign), { leaseId })],
    })
    if (succeeded) return revision
    await pause(againMs)
  }
}
