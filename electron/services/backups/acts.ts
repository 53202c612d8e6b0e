import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import type { Backup, BackupTask } from '#shared/backups/contract'
import type { BackupFile } from '#shared/backups/restoring'
import { coded, messageIn } from '#shared/languages/coded'
import { type CheckedBackup, checkBackupAside } from '../../checks/audit/checker-process'
import { usualWay } from '../../checks/audit/giving-way'
import { isAnotherVenue } from '../../checks/audit/venue-marks'
import { BackupFailure } from '../../cluster/etcd/backup/failure'
import { prepareReplacement } from '../../cluster/etcd/backup/replace-cluster'
import type { EtcdBinary, RestartableCluster } from '../../cluster/etcd/local'
import { ClusterFailure, needsMending, type Op } from '../../cluster/etcd/model'
import { untilAnswered } from '../../cluster/etcd/until-answered'
import { requireNodeAgent } from '../../cluster/node-agent'
import { keyspace } from '../../data/keyspace'
import { settingOf } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import type { AuditLogEntry } from '../../terminal/audit-log'
import type { Home } from '../../terminal/home'
import { type RecordsLater, recordLater } from '../../terminal/record-later'
import { trustedNowMs } from '../../terminal/trusted-date'
import type { TerminalParts } from '../../terminal/uses'
import { isBy, listBackups, nameOf, removeBackup, type Taker, writeNote } from './folder'
import { lastVerified } from './last-verified'
import { ownerIdOf, ownerStays } from './owner-id'
import { asTheyAre, restoredStep, tellRestored } from './restored-step'
import { restoreAt } from './restoring/at-node-agent'
import type { RestoreRequest } from './restoring/files'
import { marksIn } from './restoring/identity'
import { expectNotRunning } from './restoring/running-elsewhere'
import { outdated } from './rotation'
import { saveBackupAside } from './saver-process'
import { whileAnswering } from './while-answering'

/** A backup that has just been verified. */
export interface ToRestore extends RestoreRequest {
  folder: string
  backup: BackupFile
  checked: CheckedBackup
  /** Absent if no user was signed in. */
  by: string | undefined
}

export interface ActsOptions extends TerminalParts, RecordsLater {
  dataDir: string
  home: Omit<Home, 'nodes'> & { readonly nodes?: Pick<RestartableCluster, 'restart' | 'undone'> | undefined }
  /** Returns an etcd binary that can open this backup. */
  binary(backup: string): Promise<EtcdBinary>
  /** The timeout for each operation on the backup folder. */
  patienceMs?: number
  /** The timeout for verifying a backup, which reads the whole file. */
  checkWithinMs?: number
}

/** The context of one backup operation: its user, its folder and its progress callback. */
export interface BackupRunOptions {
  by: string
  folder: string
  /** Where the folder's drive must be mounted, if that is known. */
  mountPoint?: string | undefined
  signal: AbortSignal
  onStep(step: BackupTask['step'], share?: number): void
}

type BackupFindings = NonNullable<Backup['found']>

