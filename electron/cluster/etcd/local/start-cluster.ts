import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Message } from '#shared/base/message'
import { coded, MessageError } from '#shared/languages/coded'
import type { Log } from '../../../platform/logging/log'
import { rename, rm } from '../../../platform/os/file-system'
import { identifySelf, kill } from '../../../platform/os/processes'
import { startReplaced } from '../backup/replace-cluster'
import { portsOf, readOrDrawCluster, withOneMore } from './cluster-file'
import type { ClusterFile, LocalNodeConfig } from './cluster-shape'
import { databaseBytes, indexingMs } from './database-size'
import { dataFolderFailure } from './failure'
import { refuseOlderEtcd, unknownSettings } from './fit-etcd'
import { findNodes } from './found-nodes'
import { endLeftovers } from './leftovers'
import { readLogEnd } from './log-end'
import { clientUrl, nodeDataPath, peerUrl } from './node-arguments'
import { planNode } from './node-plan'
import { noteCluster } from './noted-cluster'
import { type EtcdBinary, inspectEtcd } from './obtain/binary'
import { refuseTakenPorts } from './ports'
import { startWatch } from './start-watch'
import { supervise } from './supervision'
import type { NodeEvent } from './supervisor-protocol'
import { type Starting, whoStarts } from './who-starts'

const tillLoadsMs = 3_000

export interface LocalClusterOptions {
  dataDir: string
  /** Applies to a new cluster only. An existing cluster keeps its size. */
  nodes: 1 | 3 | 5
  binary: EtcdBinary
  /** Finds another etcd if the data is newer than `binary`, which can happen after a restore. */
  findNewer?(): Promise<EtcdBinary>
  log: Log
  /** Whether this data folder has held a venue before. If so, any node that has no data must have lost it. */
  usedBefore?: boolean
  /** Starts the nodes that a quorum does not need only if another node fails, which saves them from indexing every key. */
  onlyQuorum?: boolean
  /** For a test that fills the cluster. */
  leastQuotaBytes?: number | undefined
  /** Called once the supervisor has its plan, after which the nodes start even if this process is busy. */
  onBegun?: (() => void) | undefined
  /** Called whenever a node starts or exits. */
  onNode?(event: NodeEvent): void
}

export interface LocalNode {
  readonly name: string
  readonly endpoint: string
  /** The URL at which the other nodes reach this node. The cluster identifies the node by it, even before its first start. */
  readonly peerUrl: string
  /** Undefined while the node is not running. */
  readonly pid: number | undefined
  /** @throws when the node is not running. */
  signal(name: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): void
}

/** The embedded cluster: real etcd processes that listen on loopback and run as children of a supervisor. */
export interface LocalCluster {
  /** If a planned restore was rolled back, the reason why. In that case the previous cluster is running. */
  readonly undone?: Message | undefined
  /** The endpoints of the current nodes. */
  readonly endpoints: string[]
  readonly nodes: LocalNode[]
  /** Nodes that are not running because they lost some or all of their data. They must be replaced. */
  readonly leftOut: readonly string[]
  /** Kills a node and leaves it down until `startNode` is called or the cluster restarts. */
  stopNode(name: string): void
  /** @throws LocalClusterFailure `data-folder`, `etcd-unfit` */
  startNode(name: string): Promise<void>
  /**
   * Allocates one more node. The node is started only after the cluster has added it as a member.
   * @throws LocalClusterFailure `data-folder`
   */
  addNode(): Promise<LocalNode>
  /** Records that the node is now a voter. @throws LocalClusterFailure `data-folder` */
  counts(name: string): Promise<void>
  /**
   * Removes a local node that is no longer a member. Its data is deleted, or moved aside if the node is in `leftOut`.
   * @throws LocalClusterFailure `data-folder`
   */
  dropNode(name: string): Promise<void>
  stop(): Promise<void>
}

