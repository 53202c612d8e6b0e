import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { EtcdBinary } from '../../../cluster/local'
import { type ClusterNode, readOrDrawCluster } from '../../../cluster/local/cluster-file'
import { findNodes } from '../../../cluster/local/found-nodes'
import { clientUrl, nodeDataPath, peerUrl } from '../../../cluster/local/node-arguments'
import { planNode } from '../../../cluster/local/node-plan'
import { type NotedCluster, noteCluster } from '../../../cluster/local/noted-cluster'
import { waitForQuorum } from '../../../cluster/local/quorum'
import { quietLog as log } from '../../../testing/log'
import { serveTasks } from '../../bench/processes'
import { mutants } from '../mutants'
import { patiently } from '../patiently'
import { type Beginning, type StartRule, theRule, whoBegins } from './start-rule'

/*
 * The parent of a campaign's etcd nodes. The embedded cluster's own supervisor starts a dead node again at once; here the
 * campaign decides when. Which nodes start, and with what, is the embedded cluster's rule, by notes that it writes itself.
 * The nodes end with this process, and this process with the campaign.
 */

/** Where a node is; its name is stable, its process and its data are not. */
export interface NodeAddress {
  name: string
  endpoint: string
  peerUrl: string
  dataPath: string
}

export interface FoundInput {
  dataDir: string
  nodes: 3 | 5
  binary: EtcdBinary
  quotaBytes: number
  mutant?: string | undefined
}

let given: FoundInput
let rule: StartRule = theRule
let noted: NotedCluster
const running = new Map<string, ChildProcess>()
const folder = () => join(given.dataDir, 'etcd')

/** Starts nodes one after another. Where some have no data, they ask the ones before them who belongs to the cluster. */
async function begin(beginnings: readonly Beginning[], cluster = noted.now): Promise<void> {
  const isAwaited = beginnings.some(({ as }) => as !== 'member')
  for (const { node, as, flags = [] } of beginnings) {
    if (running.has(node.name)) continue
    const plan = await planNode(cluster, node, { folder: folder(), binary: given.binary, as, isAwaited })
    // Of a flag that is named twice the last one counts.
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

const withoutNote = ({ name, clientPort, peerPort }: ClusterNode): ClusterNode => ({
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
  /** Begins a cluster, and resolves when it answers. */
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

  /** SIGKILL, and gone. */
  kill: ({ name }: { name: string }) => end(name),

  async signal({ name, signal }: { name: string; signal: 'SIGSTOP' | 'SIGCONT' }): Promise<void> {
    running.get(name)?.kill(signal)
  },

  /**
   * Starts those of these nodes that the rule lets start with what is on the disks now.
   * @param goOnWith the node with whose data a person has decided to go on
   * @returns the names of all that it leaves out: everybody where a person has to decide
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

  /** Starts a node without data, which the cluster was just told of. @param beside all that the cluster knows */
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

  /** Notes how far the nodes have come, as is done each minute, and that this one votes. */
  note: ({ name }: { name: string }) => noted.counts(name),
}

export type NodeTasks = typeof tasks

serveTasks(tasks, async () => {
  await Promise.all([...running.keys()].map(end))
})
