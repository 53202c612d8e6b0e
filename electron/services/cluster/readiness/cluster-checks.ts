import { oldBackupMs } from '#shared/backups/backups'
import { isDiskPhase, stoppedPhases } from '#shared/base/stopped-phases'
import type { TerminalStatus } from '#shared/base/system-contract'
import type { ClusterHealth } from '#shared/cluster/contract'
import { spaceLeft } from '#shared/cluster/space-left'
import { lacksThirdVoter, type VenueComputer } from '#shared/computers/topology'
import { troubleAt } from '../../../cluster/etcd/health/findings'
import type { Connection } from '../../../cluster/etcd/model'
import type { Clock } from '../../../platform/clock'
import type { ReadinessChecks, ReadinessResult } from '.'

/** A cashier does not notice write latency below this. */
const slowMs = 250
/** Fractions of the cluster's space in use. Above `much`, space should be reclaimed. Above `most`, space may run out tonight. */
const usedShare = { much: 0.8, most: troubleAt.quotaShare }

/** Checks the cluster's health and this terminal's view of it. */
export function clusterChecks(options: {
  connection: Pick<Connection, 'range'>
  status(): TerminalStatus
  health(): ClusterHealth
  /** Set only if the cluster runs on the venue's own computers. */
  computers?: readonly Pick<VenueComputer, 'name' | 'role' | 'isOn'>[] | undefined
  /** Refreshes the status of this till's own disk. */
  lookAtDisk?(): Promise<void>
  clock: Clock
}): Pick<
  ReadinessChecks,
  'selling' | 'nodes' | 'disks' | 'space' | 'picture' | 'clocks' | 'backups' | 'values'
> {
  const { connection, status, health, clock } = options
  const isStopped = () => stoppedPhases.includes(status().phase)
  /** Managers know the names of their computers but not of the nodes, so report only the number of nodes. */
  const aboutNodes = (wrong: readonly { name: string }[]): ReadinessResult => ({
    ...about(wrong),
    ...(wrong.some(({ name }) => !options.computers?.some(one => one.name === name)) && { isNameless: true }),
  })
  return {
    async selling() {
      await options.lookAtDisk?.()
      // The last heartbeat may be seconds old, so perform a read that requires a quorum.
      if (!isStopped()) await connection.range('', '\0', { limit: 1 })
      const { phase, confirmMs: figure = 0 } = status()
      if (isStopped()) return { is: 'not-ready', state: phase }
      return { is: figure > slowMs ? 'mind' : 'ready', figure }
    },
    nodes() {
      const { nodes } = health()
      const unasked = nodes.filter(({ endpoint }) => endpoint === undefined)
      const silent = nodes.filter(({ answers, endpoint }) => !answers && endpoint !== undefined)
      if (silent.length === 0 && unasked.length > 0) return { ...aboutNodes(unasked), state: 'no-address' }
      const copies = options.computers?.filter(({ role, isOn }) => role === 'copy' && !isOn) ?? []
      if (silent.length === 0 && copies.length > 0) return { ...about(copies), state: 'copy' }
      if (silent.length === 0 && lacksThirdVoter(options.computers)) return { is: 'mind', state: 'two' }
      const isTogether = new Set(nodes.map(({ computer, name }) => computer ?? name)).size === 1
      return { ...aboutNodes(silent), figure: nodes.length, ...(isTogether && { state: 'together' }) }
    },
    /** Applies the thresholds of etcd's own alerts to the last five minutes. */
    disks() {
      const known = health().nodes.filter(({ fsyncMs }) => fsyncMs !== undefined)
      if (known.length === 0) return { is: 'ready', state: 'unknown' }
      const slow = known.filter(
        ({ fsyncMs = 0, commitMs = 0 }) => fsyncMs > troubleAt.fsyncMs || commitMs > troubleAt.commitMs,
      )
      const figure = Math.max(...known.flatMap(({ fsyncMs = 0, commitMs = 0 }) => [fsyncMs, commitMs]))
      return { ...aboutNodes(slow), figure }
    },
    space() {
      const { space } = health()
      const { fileBytes, quotaBytes, endsWithDisk } = space
      if (fileBytes === undefined || quotaBytes === undefined) return { is: 'ready', state: 'unknown' }
      // etcd refuses any write that would exceed the quota, so a full database may be slightly smaller than the quota.
      const figure = status().phase === 'full' ? 1 : fileBytes / quotaBytes
      const is = figure > usedShare.most ? 'not-ready' : figure > usedShare.much ? 'mind' : 'ready'
      const lasts = spaceLeft(space)
      if (is === 'ready' && lasts?.isSteady && lasts.isShort)
        return { is: 'mind', state: 'ends', figure: lasts.days }
      return { is, figure, ...(endsWithDisk && { state: 'disk' }) }
    },
    picture() {
      // Without a quorum, there is no way to tell whether the replica is current.
      if (status().phase === 'no-quorum') return { is: 'unanswered' }
      return {
        is:
          status().phase === 'stale' || (isDiskPhase(status().phase) && status().syncedAt)
            ? 'not-ready'
            : 'ready',
      }
    },
    clocks: () => about(status().clockDeviations.map(({ terminalId: name }) => ({ name }))),
    backups() {
      const { lastBackup, backupsFail } = health()
      if (backupsFail) return { is: 'mind', state: 'failing' }
      if (!lastBackup) return { is: 'mind', state: 'none' }
      const figure = clock.now() - Date.parse(lastBackup.takenAt)
      return { is: figure > oldBackupMs ? 'mind' : 'ready', figure }
    },
    values() {
      const { unreadable } = status()
      const { dataErrors } = health()
      if (dataErrors && unreadable === 0) return { is: 'mind', state: 'errors', figure: dataErrors.count }
      return { is: unreadable > 0 ? 'mind' : 'ready', figure: unreadable }
    },
  }
}

/** A warning that names the items in `wrong`, or `ready` if there are none. */
const about = (wrong: readonly { name: string }[]): ReadinessResult => ({
  is: wrong.length > 0 ? 'mind' : 'ready',
  names: wrong.map(({ name }) => name),
})
