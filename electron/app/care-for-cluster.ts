import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Welcome } from '#shared/base/system-contract'
import { watchHealth } from '../cluster/health'
import { obtainEtcd } from '../cluster/local'
import { defaultCacheDir, keptIn } from '../data-folder'
import { createBackups } from '../services/backups/service'
import { createClusterPanel } from '../services/cluster/service'
import { createInvitations } from '../services/tills/invitations'
import { journalName } from '../services/selling/journal'
import { keepLostSales } from '../services/selling/journal/lost-sales'
import type { Enrolled } from './join-cluster'
import type { Running } from '../terminal/running'
import type { TerminalOptions } from './start-terminal'

/** Starts the services that maintain the cluster, admit other tills to it and report its health. */
export function careForCluster(
  terminal: Enrolled & { house(): Welcome },
  options: TerminalOptions,
  running: Running,
) {
  const { connection, replica, terminalId, ownDir, log } = terminal
  const { dataDir, status, access } = options
  const { nodes, nameOf } = options.cluster
  const kept = keptIn(ownDir)
  const runBy = nodes ? 'this-till' : access.inUse().hosts ? 'inviting-till' : 'others'

  running.add(keepLostSales({ ...terminal, journalPath: join(ownDir, journalName), seen: kept.clusterSeen }))
  const health = running.add(watchHealth({ connection, nameOf }))
  const backups = running.add(
    createBackups({
      ...terminal,
      own: nodes && { dataDir, cluster: nodes },
      runBy,
      health,
      defaultFolder: join(ownDir, 'backups'),
      binary: data => obtainEtcd({ cacheDir: defaultCacheDir(), data, log }),
    }),
  )
  status.attach({ health, replica, terminalId })
  // Publish the new endpoints when a node is replaced: commands find the cluster through the data folder.
  let told = connection.endpoints
  running.atEnd(
    health.onChange(() => {
      const { endpoints } = connection
      if (isDeepStrictEqual(endpoints, told)) return
      told = endpoints
      options.onCluster?.({ ...access.inUse(), endpoints })
    }),
  )
  const cluster = running.add(
    createClusterPanel({
      ...terminal,
      health,
      local: nodes,
      runBy,
      dataDir,
      fillings: kept.fillings,
      diary: kept.diary,
      confirmations: status.confirmations,
      openBaskets: () => replica.state.baskets.size,
      closedTill() {
        const { nodesAt } = status.current
        return nodesAt?.isClosed ? nodesAt.terminalId : undefined
      },
      backups: backups.state,
    }),
  )
  const invitations = running.add(
    createInvitations({
      ...terminal,
      namespace: connection.namespace,
      nodes: nodes && (() => nodes.endpoints),
      dataDir,
      store: keptIn(dataDir).invited,
    }),
  )
  return { backups, cluster, invitations }
}
