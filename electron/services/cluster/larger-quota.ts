import { setTimeout as pause } from 'node:timers/promises'
import { coded, MessageError } from '#shared/languages/coded'
import type { MonitoredNode } from '../../cluster/etcd/health'
import { readMeasurements } from '../../cluster/etcd/health/measurements'
import { hasOutgrown, indexingMs } from '../../cluster/etcd/local/database-size'
import type { Connection } from '../../cluster/etcd/model'
import { nodesInTurn } from './in-turn'
import { untilAnswers } from './seen-nodes'
import type { ClusterTaskRunner, WorkOptions } from './work'

const restartsWithinMs = 60_000

const measuredAt = async ({ care }: Connection, endpoint: string) =>
  readMeasurements(await care.metrics(endpoint))

export const quotaAt = async (connection: Connection, endpoint: string): Promise<number> =>
  (await measuredAt(connection, endpoint)).quotaBytes

/** A node was restarted and is responding, but still has its old quota. */
export class NotRaised extends MessageError {}

/**
 * Restarts each node whose data exceeds half its quota, one at a time, because a node's quota is sized to its data at
 * start-up. Externally managed nodes are skipped.
 */
export function enlargeQuota(options: WorkOptions): ClusterTaskRunner {
  const { connection, health, home } = options

  function restarterOf({ name }: MonitoredNode): (() => Promise<void>) | undefined {
    const { nodes, nodeAgent } = home
    if (nodes)
      return () => {
        nodes.stopNode(name)
        return nodes.startNode(name)
      }
    const computer = nodeAgent?.state().house.computers.find(computer => computer.name === name)
    return nodeAgent && computer && (() => nodeAgent.ask('restartNode', computer.id))
  }

  /** Waits until the node reports a larger quota than before, and returns its status and quota. */
  async function untilAbove(
    name: string,
    endpoint: string,
    before?: { quotaBytes: number; startedAt: number },
  ) {
    const leastBytes = before?.quotaBytes ?? 0
    const giveUpAt = performance.now() + restartsWithinMs + indexingMs(leastBytes)
    for (;;) {
      const { quotaBytes = 0, startedAt = 0 } = (await measuredAt(connection, endpoint).catch(() => {})) ?? {}
      const status = (await connection.members()).find(member => member.endpoint === endpoint)
      if (status?.answers && quotaBytes > leastBytes) return { status, quotaBytes, startedAt }
      const isLate = performance.now() > giveUpAt
      if (status?.answers && quotaBytes > 0 && (isLate || startedAt !== before?.startedAt)) {
        await untilAnswers(health, name)
        throw new NotRaised(coded.cluster.notRaised(name))
      }
      if (isLate) throw new MessageError(coded.cluster.silent(name))
      await pause(250)
    }
  }

  return async step => {
    const { inTurn, relieve } = nodesInTurn(options)
    for (const node of inTurn) {
      const { name, endpoint } = node
      const restart = restarterOf(node)
      if (!restart || endpoint === undefined) continue
      const { status, ...before } = await untilAbove(name, endpoint)
      if (!hasOutgrown(before.quotaBytes, status.dbSizeBytes ?? 0)) continue
      await relieve(node, status.leader)
      step({ is: 'enlarging', node: name })
      await restart()
      await untilAbove(name, endpoint, before)
      await untilAnswers(health, name)
    }
    return {}
  }
}
