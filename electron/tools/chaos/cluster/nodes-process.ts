import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { EtcdBinary } from '../../../cluster/etcd/local'
import { readOrDrawCluster } from '../../../cluster/etcd/local/cluster-file'
import type { LocalNodeConfig } from '../../../cluster/etcd/local/cluster-shape'
import { findNodes } from '../../../cluster/etcd/local/found-nodes'
import { clientUrl, nodeDataPath, peerUrl } from '../../../cluster/etcd/local/node-arguments'
import { planNode } from '../../../cluster/etcd/local/node-plan'
import { type NotedCluster, noteCluster } from '../../../cluster/etcd/local/noted-cluster'
import { waitForQuorum } from '../../../cluster/etcd/local/quorum'
import { serveTasks } from '../../bench/processes'
import { quietLog as log } from '../../testing/log'
import { mutants } from '../mutants'
import { patiently } from '../patiently'
import { type NodeStartOptions, type StartRule, theRule, whoBegins } from './start-rule'

/*
 * The parent process of the chaos test's etcd nodes. The embedded cluster's supervisor restarts a dead node immediately,
 * but here the chaos test decides when to restart it. The embedded cluster's own start rule and notes still determine
 * which nodes start, and how. The nodes exit with this process, which exits with the chaos test.
 */

/** A node's address. Its name is stable, but its process and data are not. */
export interface NodeAddress {
  name: string
  endpoint: string
  peerUrl: string
  dataPath: string
}

export interface FoundInput {
  dataDir: string
  nodes: 1 | 3 | 5
  binary: EtcdBinary
  quotaBytes: number
  mutant?: string | undefined
}

let given: FoundInput
let rule: StartRule = theRule
let noted: NotedCluster
const running = new Map<string, ChildProcess>()
const folder = () => join(given.dataDir, 'etcd')

/** Starts nodes one after another. A node without data gets the member list from the nodes started before it. */
async function begin(beginnings: readonly NodeStartOptions[], cluster = noted.now): Promise<void> {
  const isAwaited = beginnings.some(({ as }) => as !== 'member')
  for (const { node, as, flags = [] } of beginnings) {
    if (running.has(node.name)) continue
    const plan = await planNode(cluster, node, { folder: folder(), binary: given.binary, as, isAwaited })
    // If a flag is given twice, the last one wins.
    const child = spawn(
      plan.command,
      [...plan.arguments, `--quota-backend-bytes=${given.quotaBytes}`, ...flags],
      { stdio: 'ignore', env: { PATH: process.env.PATH } },
    )
    running.set(node.name, child)
    child.once('exit', () => {
      if (running.get(node.name) === child) running.delete(node.name)
    })
    const { answersAt } = plan
    if (answersAt) await patiently(() => fetch(answersAt))
  }
}

const withoutNote = ({ name, clientPort, peerPort }: LocalNodeConfig): LocalNodeConfig => ({
  name,
  clientPort,
  peerPort,
})

async function end(name: string): Promise<void> {
  const child = running.get(name)
  if (!child) return
  const gone = once(child, 'exit')
  child.kill('SIGKILL')
  await gone
}

const tasks = {
  /** Bootstraps a cluster, and resolves when it responds. */
  async found(input: FoundInput): Promise<NodeAddress[]> {
    given = input
    rule = { ...theRule, ...mutants[input.mutant ?? '']?.start }
    const cluster = await readOrDrawCluster(input.dataDir, input.nodes)
    await begin(
      cluster.nodes.map(node => ({ node, as: 'founder' })),
      cluster,
    )
    await waitForQuorum(cluster.nodes.map(clientUrl), AbortSignal.timeout(30_000))
    const names = cluster.nodes.map(({ name }) => name)
    noted = await noteCluster(cluster, names, { dataDir: input.dataDir, log, onNote() {} })
    return cluster.nodes.map(node => ({
      name: node.name,
      endpoint: clientUrl(node),
      peerUrl: peerUrl(node),
      dataPath: nodeDataPath(join(folder(), node.name)),
    }))
  },

  /** Sends SIGKILL and waits for the process to end. */
  kill: ({ name }: { name: string }) => end(name),

  async signal({ name, signal }: { name: string; signal: 'SIGSTOP' | 'SIGCONT' }): Promise<void> {
    running.get(name)?.kill(signal)
  },

  /**
   * Starts whichever of these nodes the rule allows, given the current state of the disks.
   * @param goOnWith the node whose data a person chose to continue with
   * @returns the names of the nodes that were not started. If a person has to decide, this is all of them.
   */
  async start({
    names,
    goOnWith,
  }: {
    names: readonly string[]
    goOnWith: string | undefined
  }): Promise<string[]> {
    const may = whoBegins(rule, findNodes(noted.now, folder()), goOnWith)
    await begin(may.filter(({ node }) => names.includes(node.name)))
    return noted.now.nodes.map(({ name }) => name).filter(name => !may.some(({ node }) => node.name === name))
  },

  /** Starts an empty node that was just added to the cluster. @param beside the cluster's known members */
  async startNewcomer({ name, beside }: { name: string; beside: readonly string[] }): Promise<void> {
    await end(name)
    await rm(nodeDataPath(join(folder(), name)), { recursive: true, force: true })
    await noted.change(cluster => ({
      ...cluster,
      nodes: cluster.nodes.map(node => (node.name === name ? withoutNote(node) : node)),
    }))
    const nodes = noted.now.nodes.filter(node => beside.includes(node.name))
    const newcomers = nodes.filter(node => node.name === name)
    await begin(
      newcomers.map(node => ({ node, as: 'newcomer' })),
      { ...noted.now, nodes },
    )
  },

  /** Records each node's progress, as the application does every minute. Also records that this node is a voter. */
  note: ({ name }: { name: string }) => noted.counts(name),
}

export type NodeTasks = typeof tasks

serveTasks(tasks, async () => {
  await Promise.all([...running.keys()].map(end))
})
