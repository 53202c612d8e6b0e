import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { keptIn } from '../../cluster/data-folder'
import { settingOf } from '../../data/replica'
import { capability, type Terminal } from '../../terminal/capability'
import type { Computer } from '../../terminal/computer'
import { recordWhatWaits } from '../../terminal/record-later'
import type { Routes } from '../../terminal/routes'
import { statesOf } from '../../terminal/states'
import type { Uses } from '../../terminal/uses'
import type { Backups, Recovery } from '../backups'
import { dataErrorsIn } from './data-errors'
import { createIntegrityCheck } from './integrity-check'
import { queryKeyspace } from './query-keyspace'
import { checkReadiness, type ReadinessDependencies } from './readiness/all-checks'
import { lookAtComputer } from './readiness/computer'
import { resumeWithRoom } from './room'
import { createClusterPanel } from './service'
import { keepShelf } from './shelving'

export { longestPause } from './longest-pause'
export type { ClusterPanel } from './service'

export const clusterCapability = capability({
  start(
    terminal: Terminal & ReadinessDependencies & { computer: Computer; backups: Backups; recovery: Recovery },
  ) {
    const { connection, replica, ownDir, running, backups, log } = terminal
    const { dataDir, home, health, status } = terminal.computer
    const kept = keptIn(ownDir)
    const { waitingRecords } = kept
    void recordWhatWaits({ ...terminal, waitingRecords })
    const integrityCheck = running.add(
      createIntegrityCheck({ access: () => connection.access, kept: kept.proof, log }),
    )
    const cluster = createClusterPanel({
      ...terminal,
      health,
      home,
      dataDir,
      fillings: kept.fillings,
      diary: kept.diary,
      waitingRecords,
      confirmations: status.confirmations,
      openBaskets: () => replica.state.baskets.size,
      closedTill() {
        const { nodesAt } = status.current
        return nodesAt?.isClosed ? nodesAt.terminalId : undefined
      },
      recovering: terminal.recovery.isUnderWay,
      lastRestore() {
        const restored = settingOf(replica.state, 'restored')
        if (!restored) return undefined
        const { at, by, terminalId } = restored
        const computer = home.nodeAgent?.state().house.computers.find(({ till }) => till === terminalId)
        const is = restored.isTakeOver ? 'took-over' : 'restored'
        // A failover from the command line is recorded under the computer's name instead of a user's.
        const user = replica.state.staff.get(by)?.name ?? (restored.isTakeOver ? undefined : by)
        return { is, at, node: computer?.name ?? terminalId, by: user }
      },
      backups: backups.state,
      dataErrors: () => dataErrorsIn(integrityCheck.state().result, backups.state(), terminal.clock.now()),
      onMakingRoom: status.makingRoom,
      status: () => status.current,
    })
    running.atEnd(replica.onChange(({ anew, newOrders }) => cluster.history.noteSales(anew ? 0 : newOrders)))
    return { cluster: running.add(cluster), integrityCheck }
  },
  backgroundJobs({ cluster: { clearLeftovers }, computer, connection, replica, clock, log }) {
    const { nodes } = computer.home
    return [
      keepShelf({ connection, replica, clock, log }),
      resumeWithRoom({ connection, health: computer.health, clock, log }),
      ...(nodes ? [keepWhole({ clearLeftovers, isNeeded: () => nodes.leftOut.length > 0, clock, log })] : []),
    ]
  },
  routes(terminal): Routes<'cluster' | 'integrityCheck' | 'readiness' | 'keyspace'> {
    const { cluster, integrityCheck, replica, connection, computer, ownDir } = terminal
    return {
      cluster: {
        ...cluster,
        health: (_, signal) => statesOf(cluster, signal),
        async *history(_, signal) {
          const stopLooking = cluster.lookClosely()
          let lastSlot: number | undefined
          try {
            for await (const _ of statesOf(cluster, signal)) {
              const points = cluster.history.since(lastSlot)
              lastSlot = points.at(-1)?.slot
              yield { points }
            }
          } finally {
            stopLooking()
          }
        },
      },
      integrityCheck: {
        ...integrityCheck,
        state: (_, signal) => statesOf(integrityCheck, signal),
      },
      keyspace: {
        unreadable: ({ resume }, signal) => replica.unreadable.follow(resume, signal),
        query: input => queryKeyspace(connection, input),
      },
      readiness: {
        look: () => checkReadiness(terminal, computer.status),
        computer: () => lookAtComputer(ownDir),
      },
    }
  },
})

/**
 * Replaces nodes that lost their data, and cleans up after an interrupted cluster resize. Runs at start-up and whenever a
 * node loses its data.
 * @param options.isNeeded whether a node has lost its data
 */
function keepWhole(
  options: Uses<'clock' | 'log'> & { clearLeftovers(): Promise<void>; isNeeded(): boolean },
): BackgroundJob {
  let isDue = true
  return backgroundJob(options, {
    name: 'keep-whole',
    does: 'repair the cluster',
    everyMs: 2_000,
    atOnce: true,
    async work() {
      if (isDue || options.isNeeded()) await options.clearLeftovers()
      isDue = false
    },
  })
}
