import { Refusal } from '#shared/contract/refusals'
import { type BackgroundJob, backgroundJob } from '../../../cluster/background-job'
import { ClusterFailure, type Connection, needsMending } from '../../../cluster/etcd/model'
import { writesIn } from '../../../cluster/etcd/txn'
import { formatVersions, keyspace, type RestoreEpoch } from '../../../data/keyspace'
import { locksIn, type ObservableState, type Replica, restoreEpochIn, toldState } from '../../../data/replica'
import { systemClock } from '../../../platform/clock'
import { reaches } from '../../../terminal/format-version'
import { type ChangeJournal, openChangeJournal } from '../changes/journal'
import { noting } from '../changes/noting'
import { journalUpkeep } from '../changes/upkeep'
import { openWitness } from '../changes/witness'
import { type Gate, gated } from './gate'
import type { ReplayOptions } from './replay'
import { type EpochReading, owesJournal, readRestoreEpoch } from './restore-epoch'
import { createRounds } from './rounds'

/** Recovers changes that the cluster has lost; see docs/internals/recovery.md. Recovery starts before any capability. */
export interface Recovery {
  /** The connection for all services. It journals their writes, waits during a recovery, and refuses writes to locked keys. */
  readonly connection: Connection
  readonly journal: Pick<ChangeJournal, 'lines'>
  /** True while changes are being recovered and selling is paused. */
  readonly isUnderWay: ObservableState<boolean>
  /** Resolves once the till has checked the restore epoch, and any recovery has finished or cannot continue. */
  untilOver(onUnderWay?: () => void): Promise<void>
  readonly backgroundJobs: readonly BackgroundJob[]
  close(): Promise<void>
}

/** Most recoveries finish within this time. */
const callsWaitMs = 5_000
const lookAgainMs = 200

export async function openRecovery(
  options: ReplayOptions & { terminalId: string; ownDir: string; isOff?(till: string): boolean },
): Promise<Recovery> {
  const { connection, replica, terminalId, ownDir, log } = options
  const journal = openChangeJournal(ownDir, 'till', log)
  const witness = await openWitness({ ...options, journal, onDoubt: () => looking.soon(lookAgainMs) })
  const underWay = toldState(false)
  /**
   * The state is also `shut` before the first check. A `ClusterFailure` means that the cluster rejects writes, and that
   * an admin needs access to fix the problem.
   */
  const door = toldState<'open' | 'shut' | ClusterFailure>('shut')
  let restoreEpoch: RestoreEpoch | undefined
  let alarms = 0
  let before: { watched: number; running: string[] } | undefined
  const noted = noting(connection, () => restoreEpoch, witness.note)
  const step = createRounds({ ...options, connection: noted, journal, before: () => before })

  const isDue = ({ era: restoreEpoch, wentBack }: Pick<EpochReading, 'era' | 'wentBack'>) =>
    restoreEpoch !== undefined &&
    (wentBack || restoreEpoch.round !== undefined || owesJournal(restoreEpoch, terminalId))

  function shut(): void {
    if (door.state() === 'open') door.set('shut')
    if (!underWay.state()) underWay.set(true)
  }

  function alarm(): void {
    alarms++
    shut()
    looking.soon()
  }

  /** @returns whether there is nothing left to do */
  async function look(signal: AbortSignal): Promise<boolean> {
    for (;;) {
      const heard = alarms
      const reading = await readRestoreEpoch(connection, witness.seen)
      signal.throwIfAborted()
      if (isDue(reading)) shut()
      restoreEpoch = reading.era
      if (restoreEpoch && !reading.wentBack) await witness.follow(restoreEpoch, reading.revision)
      else witness.stop()
      if (replica.epoch !== reading.clusterId) return false
      await replica.reached(reading.modRevision)
      const again = await step(reading)
      if (again === 'soon') return false
      if (again === 'never' && heard === alarms) return true
    }
  }

  const looking = backgroundJob(
    { clock: systemClock, log },
    {
      name: 'recovery',
      does: 'recover changes missing from the cluster',
      everyMs: 60_000,
      againMs: 500,
      atOnce: true,
      async work(signal) {
        const isDone = await look(signal).catch((error: unknown) => {
          if (needsAdmin(error)) door.set(underWay.state() ? error : 'open')
          throw error
        })
        if (!isDone) return lookAgainMs
        door.set('open')
        if (underWay.state()) underWay.set(false)
        return undefined
      },
    },
  )

  const stops = [
    connection.onClusterChanged(() => restoreEpoch && alarm()),
    replica.onChange(({ anew, kinds, presences, welcome }) => {
      const { state, epoch } = replica
      if (anew || kinds.has(keyspace.era.name)) {
        const shown = restoreEpochIn(state)
        if (isDue({ era: shown, wentBack: shown?.clusterId !== epoch })) alarm()
        else looking.soon()
      } else if (!restoreEpoch && welcome && reaches(state, formatVersions.changes)) looking.soon()
      if (witness.isLive && (presences.size > 0 || !before))
        before = { watched: state.revision, running: [...state.presences.keys()] }
    }),
  ]

  const gate: Gate = {
    isClosed: () => door.state() === 'shut',
    async pass(call) {
      const isUnsure = call === 'write' && restoreEpoch && !witness.isLive && door.state() === 'open'
      if (isUnsure && isDue(await readRestoreEpoch(connection, witness.seen))) alarm()
      if (door.state() === 'shut') await door.changed('shut', AbortSignal.timeout(callsWaitMs))
      const now = door.state()
      if (now === 'shut') throw new ClusterFailure('unavailable', 'Changes are coming back', 'recovering')
      if (now !== 'open' && call === 'write') throw new ClusterFailure('refused', now.message, now.reason)
    },
  }
  const guarded = gated(withLocks(noted, replica), gate)
  looking.begin()

  return {
    connection: guarded,
    journal,
    isUnderWay: underWay,
    backgroundJobs: journalUpkeep({ ...options, connection: guarded, journal, witness }),
    async untilOver(onUnderWay) {
      const over = new AbortController()
      void underWay.changed(false, over.signal).then(() => underWay.state() && onUnderWay?.())
      await door.changed('shut', undefined)
      over.abort()
    },
    async close() {
      for (const stop of stops) stop()
      await looking.close()
      witness.stop()
      if (door.state() === 'shut') door.set(new ClusterFailure('unavailable', 'The till ends', 'closed'))
      await journal.close()
    },
  }
}

const needsAdmin = (error: unknown): error is ClusterFailure =>
  (error instanceof ClusterFailure && error.reason === 'permission-denied') || needsMending(error)

/** Rejects any transaction that writes a locked key, so that no service can forget to check a lock. */
function withLocks(connection: Connection, replica: Replica): Connection {
  const txn: Connection['txn'] = async (sent, options) => {
    const locks = locksIn(replica.state)
    const keys = locks.size === 0 ? [] : writesIn(sent.success).map(({ key }) => key)
    const [lock] = keys.flatMap(key => locks.get(key) ?? locks.get(key.slice(0, key.indexOf(':') + 1)) ?? [])
    // The transaction that recovers a lost sale or a conflict lifts its locks.
    if (!lock || keys.some(key => keyspace.lost.parts(key) ?? keyspace.conflict.parts(key)))
      return connection.txn(sent, options)
    const cause = new Refusal('LOCKED_AFTER_RESTORE', { kind: lock.kind })
    throw new ClusterFailure('refused', `A restore has locked this ${lock.kind}`, 'locked', { cause })
  }
  return Object.create(connection, { txn: { value: txn } })
}
