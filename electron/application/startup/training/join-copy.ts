import { keptIn } from '../../../cluster/data-folder'
import { watchHealth } from '../../../cluster/etcd/health'
import { trainingTill } from '../../../services/training/copy'
import type { Running } from '../../../terminal/running'
import { joinCluster, type TerminalOptions } from '../join-cluster'
import { openAccess } from '../open-access'

/** Starts the terminal of a copy. Its folder is new, so it has its own signing key and empty journals. */
export async function joinCopy(options: Omit<TerminalOptions, 'access'>, running: Running) {
  const { dataDir, version, cluster, status } = options
  await keptIn(dataDir).terminalId.write(trainingTill)
  await keptIn(dataDir).lastVersion.write(version)
  const access = running.add(openAccess(options, () => undefined))
  // A copy keeps the real venue's time, so its heartbeats must not take part in the vote.
  const clock = { ...options.clock, follow: async () => {} }
  const terminal = await joinCluster({ ...options, clock, access }, running)
  const { connection, replica, terminalId } = terminal
  const health = running.add(watchHealth({ connection, nameOf: cluster.nameOf }))
  status.attach({ health, replica, terminalId })
  return terminal
}
