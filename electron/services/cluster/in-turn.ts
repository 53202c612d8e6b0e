import type { MonitoredNode } from '../../cluster/etcd/health'
import { mayFail } from '../../cluster/etcd/health/may-fail'
import { answers, leads, untilAnswers } from './seen-nodes'
import type { WorkOptions } from './work'

/** For work that makes a node unresponsive: goes through the nodes one at a time, the leader last. */
export function nodesInTurn({ connection, health }: WorkOptions) {
  const voters = health.nodes.filter(({ votes }) => votes)
  const isSpare = mayFail(voters.map(node => ({ answers: answers(node) }))).nodes > 0
  const inTurn = health.nodes.filter(answers).sort((a, b) => Number(leads(a)) - Number(leads(b)))

  /** Resolves when the cluster can spare the node. A leader transfers leadership first. */
  async function relieve(node: MonitoredNode, isLeader = leads(node)): Promise<void> {
    // The previous node may still be busy, or another node may have died.
    for (const { name } of inTurn) await untilAnswers(health, name)
    const heir = inTurn.find(other => other !== node && other.votes)?.memberId
    if (!isLeader || !heir || !isSpare) return
    await connection.care.moveLeader(heir)
    // Only the old leader counts the transfer, and a restart resets its counter, so read it now.
    await health.refresh()
  }

  return { inTurn, relieve }
}
