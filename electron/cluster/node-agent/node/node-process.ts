import { join } from 'node:path'
import { mkdir } from '../../../platform/os/file-system'
import { identifySelf } from '../../../platform/os/processes'
import { connect } from '../../etcd/connection'
import type { EtcdBinary } from '../../etcd/local'
import type { LocalNodeConfig } from '../../etcd/local/cluster-shape'
import { databaseBytes, hasOutgrown, quotaFor } from '../../etcd/local/database-size'
import { unknownSettings } from '../../etcd/local/fit-etcd'
import { endLeftovers } from '../../etcd/local/leftovers'
import { clientUrl, nodeArguments, nodeDataPath } from '../../etcd/local/node-arguments'
import { refuseTakenPorts } from '../../etcd/local/ports'
import { supervise } from '../../etcd/local/supervision'
import type { NodeAgentDependencies } from '../parts'
import { entryOf, membersIn, type Roster } from '../rules/roster'
import { nameIn } from '../rules/view'

/** etcd's default, which copes with packet loss on Wi-Fi. */
const electionMs = 1_000

export function nodeAt(roster: Roster, id: string, name = id): LocalNodeConfig {
  const { client, peer } = entryOf(roster, id).ports
  return { name, clientPort: client, peerPort: peer }
}

/** Stops a node that a killed node agent left running. */
export const endLeftNode = ({ folder, log }: NodeAgentDependencies) =>
  endLeftovers(join(folder, 'processes.json'), log)

export type NodeProcess = Awaited<ReturnType<typeof startNode>>

/** Starts this computer's node once, in `home`. The node stops when the node agent does. @throws LocalClusterFailure */
export async function startNode(
  { identity, folder, log }: NodeAgentDependencies,
  roster: Roster,
  home: string,
  binary: EtcdBinary,
) {
  // etcd parses its member list like a URL query string.
  const own = nodeAt(roster, identity.id, nameIn(roster, identity.id).replaceAll(/[=,&;%+]/g, ' '))
  const nodes = membersIn(roster).map(({ computer }) =>
    computer === identity.id ? own : nodeAt(roster, computer),
  )
  const cluster = { v: 1, token: roster.generation.token, nodes } as const
  const owner = await identifySelf()
  await mkdir(home, { recursive: true, mode: 0o700 })
  await refuseTakenPorts([own.clientPort, own.peerPort])
  const unknown = await unknownSettings(binary, cluster, log)
  const plan = {
    name: own.name,
    command: binary.path,
    arguments: nodeArguments(cluster, own, {
      folder: home,
      version: binary.version,
      as: 'member',
      unknown,
      electionMs,
    }),
    dataPath: nodeDataPath(home),
    folder: home,
  }
  const quotaBytes = quotaFor(plan.dataPath, 'member')
  let hasExited = false
  const supervision = supervise(log, ({ type }) => {
    if (type === 'started') return
    // Only the node agent is allowed to restart the node, and it checks the node's data first.
    hasExited = true
    kill()
  })
  const kill = () => supervision.stop(own.name)
  supervision.begin({ owner, recordPath: join(folder, 'processes.json'), nodes: [plan] })
  const endpoints = [clientUrl(own)]
  const connection = connect({ endpoints, namespace: roster.namespace, seed: identity.id, log })
  connection.moveTo({ endpoints, isInOrder: true })
  log.info({ 'event.action': 'node-started', 'file.path': home }, 'started this computer’s node')
  return {
    /** A connection to this node only. */
    connection,
    hasExited: () => hasExited,
    /** Whether the node will get a larger quota at its next start. */
    hasOutgrown: () => hasOutgrown(quotaBytes, databaseBytes(plan.dataPath)),
    kill,
    /** If the node is the leader, it transfers its leadership first. */
    async end(): Promise<void> {
      connection.close()
      await supervision.end()
    },
  }
}
