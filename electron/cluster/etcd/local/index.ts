/** The embedded cluster: obtains an etcd binary and runs three nodes on this computer. */

export { LocalClusterFailure, type LocalClusterReason } from './failure'
export { nodeCopies } from './found-nodes'
export { dismissNode, hasStrays, joinNode, replaceLeftOut, resizeCluster } from './membership'
export { obtainEtcd } from './obtain'
export type { EtcdBinary } from './obtain/binary'
export { drawPorts } from './ports'
export { type RestartableCluster, startRestartable } from './restartable'
export {
  type LocalCluster,
  type LocalClusterOptions,
  type LocalNode,
  startLocalCluster,
} from './start-cluster'
export type { NodeEvent } from './supervisor-protocol'
