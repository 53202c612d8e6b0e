import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { bulkhead } from 'cockatiel'
import { isDatedAhead, isOfAnotherVenue } from '#shared/backups/backups'
import type { Backup, BackupsState, BackupTask } from '#shared/backups/contract'
import type { MissingSales } from '#shared/backups/lost-sale'
import type { RestoreProgress } from '#shared/backups/restoring'
import { businessDays } from '#shared/base/business-day'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { BackupFailure } from '../../cluster/etcd/backup/failure'
import { revisionsToSkip } from '../../cluster/etcd/backup/revisions-to-skip'
import { removeLeftCopies } from '../../cluster/etcd/backup/throw-away'
import type { HealthWatch } from '../../cluster/etcd/health'
import {
  conflictsIn,
  lostSalesIn,
  type ObservableState,
  restoreEpochIn,
  settingOf,
  toldState,
} from '../../data/replica'
import { instantOf } from '../../platform/clock'
import { readTypedPath } from '../../platform/os/typed-path'
import { takeTurn } from '../../terminal/cluster-turn'
import type { PersistedValue } from '../../terminal/kept'
import { type ActsOptions, type BackupRunOptions, createActs, type ToRestore } from './acts'
import { restoreCommands } from './commands'
import { type ConflictDecisions, type ConflictOptions, createConflictDecisions } from './conflicts'
import { listBackups } from './folder'
import { requireAnswer } from './folder-answers'
import { lastVerifiedIn, tellLastVerified } from './last-verified'
import { createLostSales, type LostSales } from './lost-sales'
import { tellMissing } from './missing'
import { isOwnDisk, mountPointOf, requireMounted } from './mount-point'
import { knownOwnerId } from './owner-id'
import { problemOf } from './problem'
import { recoverLost } from './recover-lost'
import type { Restorer } from './rescue'
import { backupsAt, checkingOnce, findBackup, orRefused } from './restoring/files'
import { outcomeOf } from './restoring/outcome'
import { previewOf } from './restoring/preview'
import { dueAfterTakeOver, dueAt } from './rotation'
import { decryptInto } from './stick/encrypted-file'
import { writeToStick } from './stick/write'

/** Backs up and restores the whole cluster. Backups are automatic if this till is responsible for them. */
export interface Backups
  extends ObservableState<BackupsState>,
    LostSales,
    ConflictDecisions,
    Service<'backups', 'commands' | 'toStick'> {
  /** The lost sales, shown to every cashier. */
  readonly missing: ObservableState<MissingSales>
  /** Takes the backups that are due. */
  readonly schedule: BackgroundJob
  /** Recovers lost sales and steps where possible, and otherwise determines what prevents their recovery. */
  readonly recovering: BackgroundJob
  /** Takes and verifies a backup. Resolves even on failure, in which case the state holds the reason. */
  backUp(by: string): Promise<void>
  /** @param by undefined in a venue without staff. @throws Refusal `NOT_OWN_CLUSTER` */
  restorerFor(by: string | undefined): Restorer
  progressOf(restoreId: string): RestoreProgress
  /** Sets the backup folder; undefined selects the default. */
  keepIn(folder: string | undefined): Promise<void>
  /** Waits for a restore that is already replacing the cluster. */
  close(): Promise<void>
}

/** How often to check that the backups are still in their folder. */
const listEveryMs = 60_000
/** The delay before a failed backup is retried. */
const againMs = 10 * 60_000

