import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { z } from 'zod'
import { writeWhole } from '../../../platform/files/write-whole'
import { mkdir, readFile } from '../../../platform/os/file-system'
import { freeNodeName } from '../free-node-name'
import { type ClusterFile, clusterFile } from './cluster-shape'
import { dataFolderFailure } from './failure'
import { drawPorts } from './ports'
import { recallCluster } from './recall-cluster'

/**
 * Reads the folder's `cluster.json`, or generates one for a cluster of size `nodes`. An existing cluster keeps its size
 * and its members, even if the file is lost.
 * @throws LocalClusterFailure `data-folder`
 */
export async function readOrDrawCluster(dataDir: string, nodes: number): Promise<ClusterFile> {
  const path = join(dataDir, 'cluster.json')
  try {
    await mkdir(dataDir, { recursive: true, mode: 0o700 })
    const known = await readIfThere(path)
    if (known !== undefined) return parseClusterFile(known)
    const drawn = (await recallCluster(join(dataDir, 'etcd'))) ?? (await drawCluster(nodes))
    await writeCluster(dataDir, drawn)
    return drawn
  } catch (error) {
    throw dataFolderFailure(path, error)
  }
}

/** Writes `cluster.json`. @throws LocalClusterFailure `data-folder` */
export async function writeCluster(dataDir: string, cluster: ClusterFile): Promise<void> {
  const path = join(dataDir, 'cluster.json')
  try {
    await writeWhole(path, `${JSON.stringify(cluster, undefined, 2)}\n`)
  } catch (error) {
    throw dataFolderFailure(path, error)
  }
}

export const portsOf = ({ nodes }: ClusterFile): number[] =>
  nodes.flatMap(node => [node.clientPort, node.peerPort])

/** @returns the cluster with one more node, which gets free ports and the lowest unused number. */
export async function withOneMore(cluster: ClusterFile): Promise<ClusterFile> {
  const [clientPort = 0, peerPort = 0] = await drawPorts(2, portsOf(cluster))
  return {
    ...cluster,
    nodes: [...cluster.nodes, { name: freeNodeName(cluster.nodes), clientPort, peerPort }],
  }
}

/** @returns the cluster without member ids and log positions, for nodes whose data is being replaced. */
export function withoutNotes(cluster: ClusterFile): ClusterFile {
  return {
    ...cluster,
    nodes: cluster.nodes.map(({ memberId: _memberId, reached: _reached, ...node }) => node),
  }
}

async function readIfThere(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
}

function parseClusterFile(text: string): ClusterFile {
  const read = clusterFile.safeParse(JSON.parse(text))
  if (!read.success)
    throw new Error(`it does not say what a cluster is made of. ${z.prettifyError(read.error)}`)
  return read.data
}

async function drawCluster(count: number): Promise<ClusterFile> {
  const ports = await drawPorts(2 * count)
  const nodes = ports.slice(0, count).flatMap((clientPort, index) => {
    const peerPort = ports[count + index]
    return peerPort === undefined ? [] : [{ name: `node-${index + 1}`, clientPort, peerPort }]
  })
  return { v: 1, token: randomUUID(), nodes }
}
