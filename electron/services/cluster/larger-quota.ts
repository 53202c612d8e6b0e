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

  async function untilLarger(name: string, endpoint: string, quotaBytes: number): Promise<void> {
    const giveUpAt = performance.now() + restartsWithinMs + indexingMs(quotaBytes)
    const isBack = async () =>
      (await quotaAt(connection, endpoint).catch(() => 0)) > quotaBytes &&
      (await connection.members()).some(member => member.endpoint === endpoint && member.answers)
    while (!(await isBack())) {
      if (performance.now() > giveUpAt) throw new MessageError(coded.cluster.silent(name))
      await pause(250)
    }
    await untilAnswers(health, name)
  }

  return async step => {
    const { inTurn, relieve } = nodesInTurn(options)
    for (const node of inTurn) {
      const { name, endpoint } = node
      const restart = restarterOf(node)
      if (!restart || endpoint === undefined) continue
      const status = (await connection.members()).find(member => member.endpoint === endpoint)
      const quotaBytes = await quotaAt(connection, endpoint)
      if (!status?.answers || !hasOutgrown(quotaBytes, status.dbSizeBytes ?? 0)) continue
      await relieve(node, status.leader)
      step({ is: 'enlarging', node: name })
      await restart()
      await untilLarger(name, endpoint, quotaBytes)
    }
    return {}
  }
}