export function createBackups(
  options: ActsOptions &
    ConflictOptions & {
      /** The backup folder, unless an admin chooses another. */
      defaultFolder: string
      backupDrive: PersistedValue<{ folder: string; mountPoint: string } | undefined>
      /** A computer in a public area could be stolen, so it keeps no backups by default. */
      isInFoyer: boolean
      /** Restarts this terminal and its nodes. */
      startAgain(): void
      health: Pick<HealthWatch, 'mayMaintain' | 'onChange'>
      venue(): { timeZone: string; businessDayStartsAt?: string | undefined }
    },
): Backups {
  const { connection, replica, terminalId, clock, log, defaultFolder, home, health, venue } = options
  const acts = createActs(options)
  const missing = tellMissing(replica)
  const closing = new AbortController()
  const queue = bulkhead(1, Number.MAX_SAFE_INTEGER)
  let startedAt = clock.now()
  let wanted = replica.state.terminals.get(terminalId)?.backupFolder
  let backups: Backup[] = []
  let task: BackupTask | undefined
  let problem: BackupsState['problem']
  if (home.nodes?.undone !== undefined)
    problem = { reason: 'undone', detail: home.nodes.undone, at: instantOf(clock) }
  let review: BackupsState['review']
  /** The progress of the last restore, until its backup is in place. */
  let restoring: RestoreProgress | undefined = problem && { is: 'failed', ...problem }
  let listedAt = startedAt

  let isOnOwnDisk: boolean | undefined
  const folder = () => wanted ?? defaultFolder
  const dayOf = (at: number) => {
    const { timeZone, businessDayStartsAt } = venue()
    return businessDays(timeZone, businessDayStartsAt)(at).day
  }
  const isForeign = (backup: Backup) => isOfAnotherVenue(backup, knownOwnerId(replica))
  const hasNode = () => (home.nodes ?? home.nodeAgent?.state().ownEndpoint) !== undefined
  const backsUpUnasked = () => hasNode() || (home.runBy !== 'others' && !options.isInFoyer)
  /** A time that was noted while the clock was fast must not delay the next backup until that date. */
  const isPast = ({ takenAt }: Pick<Backup, 'takenAt'>) => Date.parse(takenAt) <= clock.now()
  const nextAt = () => {
    if (!backsUpUnasked() && wanted === undefined) return undefined
    startedAt = Math.min(startedAt, clock.now())
    const lastOwn = backups.find(one => one.terminalId === terminalId && !isForeign(one) && isPast(one))
    // Retake a backup if its verification was interrupted, but not if it failed. Repeated bad backups would push the good
    // ones out of the rotation.
    const last = lastOwn && (lastOwn.found || problem || task) ? Date.parse(lastOwn.takenAt) : undefined
    const restored = settingOf(replica.state, 'restored')
    let due = dueAt(startedAt, last, dayOf)
    if (restored?.isTakeOver && restored.terminalId === terminalId)
      due = Math.min(due, dueAfterTakeOver(startedAt, last, Date.parse(restored.at)))
    return Math.max(due, problem && isPast({ takenAt: problem.at }) ? Date.parse(problem.at) + againMs : 0)
  }

  const isAhead = (backup: Pick<Backup, 'takenAt'>) => isDatedAhead(backup, clock.now())
  const announced = () => {
    const last = settingOf(replica.state, 'backup')
    return last && !isAhead(last) ? last : undefined
  }
  /** The folder's last good backup, if it has not been announced to the other tills. A full store rejects the announcement. */
  const unannounced = () => {
    const own = lastVerifiedIn(
      folder(),
      backups.filter(backup => !isForeign(backup) && isPast(backup)),
    )
    return own && own.takenAt > (announced()?.takenAt ?? '') ? own : undefined
  }
  const announce = async () => {
    const own = unannounced()
    if (own) await tellLastVerified(connection, own, clock.now())
  }

  const describe = (): BackupsState => {
    const next = nextAt()
    return {
      folder: folder(),
      isOnOwnDisk,
      ownerId: knownOwnerId(replica),
      backups: [...backups.filter(backup => !isAhead(backup)), ...backups.filter(isAhead)],
      runBy: home.runBy,
      isForbidden: !health.mayMaintain,
      task,
      problem,
      nextAt: next === undefined ? undefined : new Date(next).toISOString(),
      lastVerified: unannounced() ?? announced(),
      stick: settingOf(replica.state, 'stick'),
      restored: settingOf(replica.state, 'restored'),
      lostSales: lostSalesIn(replica.state),
      review,
      conflicts: conflictsIn(replica.state),
      recovered: restoreEpochIn(replica.state)?.outcome,
    }
  }
  const { set: setState, ...told } = toldState(describe())
  const tell = () => setState(describe())
  /** Where the drive that holds the chosen folder was last mounted. */
  const mountPoint = async () => {
    const known = await options.backupDrive.read()
    return known?.folder === wanted ? known?.mountPoint : undefined
  }
  /** Only check a folder chosen by an admin. If the data folder is unavailable, nothing works anyway. */
  const answering = async () => {
    if (wanted === undefined) return
    const named = wanted
    await requireAnswer(named)
    const known = await mountPoint()
    const found = await mountPointOf(named).catch(() => undefined)
    try {
      await requireMounted(known)
      // Do not recreate a folder that has held a backup, because its disk may just be unplugged.
      const last = settingOf(replica.state, 'backup')
      if (!found && last?.terminalId === terminalId && last.folder === named)
        throw new BackupFailure('missing', `${named}.`)
    } catch (error) {
      backups = []
      throw error
    }
    isOnOwnDisk =
      found === undefined ? undefined : await isOwnDisk(found, options.dataDir).catch(() => undefined)
    if (found && found !== known) await options.backupDrive.write({ folder: named, mountPoint: found })
  }
  const look = async () => {
    await answering()
    listedAt = clock.now()
    backups = await listBackups(folder())
    tell()
    announce().catch((error: unknown) => {
      log.info(
        { 'event.action': 'last-backup-not-told', err: error },
        'could not notify the other tills of the last good backup; will try again',
      )
    })
  }
  const fail = (error: unknown) => {
    problem = { ...problemOf(error), at: instantOf(clock) }
    tell()
  }
  const lostSales = createLostSales(options)
  const recovering = recoverLost({
    ...options,
    ...lostSales,
    onReview(now) {
      review = now
      tell()
    },
  })
  const stopListening = replica.onChange(touched => {
    if (touched.welcome || touched.lostSales || touched.anew) tell()
    // A command may have told the node agent to fail over.
    if (touched.anew && home.nodeAgent) finishRestore()
  })
  const stopWatching = health.onChange(() => {
    if (told.state().isForbidden === health.mayMaintain || told.state().runBy !== home.runBy) tell()
  })

  /** Runs tasks one at a time, and remembers why the last one failed. */
  const inTurn = (
    kind: BackupTask['kind'],
    by: string,
    work: (way: BackupRunOptions) => Promise<void>,
  ): Promise<void> =>
    queue.execute(async () => {
      const onStep = (step: BackupTask['step'], share?: number) => {
        const percent = share === undefined ? undefined : Math.floor(share * 100) / 100
        if (task?.step === step && task.share === percent) return
        task = { kind, step, share: percent }
        if (kind === 'restore') restoring = { is: 'running', step }
        tell()
      }
      // Later backups must not clear the notice that a restore was undone: the admin has to see it.
      if (kind === 'restore' || problem?.reason !== 'undone') problem = undefined
      try {
        // Skip this check for a restore, which may use another disk because the backup disk has failed.
        if (kind === 'backup') await answering()
        await work({ by, folder: folder(), mountPoint: await mountPoint(), signal: closing.signal, onStep })
      } catch (error) {
        if (!closing.signal.aborted)
          log.warn({ 'event.action': 'backup-failed', err: error }, `a ${kind} did not complete`)
        if (kind === 'restore') restoring = { is: 'failed', ...problemOf(error) }
        fail(error)
      }
      task = undefined
      if (problem?.reason === 'silent') tell()
      // If the drive is missing, report that instead of the resulting backup error.
      else await look().catch(kind === 'backup' && problem ? fail : tell)
    })
  const backUp = (by: string) => inTurn('backup', by, async way => void (await acts.backUp(way, dayOf)))
  /** @returns the path of the new backup */
  async function freshBackup(by: string): Promise<string> {
    let path: string | undefined
    await inTurn('backup', by, async way => {
      path = await acts.backUp(way, dayOf)
    })
    if (!path) throw new BackupFailure('failed', problem?.detail ?? coded.backup.missing(folder()))
    return path
  }

  const schedule = backgroundJob(options, {
    name: 'backup-schedule',
    does: 'take a scheduled backup or notify the other tills of the last one',
    everyMs: 10_000,
    async work() {
      // Setting the clock changes which backup is the latest, and when the next one is due.
      if (!isDeepStrictEqual(describe(), told.state())) tell()
      const due = nextAt()
      if (due !== undefined && clock.now() >= due) await backUp(terminalId)
      else if (wanted !== undefined && !task && !problem && Math.abs(clock.now() - listedAt) >= listEveryMs)
        await look().catch(fail)
      else if (!task) await announce()
    },
  })
  /** Runs in the background, because a restored cluster might not have a quorum or free space yet. */
  const finishRestore = () =>
    void acts.finishRestore(closing.signal).catch((error: unknown) => {
      if (!closing.signal.aborted)
        log.error(
          { 'event.action': 'restore-unfinished', err: error },
          'could not finish a restore; it will be finished at the next start',
        )
    })
  if (home.nodes || home.nodeAgent) finishRestore()
  look().catch(fail)
  // Remove any copy of the venue that was left behind when a power cut interrupted a verification. If this fails, the
  // next verification tries again.
  removeLeftCopies().catch(() => {})

  const find = (name: string): Backup => {
    const backup = backups.find(one => one.name === name)
    if (!backup) throw new Refusal('NOT_FOUND', { what: 'backup', id: name })
    return backup
  }

  const expectOwn = () => {
    if (!home.nodes && !home.nodeAgent) throw new Refusal('NOT_OWN_CLUSTER', { runBy: home.runBy })
  }
  const check = checkingOnce(path => acts.tryOut(path, closing.signal))

  async function beginRestore(wanted: Omit<ToRestore, 'checked'>): Promise<void> {
    const { by: username = terminalId, folder, backup } = wanted
    const endTurn = await takeTurn(options, {
      terminalId,
      username,
      task: 'restore',
      since: instantOf(clock),
    })
    restoring = { is: 'running', step: 'checking' }
    void inTurn('restore', username, async way => {
      way.onStep('checking')
      const checked = await check({ folder, name: backup.name })
      if ((await acts.restore(way, { ...wanted, checked })) === 'prepared') return options.startAgain()
      restoring = undefined
      finishRestore()
    }).finally(endTurn)
  }

  return {
    ...told,
    ...createConflictDecisions(options),
    ...lostSales,
    missing,
    schedule,
    recovering,
    backUp,
    toStick: ({ username: by }, { folder: typed }) =>
      orRefused(log, 'write a backup to the USB drive', () => {
        const request = { by, folder: readTypedPath(typed), backupFolder: folder() }
        return writeToStick(options, request, () => freshBackup(by))
      }),
    async keepIn(next) {
      // Forget the previous drive: the choice refers to whichever drive the folder is on now.
      await options.backupDrive.write(undefined)
      wanted = next
      isOnOwnDisk = undefined
      problem = undefined
      backups = []
      await look().catch(fail)
    },
    async commands({ name }) {
      const { runBy } = home
      if (runBy === 'inviting-till' || runBy === 'computers') throw new Refusal('NOT_OWN_CLUSTER', { runBy })
      const { found } = find(name)
      const revisions = { revision: found?.revision ?? 0, seen: replica.state.revision }
      const skip = revisionsToSkip(new Date(clock.now()), revisions)
      return restoreCommands(name, await connection.care.members(), skip)
    },
    restorerFor(by) {
      expectOwn()
      return {
        backups: typed =>
          orRefused(log, 'list the backups', async () => {
            const offered = await backupsAt(typed, folder())
            if (offered.folder === wanted && offered.backups.length === 0)
              await requireMounted(await mountPoint())
            return offered
          }),
        decrypt: ({ folder, name }, key) =>
          orRefused(log, 'decrypt a backup', () => decryptInto(defaultFolder, join(folder, name), key)),
        preview: chosen =>
          orRefused(log, 'check a backup', async () => {
            const preview = await previewOf(await check(chosen), { dataDir: options.dataDir, log }, options)
            return by === undefined ? { ...preview, replaces: undefined } : preview
          }),
        async restore(chosen, request) {
          const backup = await orRefused(log, 'find a backup', () => findBackup(chosen))
          await beginRestore({ by, folder: chosen.folder, backup, ...request })
        },
      }
    },
    progressOf: restoreId => restoring ?? outcomeOf(options, restoreId, review),
    async close() {
      stopListening()
      stopWatching()
      missing.close()
      if (task?.step === 'replacing') await queue.execute(async () => {})
      closing.abort()
    },
  }
}
