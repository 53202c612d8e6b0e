import type { TerminalStatus } from '#shared/base/system-contract'
import { useTerminal } from '../stores/terminal'
import { useConnection } from '../transport'

/** Whether this till can sell, as shown in the status chip and the banners. If several states apply, the worst wins. */
export type ClusterState =
  | { is: 'disconnected'; since: number }
  | { is: 'unknown' }
  | { is: TerminalStatus['phase']; status: TerminalStatus }

/** The worst state that applies now. */
export function useClusterState(): ClusterState {
  const connection = useConnection()
  const status = useTerminal(state => state.status)
  if (connection.status === 'connecting') return { is: 'disconnected', since: connection.since }
  return status ? { is: status.phase, status } : { is: 'unknown' }
}

/** The number of responding nodes, and the total. */
export function answering(status: TerminalStatus): { answering: number; all: number } {
  return { answering: status.nodes.filter(node => node.answers).length, all: status.nodes.length }
}
