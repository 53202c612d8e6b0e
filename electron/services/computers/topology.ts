import { isAwaited } from '#shared/backups/awaited'
import type { RunBy } from '#shared/cluster/run-by'
import { computerName } from '#shared/computers/name'
import type { Topology, VenueComputer } from '#shared/computers/topology'
import { formatVersions } from '../../data/keyspace'
import type { ReplicaState } from '../../data/replica'

export type ReplicaTills = Pick<ReplicaState, 'terminals' | 'presences'>

/** The venue information that is available to a till that has no node agent. */
export interface ComputerContext {
  runBy: RunBy
  canSell: boolean
  /** No node is reachable. */
  isSilent: boolean
  /** The id of the cluster that the tills were read from. */
  clusterId?: string | undefined
  /** The network name of the computer that invited this one. */
  inviter?: string | undefined
  /** The ids of this till and of the till that runs the nodes. */
  own?: string | undefined
  first?: string | undefined
  /** This computer's address on the same network as `other`. */
  addressNear?(other: string | undefined): string
}

/** @param shared the topology reported by this computer's node agent, if it has one */
export function topologyOf(
  shared: Topology | undefined,
  tills: ReplicaTills | undefined,
  at: ComputerContext,
): Topology {
  if (shared) {
    // If the node agent does not list a till running this release, the till's access has been revoked and its presence is
    // about to expire.
    const isApart = ({ id, isOn }: VenueComputer) =>
      isOn &&
      (tills?.presences.get(id)?.level ?? 0) < formatVersions.changes &&
      !shared.computers.some(({ till }) => till === id)
    const apart = tills && shared.canSell ? tillsOf(tills, at, undefined).filter(isApart) : []
    // The node agent only knows the other computers' addresses, not its own.
    const address = at.addressNear?.(shared.computers.find(other => other.address)?.address)
    const kept = shared.computers.map(computer => (computer.isThis ? { ...computer, address } : computer))
    return {
      ...shared,
      computers: [...kept, ...apart.map(till => ({ ...till, isThroughFirst: true }))],
    }
  }
  const first = at.runBy === 'this-till' ? at.own : (at.first ?? (tills && runnerIn(tills)))
  const computers = tills ? tillsOf(tills, at, first) : []
  const name = computers.find(({ till }) => till === first)?.name ?? at.inviter
  return {
    way: at.runBy === 'others' && first === undefined ? 'others' : 'one',
    isShared: false,
    canSell: at.canSell,
    mayFail: 0,
    votes: 1,
    isChanging: false,
    asksForVotes: false,
    computers,
    ...(at.runBy === 'inviting-till' &&
      at.isSilent && { stop: { is: 'switch-on', names: name ? [name] : [], needed: 1 } }),
  }
}

const runnerIn = ({ presences }: ReplicaTills) => [...presences].find(([, { runsNodes }]) => runsNodes)?.[0]

function tillsOf(
  { terminals, presences }: ReplicaTills,
  at: ComputerContext,
  first: string | undefined,
): VenueComputer[] {
  // A till without a journal has been retired, or exists only in the demo's history.
  const counters = [...terminals.values()].filter(
    ({ terminalId, hostedBy, comparedWith }) => !hostedBy && (comparedWith || presences.has(terminalId)),
  )
  // The presences are stale if no node is reachable. So are those from a backup, until their leases expire.
  const isRestored = (till: string) =>
    counters.some(
      one => one.terminalId === till && at.clusterId !== undefined && isAwaited(one, at.clusterId),
    )
  const isOn = (till: string) => till === at.own || (!at.isSilent && presences.has(till) && !isRestored(till))
  const others = counters.map(({ terminalId }) => terminalId).filter(till => till !== first && isOn(till))
  return counters
    .sort((a, b) => a.terminalId.localeCompare(b.terminalId))
    .map(({ terminalId: till, name, folder }) => ({
      id: till,
      name: computerName({ host: folder.split(':')[0] ?? folder, till, name }),
      till,
      isThis: till === at.own,
      role: till === first ? 'voter' : 'till',
      keepsData: till === first,
      isOn: isOn(till),
      version: presences.get(till)?.version,
      node: till === first && !at.isSilent ? 'leads' : undefined,
      reaches: first === undefined || !isOn(first) || !isOn(till) ? [] : till === first ? others : [first],
      isThroughFirst: first !== undefined && till !== first,
    }))
}
