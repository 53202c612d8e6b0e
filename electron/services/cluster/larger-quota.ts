import { setTimeout as pause } from 'node:timers/promises'
import { coded, MessageError } from '#shared/languages/coded'
import type { Node } from '../../cluster/health'
import { readMeasurements } from '../../cluster/health/measurements'
import { hasOutgrown, indexingMs } from '../../cluster/local/database-size'
import type { Connection } from '../../cluster/model'
import { nodesInTurn } from './in-turn'
import { untilAnswers } from './seen-nodes'
import type { Work, WorkOptions } from './work'

const restartsWithinMs = 60_000

export const quotaAt = async ({ care }: Connection, endpoint: string): Promise<number> =>
  readMeasurements(await care.metrics(endpoint)).quotaBytes

/**
 * Restarts, one at a time, the nodes whose data takes more than half their quota: a node starts with a quota that fits its
 * data. Nodes that others run are left alone.
 */
export function enlargeQuota(options: WorkOptions): Work {
  const { connection, health, home } = options

  function restarterOf({ name }: Node): (() => Promise<void>) | undefined {
    const { nodes, keeper } = home
    if (nodes)
      return () => {
        nodes.stopNode(name)
        return nodes.startNode(name)
      }
    const computer = keeper?.state().house.computers.find(own => own.name === name)
    return keeper && computer && (() => keeper.ask('restartNode', computer.id))
  }

  /** The node's status and quota, once it answers with a quota above this one. */
  async function untilAbove(name: string, endpoint: string, leastBytes: number) {
    const giveUpAt = performance.now() + restartsWithinMs + indexingMs(leastBytes)
    for (;;) {
      const quotaBytes = await quotaAt(connection, endpoint).catch(() => 0)
      const status = (await connection.members()).find(member => member.endpoint === endpoint)
      if (status?.answers && quotaBytes > leastBytes) return { status, quotaBytes }
      if (performance.now() > giveUpAt)
        throw new MessageError(
          coded.cluster[status?.answers && quotaBytes > 0 ? 'notRaised' : 'silent'](name),
        )
      await pause(250)
    }
  }

  return async step => {
    const { inTurn, relieve } = nodesInTurn(options)
    for (const node of inTurn) {
      const { name, endpoint } = node
      const restart = restarterOf(node)
      if (!restart || endpoint === undefined) continue
      const { status, quotaBytes } = await untilAbove(name, endpoint, 0)
      if (!hasOutgrown(quotaBytes, status.dbSizeBytes ?? 0)) continue
      await relieve(node, status.leader)
      step({ is: 'enlarging', node: name })
      await restart()
      await untilAbove(name, endpoint, quotaBytes)
      await untilAnswers(health, name)
    }
    return {}
  }
}
