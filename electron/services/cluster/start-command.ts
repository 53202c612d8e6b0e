import { freeNodeName } from '../../cluster/etcd/free-node-name'
import type { EtcdMember } from '../../cluster/etcd/model'

/** The usual paths of a node's certificates. The admin adjusts them in the command. */
const certificates = [
  'cert-file /etc/etcd/node.crt',
  'key-file /etc/etcd/node.key',
  'trusted-ca-file /etc/etcd/ca.crt',
]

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
