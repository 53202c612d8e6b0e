import type { RunBy } from '#shared/cluster/run-by'
import type { RestartableCluster } from '../cluster/etcd/local'
import type { NodeAgent } from '../cluster/node-agent'

/** Where the venue's data is stored. Do not cache this, because it changes at runtime when the computers form a cluster. */
export interface Home {
  readonly runBy: RunBy
  /** The nodes, if this application runs them. */
  readonly nodes?: RestartableCluster | undefined
  /** This computer's node agent, if the venue's computers are the cluster. */
  readonly nodeAgent?: NodeAgent | undefined
  /** The nodes are being handed to a node agent, so their silence is no fault until this time on the monotonic clock. */
  plannedPauseUntil?: number
}
