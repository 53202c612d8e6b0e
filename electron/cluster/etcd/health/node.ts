import type { ClusterFinding } from '#shared/cluster/contract'
import type { MemberStatus } from '../model'
import type { NodePerformance } from './pace'

/** One member of the cluster, as this terminal sees it. */
export interface MonitoredNode {
  /** What people call it: its own name, or its address where it has none. */
  name: string
  /** Undefined if this terminal has no address for the member. */
  endpoint: string | undefined
  /** The computer it runs on, as its peers reach it; undefined until the cluster said so. */
  computer: string | undefined
  memberId: string | undefined
  /** Undefined for a member that cannot be asked from here. */
  status: MemberStatus | undefined
  /** When the node began to answer, or stopped: milliseconds since the epoch. */
  since: number
  /** Undefined where its measurements cannot be reached. */
  pace: NodePerformance | undefined
  /** False for a learner, which does not affect the quorum. */
  votes: boolean
  /** What is wrong with it. */
  findings: readonly ClusterFinding[]
}
