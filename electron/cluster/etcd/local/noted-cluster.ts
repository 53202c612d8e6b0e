import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Log } from '../../../platform/logging/log'
import { writeCluster } from './cluster-file'
import type { ClusterFile, LocalNodeConfig } from './cluster-shape'
import { compareLogs, readLogEnd } from './log-end'
import { nodeDataPath } from './node-arguments'
import type { NodeNote } from './who-starts'

/**
 * How often the log positions are recorded, and so how stale they can be after a kill. They are used to detect an older
 * copy of a node's data.
 */
const noteEveryMs = 60_000

/** The members of a running cluster and their log positions. Each change is saved to disk before it takes effect. */
export interface NotedCluster {
  readonly now: ClusterFile
  /** @throws LocalClusterFailure `data-folder` */
  change(edit: (cluster: ClusterFile) => ClusterFile | Promise<ClusterFile>): Promise<void>
  /**
   * Records that the node is a voter, which means that the other nodes rely on the entries that it acknowledges.
   * @throws LocalClusterFailure `data-folder`
   */
  counts(name: string): Promise<void>
  /** Records the end of each log one last time. */
  close(): Promise<void>
}

/**
 * Starts recording the nodes' log positions.
 * @param voting the names of the nodes to record
 * @param onNote called whenever a node's log has advanced
 * @throws LocalClusterFailure `data-folder`
 */
export async function noteCluster(
  begun: ClusterFile,
  voting: Iterable<string>,
  { dataDir, log, onNote }: { dataDir: string; log: Log; onNote(name: string, note: NodeNote): void },
): Promise<NotedCluster> {
  const counted = new Set(voting)
  let now = begun
  let turn = Promise.resolve()

  const change: NotedCluster['change'] = edit => {
    const changed = turn.then(async () => {
      const next = await edit(now)
      if (!isDeepStrictEqual(next, now)) await writeCluster(dataDir, next)
      now = next
    })
    turn = changed.catch(() => {})
    return changed
  }
  const noted = (node: LocalNodeConfig): LocalNodeConfig => {
    const end = counted.has(node.name)
      ? readLogEnd(nodeDataPath(join(dataDir, 'etcd', node.name)))
      : undefined
    if (!end || (node.memberId !== undefined && node.memberId !== end.memberId)) return node
    if (node.reached && compareLogs(end.last, node.reached) <= 0) return node
    const note = { memberId: end.memberId, reached: end.last }
    onNote(node.name, note)
    return { ...node, ...note }
  }
  const note = () => change(cluster => ({ ...cluster, nodes: cluster.nodes.map(noted) }))
  const noteOrLog = () =>
    note().catch((error: unknown) =>
      log.warn({ 'event.action': 'nodes-not-noted', err: error }, 'could not record the nodes’ progress'),
    )

  await note()
  const timer = setInterval(noteOrLog, noteEveryMs).unref()
  return {
    get now() {
      return now
    },
    change,
    async counts(name) {
      counted.add(name)
      await note()
    },
    async close() {
      clearInterval(timer)
      await noteOrLog()
    },
  }
}