/**
 * Starts a data folder's cluster and resolves as soon as it has a quorum. The ports, token and data persist in the
 * folder. The cluster stops when this process exits, for any reason.
 *
 * @throws LocalClusterFailure `data-folder`, `etcd-unfit`, `in-use`, `port-taken`, `data-lost`, `not-started`
 */
export function startLocalCluster(options: LocalClusterOptions): Promise<LocalCluster> {
  return startReplaced(options.dataDir, options.log, undone => startNodes(options, undone))
}

async function startNodes(options: LocalClusterOptions, undone: Message | undefined): Promise<LocalCluster> {
  const { dataDir, log, leastQuotaBytes } = options
  const binary = await etcdFor(options)
  const folder = join(dataDir, 'etcd')
  const begun = performance.now()
  const pids = new Map<string, number>()
  const leftOut = new Set<string>()
  const watch = startWatch(folder)
  let onLoss = () => {}
  const supervision = supervise(log, event => {
    if (event.type === 'started') pids.set(event.name, event.pid)
    else {
      pids.delete(event.name)
      onLoss()
    }
    if (event.type === 'data-lost') leftOut.add(event.name)
    logEvent(log, event)
    watch.observe(event)
    options.onNode?.(event)
  })
  try {
    const drawn = await readOrDrawCluster(dataDir, options.nodes)
    if (drawn.nodes.length !== options.nodes) {
      log.info(
        { 'event.action': 'cluster-size-kept' },
        `the cluster already has ${drawn.nodes.length} nodes and will keep them`,
      )
    }
    const owner = await identifySelf()
    const recordPath = join(folder, 'processes.json')
    const starting = await prepare(drawn, folder, recordPath, options)
    for (const { name } of drawn.nodes)
      if (!starting.some(({ node }) => node.name === name)) leftOut.add(name)
    const unknown = await unknownSettings(binary, drawn, log)
    const isAwaited = starting.some(({ as }) => as !== 'member')
    const plansOf = (nodes: readonly Starting[]) =>
      Promise.all(
        nodes.map(({ node, as }) =>
          planNode(drawn, node, { folder, binary, as, unknown, isAwaited, leastQuotaBytes }),
        ),
      )
    const spare = await plansOf(starting.filter(({ isSpare }) => isSpare))
    const startSpare = () => {
      for (const plan of spare.splice(0)) supervision.start(plan)
    }
    const first = await plansOf(starting.filter(({ isSpare }) => !isSpare))
    supervision.begin({ owner, recordPath, nodes: first })
    options.onBegun?.()
    const slowerMs = indexingMs(Math.max(0, ...first.map(({ dataPath }) => databaseBytes(dataPath))))
    await watch.untilQuorum(
      starting.map(({ node }) => clientUrl(node)),
      startSpare,
      slowerMs,
    )
    // A node that is indexing years of sales would compete for the CPU with the till, which is still loading.
    const startSoon = () =>
      slowerMs > 4 * tillLoadsMs ? setTimeout(startSpare, tillLoadsMs) : void startSpare()
    const later = options.onlyQuorum ? undefined : startSoon()
    onLoss = startSpare
    log.info(
      { 'event.action': 'cluster-started', 'event.duration_ms': Math.round(performance.now() - begun) },
      'the embedded cluster is ready',
    )
    const voting = starting.map(({ node }) => node.name)
    const cluster = await noteCluster(drawn, voting, { dataDir, log, onNote: supervision.note })
    const nodeNamed = (name: string) => {
      const node = cluster.now.nodes.find(each => each.name === name)
      if (!node) throw new Error(`There is no node ${name}.`)
      return node
    }
    return {
      undone,
      get endpoints() {
        return cluster.now.nodes.map(clientUrl)
      },
      get nodes() {
        return cluster.now.nodes.map(node => localNode(node, pids))
      },
      get leftOut() {
        return [...leftOut]
      },
      stopNode: name => supervision.stop(nodeNamed(name).name),
      async startNode(name) {
        const node = nodeNamed(name)
        const isNew = node.memberId === undefined && !readLogEnd(nodeDataPath(join(folder, name)))
        const as = isNew ? 'newcomer' : 'member'
        // A package manager may have replaced the binary since the other nodes started.
        const now = await inspectEtcd(binary.path).catch(() => binary)
        await refuseOlderEtcd(now, dataDir)
        const unknown = await unknownSettings(now, cluster.now, log)
        supervision.start(
          await planNode(cluster.now, node, { folder, binary: now, as, unknown, leastQuotaBytes }),
        )
      },
      async addNode() {
        const before = cluster.now.nodes
        await cluster.change(withOneMore)
        const node = cluster.now.nodes.find(each => !before.some(({ name }) => name === each.name))
        if (!node) throw new Error('One more than some are none.')
        // An interrupted removal may have left the data of an earlier node with this name.
        await removeFolder(join(folder, node.name))
        return localNode(node, pids)
      },
      counts: name => cluster.counts(nodeNamed(name).name),
      async dropNode(name) {
        supervision.stop(nodeNamed(name).name)
        await cluster.change(now => ({ ...now, nodes: now.nodes.filter(node => node.name !== name) }))
        const home = join(folder, name)
        await (leftOut.delete(name) ? putAside(home) : removeFolder(home))
      },
      async stop() {
        clearTimeout(later)
        await supervision.end()
        await cluster.close()
      },
    }
  } catch (error) {
    await supervision.end()
    throw error
  }
}

