import type { Topology } from '#shared/computers/topology'

/**
 * Which tills stop when this computer restarts. `majority` means that they all stop, but only because another of the
 * three voting nodes is already down.
 */
export function restartStops(
  runsNodes: boolean,
  topology: Topology | undefined,
): 'itself' | 'all' | 'majority' {
  const own = topology?.computers.find(({ isThis }) => isThis)
  if (!topology || own?.role !== 'voter') return runsNodes ? 'all' : 'itself'
  if (topology.way !== 'three') return 'all'
  return topology.mayFail === 0 && (own.node === 'leads' || own.node === 'follows') ? 'majority' : 'itself'
}
