import type { MonitoredNode } from '../../cluster/etcd/health'
import { mayFail } from '../../cluster/etcd/health/may-fail'
import { answers, leads, untilAnswers } from './seen-nodes'
import type { WorkOptions } from './work'

/** Goes through the nodes one at a time, ending with the leader. Use this for work that makes a node unresponsive. */
export function nodesInTurn({ connection, health }: WorkOptions) {
  const voters = health.nodes.filter(({ votes }) => votes)
  const isSpare = mayFail(voters.map(node => ({ answers: answers(node) }))).nodes > 0
  const inTurn = health.nodes.filter(answers).sort((a, b) => Number(leads(a)) - Number(leads(b)))

  /** Resolves when the cluster can do without the node. If the node is the leader, it transfers leadership first. */
  async function relieve(node: MonitoredNode, isLeader = leads(node)): Promise<void> {
    // The previous node may still be busy, or another node may have died.
    for (const { name } of inTurn) await untilAnswers(health, name)
    const heir = inTurn.find(other => other !== node && other.votes)?.memberId
    if (!isLeader || !heir || !isSpare) return
    await connection.care.moveLeader(heir)
    // Only the old leader counts the leadership transfer, and a restart resets its counter, so read the counter now.
    await health.refresh()
  }

  return { inTurn, relieve }
}
