import { Refusal } from '#shared/contract/refusals'
import { freeNodeName } from '../../cluster/etcd/free-node-name'
import { compareVersions } from '../../cluster/etcd/local/obtain/versions'
import { admitMember, dismissMember, removeLearners } from '../../cluster/etcd/members'
import type { EtcdMember } from '../../cluster/etcd/model'
import { expectOthers, nodeNamed } from './seen-nodes'
import type { ClusterTaskRunner, TaskOf, WorkOptions } from './work'

/** Long enough for someone to walk to the other computer and start the node. */
const startedWithinMs = 30 * 60_000

/** The usual paths of a node's certificates. The admin adjusts them in the command. */
const certificates = [
  'cert-file /etc/etcd/node.crt',
  'key-file /etc/etcd/node.key',
  'trusted-ca-file /etc/etcd/ca.crt',
]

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

/**
 * The command that starts etcd as a new member of an existing cluster.
 * @param quotaBytes the other nodes' quota, if known: the smallest quota limits the whole cluster
 */
export function startCommand(peerUrl: string, members: readonly EtcdMember[], quotaBytes?: number): string {
  const name = freeNodeName(members)
  const { protocol, hostname } = new URL(peerUrl)
  const clientUrl = `${protocol}//${hostname}:2379`
  const all = [
    ...members.flatMap(each => each.peerUrls.map(url => `${each.name}=${url}`)),
    `${name}=${peerUrl}`,
  ]
  return [
    `etcd --name ${name} --data-dir ${name}.etcd --initial-cluster-state existing`,
    `--initial-cluster ${all.join(',')}`,
    `--initial-advertise-peer-urls ${peerUrl} --listen-peer-urls ${peerUrl}`,
    `--advertise-client-urls ${clientUrl} --listen-client-urls ${clientUrl}`,
    ...(quotaBytes ? [`--quota-backend-bytes ${quotaBytes}`] : []),
    ...(protocol === 'https:'
      ? [
          certificates.map(flag => `--${flag}`).join(' '),
          certificates.map(flag => `--peer-${flag}`).join(' '),
          '--client-cert-auth --peer-client-cert-auth',
        ]
      : []),
  ].join(' \\\n  ')
}
