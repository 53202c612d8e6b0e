import type { ClusterFinding } from '#shared/cluster/contract'
import type { MemberStatus } from '../model'
import type { NodePerformance } from './pace'

/** One member of the cluster, as this terminal sees it. */
export interface MonitoredNode {
  /** The display name: the node's name, or its address if it has none. */
  name: string
  /** Undefined if this terminal has no address for the member. */
  endpoint: string | undefined
  /** The node's host, as its peers address it. Undefined until the cluster has reported it. */
  computer: string | undefined
  memberId: string | undefined
  /** Undefined if the member cannot be queried from this terminal. */
  status: MemberStatus | undefined
  /** When the node started or stopped responding, in milliseconds since the epoch. */
  since: number
  /** Undefined if its metrics are unreachable. */
  pace: NodePerformance | undefined
  /** False for a learner, which does not affect the quorum. */
  votes: boolean
  /** The node's current problems. */
  findings: readonly ClusterFinding[]
}
