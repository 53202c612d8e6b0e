import type { Topology } from '#shared/computers/topology'

/** A computer that should have the data now. */
export interface DataNode {
  id: string
  name: string
  isThis: boolean
  leader: boolean
  /** It is on, and its node runs. */
  answers: boolean
}

/**
 * The voters and the copy, where the computers are the cluster. The till's own list of nodes lacks the copy, and can be
 * seconds old. A computer in reserve counts only while a place is vacant, as the old main one does after a take-over.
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

/** The names of the other computers that somebody should look at. */
export const missingIn = (topology: Topology | undefined): string[] =>
  holdersOf(topology).flatMap(({ name, isThis, answers }) => (answers || isThis ? [] : name))
