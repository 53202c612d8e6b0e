import { cp, rename, rm } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import type { NodeAddress } from '../cluster/nodes-process'
import { patiently } from '../patiently'
import type { ChaosEnvironment, ChaosFault } from './fault'
import { theLeader } from './nodes'
import { junkKey, makeRoom, withAdmin } from './room'

/** How long some nodes hang before a power cut, while the others serve sales. */
const behindMs = 1_500
/** The late node's delay: ample time for the others to elect a leader, if they can without it. */
const lateMs = 4_000
/** A node that is unresponsive for this long is replaced. */
const silentMs = 10_000

/** The nodes' roles at the time of a power cut. Only the nodes in `whole` and `spoiled` have the latest sales. */
interface NodesByDiskState {
  whole: NodeAddress
  /** The nodes with damaged disks: as many as the cluster can tolerate losing. */
  spoiled: readonly NodeAddress[]
  /** As many nodes as in `spoiled`. These nodes hang during the latest sales. */
  behind: readonly NodeAddress[]
}

async function partsOf(arena: ChaosEnvironment): Promise<NodesByDiskState> {
  const { cluster, random } = arena
  const whole = await theLeader(arena)
  const others = random.shuffled(cluster.nodes.filter(node => node !== whole))
  return {
    whole,
    spoiled: others.slice(0, others.length / 2),
    behind: others.slice(others.length / 2),
  }
}

const each = (nodes: readonly NodeAddress[], what: (node: NodeAddress) => Promise<unknown>) =>
  Promise.all(nodes.map(what))
const wipe = ({ dataPath }: NodeAddress) => rm(dataPath, { recursive: true, force: true })
const copyPath = ({ dataPath }: NodeAddress) => `${dataPath}.copy`

/**
 * Replaces the nodes that were not started. Like an admin, it also replaces any node that stays unresponsive. This
 * happens to the node with the latest sales if the others have continued without those sales.
 */
async function comeBack(arena: ChaosEnvironment, leftOut: readonly NodeAddress[]): Promise<void> {
  const { cluster } = arena
  const replace = async (nodes: readonly NodeAddress[]) => {
    for (const node of nodes) await patiently(() => cluster.replace(node))
  }
  await replace(leftOut)
  await cluster.whole(silentMs).catch(async () => replace(await cluster.silent()))
  await cluster.whole()
  // A new member replays the whole log, including the writes that filled the store earlier, and then reports that it is
  // full.
  await makeRoom(arena)
}

/** All nodes die simultaneously, and the only one with the latest sales starts late. */
async function powerCut(
  arena: ChaosEnvironment,
  { whole, behind }: NodesByDiskState,
  spoil: () => Promise<unknown>,
): Promise<void> {
  const { cluster, observer, strike } = arena
  await each(behind, cluster.freeze)
  await pause(behindMs)
  // The observer may be watching a frozen node, and must first see everything that was confirmed.
  const { revision } = await patiently(() => cluster.direct.range('', '\0', { limit: 1 }))
  await observer.reached(revision)
  strike()
  await each(cluster.nodes, cluster.kill)
  await spoil()
  await cluster.revive(...cluster.nodes.filter(node => node !== whole))
  await pause(lateMs)
  await comeBack(arena, await cluster.revive(whole))
}

/** Copies the data of some nodes, then runs the cluster until the copy is outdated. */
async function copyData({ cluster }: ChaosEnvironment, nodes: readonly NodeAddress[]): Promise<void> {
  await each(nodes, cluster.kill)
  await each(nodes, node => cp(node.dataPath, copyPath(node), { recursive: true }))
  await cluster.revive(...nodes)
  await cluster.whole()
  for (const { endpoint } of cluster.nodes)
    await patiently(() => withAdmin(endpoint, admin => admin.put(junkKey).value('').exec()))
  await each(nodes, cluster.note)
}

/** Faults in the nodes' data. */
export const diskFaults: readonly ChaosFault[] = [
  {
    name: 'disk lost',
    async run(arena) {
      const { cluster, random, strike } = arena
      const node = random.pick(cluster.nodes)
      strike()
      await cluster.kill(node)
      await wipe(node)
      await comeBack(arena, await cluster.revive(node))
    },
  },
  {
    name: 'power cut and a disk lost',
    async run(arena) {
      const parts = await partsOf(arena)
      await powerCut(arena, parts, () => each(parts.spoiled, wipe))
    },
  },
  {
    name: 'power cut and an older copy',
    async run(arena) {
      const parts = await partsOf(arena)
      await copyData(arena, parts.spoiled)
      await powerCut(arena, parts, () =>
        each(parts.spoiled, async node => {
          await wipe(node)
          await rename(copyPath(node), node.dataPath)
        }),
      )
    },
  },
  {
    // No node starts automatically in this case, so a person chooses to continue with the surviving node.
    name: 'all disks lost but one',
    async run(arena) {
      const { cluster, observer, strike } = arena
      // Strikes right after a confirmed write, if tills are selling: the newest writes are the first to be lost.
      await observer.reached(observer.revision + 20, 3_000).catch(() => {})
      strike()
      await each(cluster.nodes, cluster.kill)
      const left = await cluster.knowsMost()
      await each(
        cluster.nodes.filter(node => node !== left),
        wipe,
      )
      const leftOut = await cluster.revive(...cluster.nodes)
      if (leftOut.length < cluster.nodes.length)
        throw new Error('Nodes start, though most have lost their data')
      await comeBack(arena, await cluster.goOnWith(left))
    },
  },
]
