import { randomUUID } from 'node:crypto'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defaultCacheDir } from '../../cluster/data-folder'
import { type ConnectOptions, connect } from '../../cluster/etcd/connection'
import { type LocalCluster, type LocalNode, obtainEtcd, startLocalCluster } from '../../cluster/etcd/local'
import type { Connection } from '../../cluster/etcd/model'
import { quietLog } from './log'

export interface TestCluster extends AsyncDisposable {
  readonly endpoints: string[]
  readonly nodes: LocalNode[]
  readonly local: LocalCluster
  /** Opens a connection that is closed with the cluster. Defaults to a fresh namespace, seed `T01` and the cluster's endpoints. */
  connection(namespace?: string, options?: Partial<Pick<ConnectOptions, 'seed' | 'endpoints'>>): Connection
  /** A namespace that no other test uses. */
  freshNamespace(): string
  /** Closes every connection opened so far. */
  closeConnections(): void
}

/**
 * Starts real etcd processes in an empty folder: `await using cluster = await startCluster({ nodes: 3 })`.
 * @param options.under the parent of that folder
 * @param options.prepare can populate the folder before the nodes start
 * @param options.fixedQuotaBytes pins the quota with a wrapper script around etcd, overriding the value requested at
 * start-up
 */
export async function startCluster(
  options: {
    nodes?: 1 | 3 | 5
    under?: string
    prepare?(dataDir: string): void
    leastQuotaBytes?: number
    fixedQuotaBytes?: number
  } = {},
): Promise<TestCluster> {
  const { nodes = 1, under = tmpdir(), prepare, leastQuotaBytes, fixedQuotaBytes } = options
  let binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log: quietLog })
  const dataDir = await mkdtemp(join(under, 'box-office-test-'))
  prepare?.(dataDir)
  if (fixedQuotaBytes) {
    const path = join(dataDir, 'etcd.sh')
    const script = `#!/bin/sh\nexec '${binary.path}' "$@" --quota-backend-bytes=${fixedQuotaBytes}\n`
    await writeFile(path, script, { mode: 0o755 })
    binary = { ...binary, path }
  }
  const removeFolder = () => rm(dataDir, { recursive: true, force: true })
  const cluster = await startLocalCluster({ dataDir, nodes, binary, log: quietLog, leastQuotaBytes }).catch(
    async failure => {
      await removeFolder()
      throw failure
    },
  )
  const connections = new Set<Connection>()
  const freshNamespace = () => `test-${randomUUID()}/`
  const closeConnections = () => {
    for (const connection of connections) connection.close()
    connections.clear()
  }
  return {
    endpoints: cluster.endpoints,
    nodes: cluster.nodes,
    local: cluster,
    freshNamespace,
    closeConnections,
    connection(namespace = freshNamespace(), { seed = 'T01', endpoints = cluster.endpoints } = {}) {
      const connection = connect({ endpoints, namespace, seed, log: quietLog })
      connections.add(connection)
      return connection
    },
    async [Symbol.asyncDispose]() {
      closeConnections()
      await cluster.stop()
      await removeFolder()
    },
  }
}
