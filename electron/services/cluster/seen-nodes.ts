import { setTimeout as pause } from 'node:timers/promises'
import { quorumOf } from '#shared/cluster/quorum'
import { Refusal } from '#shared/contract/refusals'
import { coded, MessageError } from '#shared/languages/coded'
import type { HealthWatch, MonitoredNode } from '../../cluster/etcd/health'
import { indexingMs } from '../../cluster/etcd/local/database-size'

const answersWithinMs = 30_000

export const answers = ({ status }: MonitoredNode): boolean => status?.answers === true
export const leads = ({ status }: MonitoredNode): boolean =>
  status?.answers === true && status.leader === true

/** @throws Refusal `NOT_FOUND` */
export function nodeNamed(health: HealthWatch, name: string): MonitoredNode {
  const node = health.nodes.find(each => each.name === name)
  if (!node) throw new Refusal('NOT_FOUND', { what: 'node', id: name })
  return node
}

/**
 * Checks that the other nodes have a quorum without this one. `counted` says whether this node remains a member.
 * @throws Refusal `QUORUM_AT_RISK`, `NOT_FOUND`
 */
export function expectOthers(health: HealthWatch, name: string, counted: 'still' | 'no-more' = 'still') {
  const gone = nodeNamed(health, name)
  if (!gone.votes) return
  const others = health.nodes.filter(node => node !== gone)
  const { answering, needed } = quorumOf([
    ...others.map(node => ({ votes: node.votes, answers: answers(node) })),
    ...(counted === 'still' ? [{ votes: true, answers: false }] : []),
  ])
  if (answering < needed) throw new Refusal('QUORUM_AT_RISK', { answering, needed })
}

/** @throws if the node is still unreachable after 30 seconds plus the time needed to index its database */
export async function untilAnswers(health: HealthWatch, name: string): Promise<void> {
  const sizes = health.nodes.map(({ status }) => (status?.answers && status.dbSizeBytes) || 0)
  const giveUpAt = performance.now() + answersWithinMs + indexingMs(Math.max(0, ...sizes))
  while (!health.nodes.some(node => node.name === name && answers(node))) {
    if (performance.now() > giveUpAt) throw new MessageError(coded.cluster.silent(name))
    await pause(250)
  }
}
