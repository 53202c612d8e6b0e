import { join } from 'node:path'
import { mkdir } from '../../../platform/os/file-system'
import type { ClusterFile, LocalNodeConfig } from './cluster-shape'
import { dataFolderFailure } from './failure'
import { nodeArguments, nodeDataPath, peerUrl, rotatesItsLog } from './node-arguments'
import { putAsideFullLog } from './node-log'
import type { EtcdBinary } from './obtain/binary'
import type { NodePlan } from './supervisor-protocol'
import type { StartsAs } from './who-starts'

/**
 * Makes a node's folder ready, and says how the node is started.
 * @param options.folder where each node has a folder of its own
 * @param options.unknown the settings that this etcd does not know
 * @param options.isAwaited the next node asks this one who belongs to the cluster
 * @throws LocalClusterFailure `data-folder`
 */
export async function planNode(
  cluster: ClusterFile,
  node: LocalNodeConfig,
  {
    folder,
    binary,
    as,
    unknown = [],
    isAwaited = false,
    leastQuotaBytes,
  }: {
    folder: string
    binary: EtcdBinary
    as: StartsAs
    unknown?: readonly string[]
    isAwaited?: boolean
    leastQuotaBytes?: number | undefined
  },
): Promise<NodePlan> {
  const home = join(folder, node.name)
  try {
    await mkdir(home, { recursive: true, mode: 0o700 })
  } catch (error) {
    throw dataFolderFailure(home, error)
  }
  if (!rotatesItsLog(binary.version)) await putAsideFullLog(home)
  return {
    name: node.name,
    command: binary.path,
    arguments: nodeArguments(cluster, node, {
      folder: home,
      version: binary.version,
      as,
      unknown,
      leastQuotaBytes,
    }),
    dataPath: nodeDataPath(home),
    ...(as === 'member' && { note: { memberId: node.memberId, reached: node.reached } }),
    // A node without data asks its peers, and waits one second for each that listens but does not answer yet. Starting
    // the nodes one by one takes a fraction of that.
    ...(isAwaited && { answersAt: `${peerUrl(node)}/version` }),
    folder: home,
  }
}
