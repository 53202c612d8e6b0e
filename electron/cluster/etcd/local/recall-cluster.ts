import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { readFile } from '../../../platform/os/file-system'
import type { ClusterFile, LocalNodeConfig } from './cluster-shape'
import { databasePath } from './database-size'
import { logFolder, readLogEnd } from './log-end'
import { dataPathsIn } from './node-folders'
import { drawPorts } from './ports'

/** How etcd stores a member in its log and its database. All addresses are loopback. */
const memberText =
  /\{"id":(\d+),"peerURLs":\["http:\/\/127\.0\.0\.1:(\d+)"\],(?:"isLearner":true,)?"name":"([\w-]+)"/g
/** The name and client URL that a node publishes at each start. */
const clientText = /"name":"([\w-]+)","clientURLs":\["http:\/\/127\.0\.0\.1:(\d+)"\]/g

/**
 * Rebuilds a lost `cluster.json` from the nodes' data, because the nodes would not find each other at new addresses. If a
 * node has no data, its details are taken from the other nodes' data.
 * @param folder the parent of the node folders
 * @returns undefined if no node has data
 */
export async function recallCluster(folder: string): Promise<ClusterFile | undefined> {
  const paths = await dataPathsIn(folder)
  const withData = new Set(paths.flatMap(path => readLogEnd(path)?.memberId ?? []))
  if (withData.size === 0) return undefined

  const nodes = new Map<string, Omit<LocalNodeConfig, 'clientPort'>>()
  const clientPorts = new Map<string, number>()
  for (const path of paths)
    for (const text of await textsOf(path)) {
      for (const [, id = '', peerPort, name = ''] of text.matchAll(memberText)) {
        const memberId = BigInt(id).toString(16)
        // A name may have been reused. Prefer the member that has data.
        if (!nodes.has(name) || withData.has(memberId))
          nodes.set(name, { name, peerPort: Number(peerPort), memberId })
      }
      for (const [, name = '', port] of text.matchAll(clientText)) clientPorts.set(name, Number(port))
    }

  const found = [...nodes.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
  // A node that never published its client port gets any free port.
  const free = await drawPorts(found.length)
  return {
    v: 1,
    // The token only matters when a cluster is founded.
    token: randomUUID(),
    nodes: found.map((node, n) => ({ ...node, clientPort: clientPorts.get(node.name) ?? free[n] ?? 0 })),
  }
}

/** Read the database first, because the log's entries are newer. */
async function textsOf(dataPath: string): Promise<string[]> {
  const log = logFolder(dataPath)
  const segments = existsSync(log) ? (await readdir(log)).sort().map(name => join(log, name)) : []
  const database = databasePath(dataPath)
  const files = [...(existsSync(database) ? [database] : []), ...segments]
  return Promise.all(files.map(file => readFile(file, 'latin1')))
}
