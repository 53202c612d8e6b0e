import { coded } from '#shared/languages/coded'
import { obtainEtcd, type RestartableCluster, startLocalCluster, startRestartable } from '../cluster/local'
import { defaultCacheDir, hadHouse } from '../data-folder'
import type { Running } from '../terminal/running'
import type { StatusBoard } from '../terminal/status'
import type { AppOptions } from './options'

/** The cluster that this terminal uses. */
export interface FoundCluster {
  endpoints: readonly string[]
  /** The nodes, if this application runs them. */
  nodes?: RestartableCluster
  /** Returns the name of the node at this endpoint. */
  nameOf(endpoint: string): string
}

export const loadClient = () => import('../cluster/connection')

/** Returns the cluster at the given endpoints. Without endpoints, starts this computer's own cluster. */
export async function findCluster(
  { dataDir, endpoints, nodes: count = 3, log, onNode = () => {} }: AppOptions & { onNode?(): void },
  status: StatusBoard,
  running: Running,
): Promise<FoundCluster> {
  if (endpoints && endpoints.length > 0)
    return { endpoints, nameOf: endpoint => endpoint.replace(/^https?:\/\//, '') }
  status.starting(coded.start.lookingForEtcd())
  const forData = { cacheDir: defaultCacheDir(), data: dataDir, log }
  const binary = await obtainEtcd({ ...forData, onProgress: status.starting })
  const findNewer = () => obtainEtcd(forData)
  status.starting(count === 1 ? coded.start.startingNode() : coded.start.startingNodes(count))
  const usedBefore = hadHouse(dataDir)
  const nodes = await startRestartable(() =>
    startLocalCluster({ dataDir, nodes: count, binary, findNewer, log, usedBefore, onNode }),
  )
  running.atEnd(() => nodes.stop())
  return {
    endpoints: nodes.endpoints,
    nodes,
    nameOf: endpoint => nodes.nodes.find(node => node.endpoint === endpoint)?.name ?? endpoint,
  }
}
