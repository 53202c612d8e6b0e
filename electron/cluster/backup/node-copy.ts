import { cp, mkdir, readdir, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readOrDrawCluster, withoutNotes } from '../local/cluster-file'
import type { ClusterFile } from '../local/cluster-shape'
import { nodeDataPath } from '../local/node-arguments'
import { fileFailure } from './failure'
import { requireRoom } from './room'
import { saveSnapshot } from './snapshot-file'
import { type ThrowAwayOptions, withThrowAway } from './throw-away'

/**
 * Writes one node's data to a snapshot while the data folder's cluster is down. A copy of the data starts, with enough
 * empty nodes for a majority, and replays its log. So no entry is lost, even one that the node did not know to be
 * confirmed. The node's own data is not changed.
 * @returns the revision that the node had reached
 * @throws BackupFailure `full`…, LocalClusterFailure where the data does not start, ClusterFailure
 */
export async function snapshotNode(
  dataDir: string,
  node: string,
  path: string,
  options: ThrowAwayOptions,
): Promise<number> {
  const from = nodeDataPath(join(dataDir, 'etcd', node))
  return withThrowAway(
    options,
    async (_cluster, folder) => {
      const home = join(folder, node)
      try {
        await requireRoom(tmpdir(), await folderBytes(from))
        await mkdir(home, { recursive: true, mode: 0o700 })
        await cp(from, nodeDataPath(home), { recursive: true })
      } catch (error) {
        throw fileFailure(from, error)
      }
    },
    async connection => {
      const { revision } = await connection.range('', '\0', { countOnly: true })
      await saveSnapshot(connection, path)
      return revision
    },
    { cluster: voters(await readOrDrawCluster(dataDir, 1)), node },
  )
}

/** The nodes that the data knows. A node that was added later and does not vote yet is left out. */
function voters(cluster: ClusterFile): ClusterFile {
  const noted = cluster.nodes.filter(({ memberId }) => memberId !== undefined)
  return withoutNotes({ ...cluster, nodes: noted.length > 0 ? noted : cluster.nodes })
}

async function folderBytes(folder: string): Promise<number> {
  let bytes = 0
  for (const file of await readdir(folder, { recursive: true }))
    bytes += (await stat(join(folder, file))).size
  return bytes
}