/** Each backup operation is recorded in the audit trail. Operations throw BackupFailure, LocalClusterFailure and ClusterFailure. */
export function createActs(options: ActsOptions) {
  const { connection, replica, auditLog, terminalId, clock, log, binary, dataDir, home } = options
  const { patienceMs = 15_000, checkWithinMs = 20 * 60_000 + usualWay.restsAtMostMs } = options

  async function save({ folder, mountPoint, signal, onStep }: BackupRunOptions): Promise<Backup & Taker> {
    onStep('saving')
    const taker = { terminalId, ownerId: await ownerIdOf(connection, replica) }
    // Whole seconds, as in the file name.
    const at = Math.floor(clock.now() / 1_000) * 1_000
    const name = nameOf(at, taker)
    // A computer that runs a node backs up its own node, to save network traffic.
    const own = home.nodeAgent?.state().ownEndpoint
    const access = { ...connection.access, ...(own && { endpoints: [own] }) }
    const toSave = { folder, mountPoint, name, taker, access, patienceMs }
    const onProgress = (share: number) => onStep('saving', share)
    const bytes = await saveBackupAside(toSave, { log, signal, onProgress })
    return { name, ...taker, takenAt: new Date(at).toISOString(), bytes }
  }

  async function tryOut(path: string, signal: AbortSignal, isNew = false): Promise<CheckedBackup> {
    const { namespace, credentials } = connection.access
    // When an older backup is checked, a user is waiting to restore it.
    const beside = isNew ? connection.access : undefined
    const toCheck = { path, binary: await binary(path), namespace, credentials, isNew, beside }
    // A hung disk blocks the reader, and later backups would queue behind this one.
    const late = AbortSignal.timeout(checkWithinMs)
    return checkBackupAside(toCheck, log, AbortSignal.any([signal, late])).catch((error: unknown) => {
      throw late.aborted ? new BackupFailure('silent', coded.backup.tooSlow(path)) : error
    })
  }

  async function note(
    folder: string,
    name: string,
    { house: _house, ...found }: CheckedBackup,
  ): Promise<BackupFindings> {
    const noted = { at: instantOf(clock), ...found }
    await whileAnswering(folder, patienceMs, () => writeNote(join(folder, name), noted))
    return noted
  }

  /** The write that announces a verified backup to every till. */
  function telling(
    folder: string,
    { takenAt, bytes, terminalId: taker = terminalId }: BackupFile,
    { revision, keys, violations }: Pick<BackupFindings, 'revision' | 'keys' | 'violations'>,
    oldestAt?: string,
  ): Op[] {
    const verified = { takenAt, terminalId: taker, folder, revision, bytes, keys, oldestAt }
    return violations > 0 ? [] : [lastVerified(verified)]
  }

  return {
    tryOut,

    /** Takes a backup, verifies it, and deletes outdated backups. @returns its path */
    async backUp(way: BackupRunOptions, dayOf: (at: number) => number): Promise<string> {
      const { by, folder } = way
      const backup = await save(way)
      const { name } = backup
      try {
        way.onStep('checking')
        const found = await note(folder, name, await tryOut(join(folder, name), way.signal, true))
        const { size: bytes } = await whileAnswering(folder, patienceMs, () => stat(join(folder, name)))
        const kept = await whileAnswering(folder, patienceMs, () => listBackups(folder))
        const oldestAt = kept.findLast(({ ownerId }) => ownerId === backup.ownerId)?.takenAt
        const entry: AuditLogEntry = {
          actor: by,
          action: 'backup-made',
          subject: keyspace.config.backup.key(),
          detail: { name, folder, bytes, ...found },
        }
        const success = telling(folder, { ...backup, bytes }, found, oldestAt)
        await auditLog.administer({ compare: [], success, entry }).catch((error: unknown) => {
          // The backup is still valid even if the store is full or the nodes are unavailable.
          const isAway = error instanceof ClusterFailure && error.kind === 'unavailable'
          if (!isAway && !needsMending(error)) throw error
          recordLater(options, entry)
        })
        return join(folder, name)
      } finally {
        // Rotate even if verification failed, or unverified backups would fill the disk.
        if (trustedNowMs(options) !== undefined)
          await whileAnswering(folder, patienceMs, () => rotate(folder, backup, dayOf))
      }
    },

    /**
     * Replaces the cluster with a backup. The cluster's old data is kept.
     * @returns `prepared` if the backup is from another venue. This terminal must never see that venue, so the caller
     * restarts the terminal, and the cluster is replaced during the restart.
     */
    async restore(way: BackupRunOptions, wanted: ToRestore): Promise<'replaced' | 'prepared'> {
      const { signal, onStep } = way
      const { folder, backup, checked, by, restoreId } = wanted
      const { takenAt, name } = backup
      const isForeign = isAnotherVenue(checked.house, marksIn(replica))
      if (isForeign && !wanted.evenIfRunning) await expectNotRunning(checked.house, log)
      // Back up first, so that a mistaken restore can be undone. If the cluster is down, only its old data is kept. When
      // switching venues, back up to the data folder, because the other venue does not know this venue's backup folder. A
      // venue without staff has nothing to back up.
      if (by !== undefined)
        await save(
          isForeign ? { ...way, folder: join(dataDir, 'backups'), mountPoint: undefined } : way,
        ).catch((error: unknown) =>
          log.warn(
            { 'event.action': 'backup-failed', err: error },
            'could not back up the current data; restoring anyway',
          ),
        )
      const isListed = folder === way.folder && backup.ownerId !== undefined
      if (isListed && !backup.found) await note(folder, name, checked)
      const owed = (aside: string | undefined) => {
        // The guided restore promises that sales are recovered automatically.
        const restored = {
          at: instantOf(clock),
          takenAt,
          aside,
          restoreId,
          recovers: restoreId !== undefined,
        }
        const from = { name, revision: checked.revision }
        // A backup contains no record of itself. A file that was not named by a till has no reliable timestamp.
        const ofItself = backup.ownerId === undefined ? [] : telling(folder, backup, checked)
        if (isForeign) return restoredStep(restored, from, ofItself)
        const known = settingOf(replica.state, 'backup')
        return restoredStep({ ...restored, by }, from, [
          ...(known && known.takenAt >= takenAt ? [lastVerified(known)] : ofItself),
          ...[...replica.state.terminals.values()].map(asTheyAre),
          ...ownerStays(replica, backup),
        ])
      }
      const { nodes: cluster, nodeAgent } = home
      if (!cluster) {
        onStep('replacing')
        await restoreAt(requireNodeAgent(nodeAgent), {
          path: join(folder, name),
          owed: owed(undefined),
          seen: replica.state.revision,
        })
        return isForeign ? 'prepared' : 'replaced'
      }
      onStep('preparing')
      await prepareReplacement(join(folder, name), {
        dataDir,
        binary: await binary(join(folder, name)),
        revision: checked.revision,
        seen: replica.state.revision,
        at: new Date(clock.now()),
        log,
        owed,
        onProgress: (done, total) => onStep('preparing', done / total),
      })
      signal.throwIfAborted()
      onStep('replacing')
      if (isForeign) return 'prepared'
      await cluster.restart().catch((error: Error) => {
        throw new BackupFailure('stopped', messageIn(error), { cause: error })
      })
      if (cluster.undone !== undefined) throw new BackupFailure('undone', cluster.undone)
      return 'replaced'
    },

    /** Records the restore in the restored cluster, even if the process that ran it was killed before doing so. */
    finishRestore: (signal: AbortSignal): Promise<void> =>
      untilAnswered(() => tellRestored(dataDir, auditLog, terminalId), { signal }),
  }
}

/** Deletes outdated backups, but only this till's own. */
/** @param newest the backup that has just been taken. One with a later date was taken while the clock was wrong. */
async function rotate(folder: string, newest: Backup & Taker, dayOf: (at: number) => number): Promise<void> {
  const own = (await listBackups(folder)).filter(one => isBy(newest, one))
  const taken = own.map(({ name, takenAt, found }) => ({
    name,
    at: Date.parse(takenAt),
    isGood: found?.violations === 0,
  }))
  for (const { name } of outdated(taken, dayOf, Date.parse(newest.takenAt))) await removeBackup(folder, name)
}
