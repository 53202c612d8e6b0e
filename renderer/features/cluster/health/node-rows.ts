import type { ClusterHealth, ClusterNode } from '#shared/cluster/contract'
import { pausingIn } from '#shared/cluster/space-left'
import type { Topology, VenueComputer } from '#shared/computers/topology'
import type { Tone } from '../../../ui/chip'
import { computersText, healthText as text } from '../../../ui/text/later'
import { holdsData } from '../../computers/picture/links'
import { isWorking, votersOf } from '../../computers/way'

/** One row of the node table. */
export interface NodeRow {
  id: string
  name: string
  /** The node's computer and address, as far as they are known. */
  where: string[]
  /** The computer's role, in a venue with a primary and a standby. */
  duty?: string | undefined
  tone: Tone
  state: string
  /** Absent if this till does not poll the node. */
  node?: ClusterNode | undefined
}

/** One row for each node. If the venue's computers form the cluster, each node is listed as its computer. */
export function nodeRows(
  health: Pick<ClusterHealth, 'nodes' | 'standby' | 'task'>,
  topology: Topology | undefined,
): NodeRow[] {
  const pausing = pausingIn(health.task)
  if (!topology?.isShared) {
    const runner = topology && votersOf(topology)[0]?.name
    return health.nodes.map(node => ({
      id: node.endpoint ?? node.name,
      name: node.name,
      where: [runner, node.endpoint ? new URL(node.endpoint).host : node.computer].flatMap(
        part => part ?? [],
      ),
      ...stateOf(node, pausing),
      node,
    }))
  }
  return topology.computers.filter(holdsData).map(computer => {
    const { id, name, address, role } = computer
    const node = [...health.nodes, health.standby].find(each => each?.name === name)
    const duty = role === 'voter' ? computersText.roles.main : computersText.roles.copy
    return {
      id,
      name,
      // The node's endpoint is a tunnel on this computer, so it says nothing about where the node is.
      where: address ? [address] : [],
      duty: topology.way === 'copy' && role !== 'till' ? duty : undefined,
      ...(name === pausing || isWorking(computer) ? stateOf(node, pausing) : troubleOf(computer)),
      node,
    }
  })
}

type NodeState = Pick<NodeRow, 'tone' | 'state'>

function stateOf(node: ClusterNode | undefined, pausing: string | undefined): NodeState {
  const { states } = text
  if (node?.endpoint === undefined) return { tone: 'neutral', state: states.unknown }
  const { name, answers, findings } = node
  if (!answers && name === pausing) return { tone: 'neutral', state: states.pausing }
  if (!answers) return { tone: 'danger', state: states.silent }
  for (const fault of ['corrupt', 'full'] as const)
    if (findings.some(({ is }) => is === fault)) return { tone: 'danger', state: states[fault] }
  return findings.length > 0 ? { tone: 'warn', state: states.look } : { tone: 'ok', state: states.well }
}

function troubleOf({ isOn, node }: VenueComputer): NodeState {
  if (!isOn) return { tone: 'danger', state: text.states.silent }
  if (node === 'copying' || node === 'waiting') return { tone: 'warn', state: text.states[node] }
  return { tone: 'danger', state: text.states.stopped }
}

/** The smallest quota, which applies to every node: writes stop everywhere when one node reaches its own. */
export function quotaOf(rows: readonly NodeRow[]): number | undefined {
  const quotas = rows.flatMap(({ node }) => node?.quotaBytes ?? [])
  return quotas.length > 0 ? Math.min(...quotas) : undefined
}
