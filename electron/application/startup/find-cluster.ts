import { coded } from '#shared/languages/coded'
import { defaultCacheDir, hadVenue } from '../../cluster/data-folder'
import { obtainEtcd, startLocalCluster, startRestartable } from '../../cluster/etcd/local'
import { followNodeAgent } from '../../cluster/node-agent'
import type { Home } from '../../terminal/home'
import type { Running } from '../../terminal/running'
import type { StatusBoard } from '../../terminal/status'
import type { AppOptions } from './options'

export interface FoundCluster extends Home {
  /** The endpoints at start-up. */
  endpoints: readonly string[]
  /** Returns the name of the node at this endpoint. */
  nameOf(endpoint: string): string
}

export const loadClient = () => import('../../cluster/etcd/connection')

/** Finds the cluster, either on the venue's computers or at the given endpoints. If neither applies, starts a local cluster. */
export async function findCluster(
  options: AppOptions & { onNode?(): void },
  status: StatusBoard,
  running: Running,
): Promise<FoundCluster> {
  const { dataDir, endpoints, hosts, nodes: count = 3, log, onNode = () => {} } = options
  if (options.keeper) {
    const nodeAgent = running.add(
      await followNodeAgent({ ...options, keeper: options.keeper, stays: options.hasWindow }),
    )
    onNode()
    return { runBy: 'computers', nodeAgent, endpoints: nodeAgent.state().endpoints, nameOf: bare }
  }
  if (endpoints && endpoints.length > 0)
    return { runBy: hosts ? 'inviting-till' : 'others', endpoints, nameOf: bare }
  status.starting(coded.start.lookingForEtcd())
  const forData = { cacheDir: defaultCacheDir(), data: dataDir, log }
  const binary = await obtainEtcd({ ...forData, onProgress: status.starting })
  const findNewer = () => obtainEtcd(forData)
  status.starting(coded.start.startingNodes())
  const usedBefore = hadVenue(dataDir)
  const nodes = await startRestartable(() =>
    startLocalCluster({ dataDir, nodes: count, binary, findNewer, log, usedBefore, onNode }),
  )
  running.atEnd(() => nodes.stop())
  return {
    runBy: 'this-till',
    endpoints: nodes.endpoints,
    nodes,
    nameOf: endpoint => nodes.nodes.find(node => node.endpoint === endpoint)?.name ?? endpoint,
  }
}

const bare = (endpoint: string) => endpoint.replace(/^https?:\/\//, '')
