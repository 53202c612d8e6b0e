import type { Topology } from '#shared/computers/topology'

/** A computer that should currently hold a copy of the data. */
export interface DataNode {
  id: string
  name: string
  isThis: boolean
  leader: boolean
  /** The computer is on and its node is running. */
  answers: boolean
}

/**
 * The voting nodes and the standby, when the venue's computers form the cluster. The till's own node list omits the
 * standby and can be seconds out of date. A reserve computer, such as the old primary after a failover, is included only
 * while there is a vacancy.
 */
export function holdersOf(topology: Topology | undefined): DataNode[] {
  if (!topology?.isShared) return []
  const members = topology.computers.filter(({ role }) => role !== 'till')
  const next = topology.computers
    .filter(({ role, keepsData }) => role === 'till' && keepsData)
    .sort((a, b) => Number(b.isOn) - Number(a.isOn))
    .slice(0, Math.max(0, Math.max(2, topology.votes) - members.length))
  return [...members, ...next].map(({ id, name, isThis, isOn, node }) => ({
    id,
    name,
    isThis,
    leader: node === 'leads',
    answers: isOn && !['stopped', 'lost', 'failing'].includes(node ?? ''),
  }))
}

/** The names of the other computers that need attention. */
export const missingIn = (topology: Topology | undefined): string[] =>
  holdersOf(topology).flatMap(({ name, isThis, answers }) => (answers || isThis ? [] : name))
