import { join } from 'node:path'
import { readOrDrawCluster } from './cluster-file'
import type { ClusterFile } from './cluster-shape'
import { dataFolderFailure } from './failure'
import { type LogEnd, readLogEnd } from './log-end'
import { missingAtEnd } from './log-search'
import { nodeDataPath } from './node-arguments'
import { dataOf, type FoundNode, furthestFirst, type NodeData } from './who-starts'

/** Reads where each node's log ends on disk. @throws LocalClusterFailure `data-folder` */
export function findNodes(cluster: ClusterFile, folder: string): FoundNode[] {
  return cluster.nodes.map(node => {
    const path = nodeDataPath(join(folder, node.name))
    try {
      return { node, end: readLogEnd(path) }
    } catch (error) {
      throw dataFolderFailure(path, error)
    }
  })
}

/** The state of a stopped node's data. */
export interface LocalNodeCopy {
  name: string
  data: NodeData
  /** The end of its log, or undefined if it has no log. */
  end: LogEnd | undefined
  /** How many of the `written` texts the node is missing, or undefined if its log cannot show this. */
  lacks: number | undefined
}

/**
 * Describes the data of each node in a data folder, the most up-to-date node first.
 * @param written texts that were written to the cluster, in order
 * @throws LocalClusterFailure `data-folder`
 */
export async function nodeCopies(dataDir: string, written: readonly string[] = []): Promise<LocalNodeCopy[]> {
  const folder = join(dataDir, 'etcd')
  const found = findNodes(await readOrDrawCluster(dataDir, 1), folder)
  const copies = found.map(async ({ node, end }) => ({
    name: node.name,
    data: dataOf(end, node),
    end,
    lacks: end && (await missingAtEnd(nodeDataPath(join(folder, node.name)), written)),
  }))
  return (await Promise.all(copies)).sort(furthestFirst)
}
