import { resizeCluster } from '../../cluster/etcd/local'
import { followNodeAgent, foundVenue, type Joined, type NodeAgent } from '../../cluster/node-agent'
import { instantOf } from '../../platform/clock'
import type { TillAccessService } from '../../services/tills/access'
import type { Terminal } from '../../terminal/capability'
import { takeTurn } from '../../terminal/cluster-turn'
import type { Running } from '../../terminal/running'
import { statesOf } from '../../terminal/states'
import type { FoundCluster } from './find-cluster'
import type { AppOptions } from './options'

type SharedHomeOptions = AppOptions & {
  cluster: FoundCluster
  access: TillAccessService
  signal: AbortSignal
}

/** The first computer's node normally restarts well within this time. */
const sellsWithinMs = 30_000
/** The till needs a few test writes to notice that the node is back. */
const noticesWithinMs = 5_000

export async function untilSelling(nodeAgent: NodeAgent, signal: AbortSignal): Promise<void> {
  for await (const { house: topology } of statesOf(nodeAgent, signal)) if (topology.canSell) return
}

/** Keeps the till's endpoints in sync with the voting nodes, leader first. */
export async function followVoters(
  nodeAgent: NodeAgent,
  { access, signal }: SharedHomeOptions,
): Promise<void> {
  for await (const { endpoints } of statesOf(nodeAgent, signal)) access.followVoters(endpoints)
}

/** Turns a running till into one of its venue's computers. Its pages, sessions and baskets are preserved. */
export async function moveIn(
  joined: Joined,
  options: SharedHomeOptions,
  running: Running,
): Promise<NodeAgent> {
  const { cluster, access } = options
  const nodeAgent = await access.share(joined, async () => {
    const nodeAgent = await followNodeAgent({ ...options, keeper: joined.keeper, stays: options.hasWindow })
    // Close the node agent after the terminal, because the terminal needs the agent in order to sign off.
    running.atLast(nodeAgent.close)
    const { nodes } = cluster
    Object.assign(cluster, {
      nodeAgent,
      nodes: undefined,
      runBy: 'computers',
    } satisfies Partial<FoundCluster>)
    await nodes?.stop()
    await untilSelling(nodeAgent, AbortSignal.timeout(sellsWithinMs))
    return nodeAgent
  })
  void followVoters(nodeAgent, options)
  return nodeAgent
}

/** Shrinks this computer's cluster to one node, and hands that node to a node agent. @throws Refusal `CLUSTER_BUSY` */
export async function shareVenue(
  username: string,
  terminal: Terminal,
  options: SharedHomeOptions,
): Promise<NodeAgent> {
  const { connection, replica, terminalId, clock, running } = terminal
  const { nodes } = options.cluster
  if (!nodes) throw new Error('Only the computer that runs the nodes can share them.')
  const endTurn = await takeTurn(terminal, { terminalId, username, task: 'resize', since: instantOf(clock) })
  const isSilent = (name: string) => nodes.nodes.some(node => node.name === name && node.pid === undefined)
  options.cluster.plannedPauseUntil = Number.POSITIVE_INFINITY
  try {
    await resizeCluster(nodes, connection.care, 1, () => {}, { isSilent })
    // Without one more write, the remaining node would restart unaware that it is the only member.
    await connection.confirm()
    const till = { till: terminalId, name: replica.state.terminals.get(terminalId)?.name }
    return await moveIn(await foundVenue(options.dataDir, connection.namespace, till), options, running)
  } finally {
    options.cluster.plannedPauseUntil = clock.monotonic() + noticesWithinMs
    await endTurn().catch(() => {})
  }
}