/** @throws LocalClusterFailure `etcd-unfit` */
function etcdFor({ binary, dataDir, findNewer }: LocalClusterOptions): Promise<EtcdBinary> {
  return refuseOlderEtcd(binary, dataDir).then(() => binary, findNewer)
}

/**
 * Runs before the first node starts. Stops any nodes left from an earlier run, and checks that the ports are free.
 * @returns the nodes to start
 */
async function prepare(
  cluster: ClusterFile,
  folder: string,
  recordPath: string,
  { log, usedBefore = false }: LocalClusterOptions,
): Promise<Starting[]> {
  await endLeftovers(recordPath, log)
  await refuseTakenPorts(portsOf(cluster))
  return whoStarts(findNodes(cluster, folder), usedBefore)
}

/** Moves a node's folder aside for inspection, replacing any earlier folder of the same name. */
async function putAside(home: string): Promise<void> {
  const aside = `${home}.aside`
  await removeFolder(aside)
  try {
    if (existsSync(home)) await rename(home, aside)
  } catch (error) {
    throw dataFolderFailure(home, error)
  }
}

/** A process that was just killed may still hold its files for a moment. */
async function removeFolder(path: string): Promise<void> {
  try {
    await rm(path, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 })
  } catch (error) {
    throw dataFolderFailure(path, error)
  }
}

function localNode(node: LocalNodeConfig, pids: ReadonlyMap<string, number>): LocalNode {
  return {
    name: node.name,
    endpoint: clientUrl(node),
    peerUrl: peerUrl(node),
    get pid() {
      return pids.get(node.name)
    },
    signal: name => {
      const pid = pids.get(node.name)
      if (pid === undefined) throw new MessageError(coded.cluster.notRunning(node.name))
      kill(pid, name)
    },
  }
}

function logEvent(log: Log, event: NodeEvent): void {
  if (event.type === 'started') {
    log.info(
      { 'event.action': 'node-started', 'service.node.name': event.name, 'process.pid': event.pid },
      'node started',
    )
    return
  }
  if (event.type === 'data-lost') {
    log.error(
      { 'event.action': 'node-data-lost', 'service.node.name': event.name },
      'a node has lost its data and will be replaced instead of started',
    )
    return
  }
  log.warn(
    {
      'event.action': 'node-exited',
      'service.node.name': event.name,
      'process.exit_code': event.exitCode,
      'error.message': event.problem ?? event.signal,
    },
    event.restartInMs === undefined
      ? 'a node stopped as requested'
      : `node exited; restarting in ${event.restartInMs} ms`,
  )
}
