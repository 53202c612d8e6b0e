import { Refusal } from '#shared/contract/refusals'
import { compareVersions } from '../../cluster/etcd/local/obtain/versions'
import { admitMember, dismissMember, removeLearners } from '../../cluster/etcd/members'
import { expectOthers, nodeNamed } from './seen-nodes'
import { startCommand } from './start-command'
import type { ClusterTaskRunner, TaskOf, WorkOptions } from './work'

/** Long enough for someone to walk to the other computer and start the node. */
const startedWithinMs = 30 * 60_000

/**
 * Adds a node that is started manually on another computer.
 * @throws Refusal `NODE_EXISTS`
 */
export async function addMember(
  { peerUrl }: TaskOf<'add-member'>,
  { connection: { care }, health }: WorkOptions,
): Promise<ClusterTaskRunner> {
  const isThere = (url: string) => new URL(url).origin === new URL(peerUrl).origin
  const members = await care.members({ agreed: true })
  const known = members.find(({ learner, peerUrls }) => !learner && peerUrls.some(isThere))
  if (known) throw new Refusal('NODE_EXISTS', { node: known.name, peerUrl })
  return async (step, calledOff) => {
    await removeLearners(care)
    const quotaBytes = Math.max(0, ...health.nodes.map(({ pace }) => pace?.quotaBytes ?? 0))
    const command = startCommand(peerUrl, await care.members(), quotaBytes)
    const versions = health.nodes.flatMap(({ status }) => (status?.answers && status.version) || [])
    const version = versions.sort(compareVersions).at(-1)
    const start = () => step({ is: 'awaited', node: new URL(peerUrl).hostname, command, version })
    await admitMember(care, peerUrl, { start, withinMs: startedWithinMs, signal: calledOff })
    return {}
  }
}

/**
 * Removes a node on another computer from the cluster's members.
 * @throws Refusal `QUORUM_AT_RISK`, `NOT_FOUND`
 */
export function removeMember(
  { node }: TaskOf<'remove-member'>,
  { connection: { care }, health }: WorkOptions,
): ClusterTaskRunner {
  const { name, memberId } = nodeNamed(health, node)
  expectOthers(health, node, 'no-more')
  return async step => {
    step({ is: 'leaving', node: name })
    const member = (await care.members()).find(each => each.memberId === memberId)
    if (member) await dismissMember(care, member)
    await care.disarm()
    return {}
  }
}
