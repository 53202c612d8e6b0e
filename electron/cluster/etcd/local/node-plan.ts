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
 * Prepares a node's folder and returns the plan for starting the node.
 * @param options.folder the parent of the node folders
 * @param options.unknown the settings that this etcd does not support
 * @param options.isAwaited whether the next node fetches the member list from this one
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
    // A node without data queries its peers, and waits one second for each peer that is listening but not yet responding.
    // It is therefore much faster to start the nodes one by one.
    ...(isAwaited && { answersAt: `${peerUrl(node)}/version` }),
    folder: home,
  }
}
