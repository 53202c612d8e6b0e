import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { readFile } from '../../../platform/os/file-system'
import { readOrDrawCluster } from './cluster-file'
import type { ClusterFile } from './cluster-shape'
import { dataFolderFailure } from './failure'
import { type LogEnd, logFolder, readLogEnd } from './log-end'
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
  /** The end of the node's log, or undefined if it has no log. */
  end: LogEnd | undefined
  /** How many of the `written` texts the node is missing, or undefined if this cannot be determined from its log. */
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

/**
 * Counts how many of these texts are missing from a stopped node's log. A log can only be truncated at the end, so the
 * missing texts are the last ones.
 * @param texts in the order in which they were written to the cluster
 * @returns undefined if the log contains none of the texts, because the log may start after they were written
 */
async function missingAtEnd(dataPath: string, texts: readonly string[]): Promise<number | undefined> {
  const folder = logFolder(dataPath)
  const names = existsSync(folder) ? (await readdir(folder)).sort().reverse() : []
  const has = async (text: string) => {
    for (const name of names) if ((await readFile(join(folder, name))).includes(text)) return true
    return false
  }
  /** Binary search. Texts before index `known` count as present, and texts from index `missing` onwards are absent. */
  let [known, missing] = [0, texts.length]
  for (let at = texts.length - 1; known < missing; at = Math.floor((known + missing) / 2)) {
    const text = texts[at]
    if (text !== undefined && (await has(text))) known = at + 1
    else missing = at
  }
  return known === 0 && texts.length > 0 ? undefined : texts.length - known
}
