import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { defaultCacheDir } from '../../../cluster/data-folder'
import { connect } from '../../../cluster/etcd/connection'
import { nodeCopies, obtainEtcd } from '../../../cluster/etcd/local'
import { admitMember, dismissMember } from '../../../cluster/etcd/members'
import type { Connection } from '../../../cluster/etcd/model'
import { startProcess } from '../../bench/processes'
import { quietLog } from '../../testing/log'
import type { NodeAddress, NodeTasks } from './nodes-process'

/** The time allowed for a new node to catch up before it votes. */
const catchUpMs = 60_000

/** A cluster that the chaos test can freely disrupt. */
export interface ChaosCluster extends AsyncDisposable {
  readonly nodes: readonly NodeAddress[]
  readonly endpoints: string[]
  readonly quotaBytes: number
  /** Connects directly to the nodes, bypassing all proxies. */
  readonly direct: Connection
  kill(node: NodeAddress): Promise<void>
  /**
   * Starts whichever of these nodes the application would start, given the current state of the disks.
   * @returns the nodes that were not started. If a person has to decide, this is all of them.
   */
  revive(...nodes: readonly NodeAddress[]): Promise<NodeAddress[]>
  /** Starts the stopped cluster as if a person had chosen this node's data. @returns the nodes left out */
  goOnWith(node: NodeAddress): Promise<NodeAddress[]>
  /** The node with the most advanced log. Call this only while all nodes are stopped. */
  knowsMost(): Promise<NodeAddress>
  /** Records each node's progress, as the application does every minute. Also records that this node is a voter. */
  note(node: NodeAddress): Promise<void>
  freeze(node: NodeAddress): Promise<void>
  thaw(node: NodeAddress): Promise<void>
  /** The leader, according to the nodes that answer. */
  leader(): Promise<NodeAddress | undefined>
  /** Replaces a node as the application does: removes it, then adds a new member that catches up before it votes. */
  replace(node: NodeAddress): Promise<void>
  /** The nodes that do not answer as members of the cluster. */
  silent(): Promise<NodeAddress[]>
  /** Waits until every node responds as a member of the cluster. @throws on timeout. */
  whole(withinMs?: number): Promise<void>
}

export async function startChaosCluster(options: {
  nodes: 1 | 3 | 5
  quotaBytes: number
  namespace: string
  mutant?: string | undefined
}): Promise<ChaosCluster> {
  const { namespace, ...rest } = options
  const binary = await obtainEtcd({ cacheDir: defaultCacheDir(), log: quietLog })
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-campaign-'))
  const keeper = startProcess<NodeTasks>(join(import.meta.dirname, 'nodes-process.ts'))
  const end = async () => {
    await keeper[Symbol.asyncDispose]()
    await rm(dataDir, { recursive: true, force: true, maxRetries: 5 })
  }
  try {
    const nodes = await keeper.ask('found', { ...rest, dataDir, binary })
    const endpoints = nodes.map(node => node.endpoint)
    const direct = connect({ endpoints, namespace, seed: 'campaign', log: quietLog })
    const leader = async () => {
      const members = await direct.members({ deadlineMs: 500 })
      const leading = members.find(member => member.answers && member.leader)
      return nodes.find(node => node.endpoint === leading?.endpoint)
    }
    const start = async (some: readonly NodeAddress[], goOnWith?: string) => {
      const leftOut = await keeper.ask('start', { names: some.map(({ name }) => name), goOnWith })
      return nodes.filter(({ name }) => leftOut.includes(name))
    }
    const silent = async () => {
      // Refreshes the member list, because the connection only queries the members in its cached list.
      await direct.care.members().catch(() => {})
      const members = await direct.members({ deadlineMs: 1_000 })
      const answering = members.filter(({ answers }) => answers).map(({ endpoint }) => endpoint)
      return nodes.filter(({ endpoint }) => !answering.includes(endpoint))
    }
    return {
      nodes,
      endpoints,
      quotaBytes: options.quotaBytes,
      direct,
      leader,
      kill: ({ name }) => keeper.ask('kill', { name }),
      revive: (...some) => start(some),
      goOnWith: node => start(nodes, node.name),
      async knowsMost() {
        const [most] = await nodeCopies(dataDir)
        const node = nodes.find(({ name }) => name === most?.name)
        if (!node) throw new Error('No node has anything')
        return node
      },
      note: ({ name }) => keeper.ask('note', { name }),
      freeze: ({ name }) => keeper.ask('signal', { name, signal: 'SIGSTOP' }),
      thaw: ({ name }) => keeper.ask('signal', { name, signal: 'SIGCONT' }),
      silent,
      async replace({ name, peerUrl }) {
        const { care } = direct
        const members = await care.members({ agreed: true })
        const member = members.find(({ peerUrls }) => peerUrls.includes(peerUrl))
        if (member) await dismissMember(care, member)
        const counted = members.flatMap(({ peerUrls }) => peerUrls).concat(peerUrl)
        const beside = nodes.filter(node => counted.includes(node.peerUrl)).map(node => node.name)
        const start = () => keeper.ask('startNewcomer', { name, beside })
        await admitMember(care, peerUrl, { start, withinMs: catchUpMs })
        await keeper.ask('note', { name })
      },
      async whole(withinMs = 30_000) {
        for (const giveUpAt = performance.now() + withinMs; ; await pause(100)) {
          const [missing] = await silent()
          if (!missing && (await leader())) return
          if (performance.now() > giveUpAt) throw new Error(`${missing?.name ?? 'No leader'} does not answer`)
        }
      },
      async [Symbol.asyncDispose]() {
        direct.close()
        await end()
      },
    }
  } catch (error) {
    await end()
    throw error
  }
}
