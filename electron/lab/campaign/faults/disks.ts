import { cp, rename, rm } from 'node:fs/promises'
import { setTimeout as pause } from 'node:timers/promises'
import type { NodeAddress } from '../cluster/nodes-process'
import { patiently } from '../patiently'
import type { Arena, Fault } from './fault'
import { theLeader } from './nodes'
import { junkKey, makeRoom, withAdmin } from './room'

/** For so long before a power cut some nodes hang, while the others sell. */
const behindMs = 1_500
/** The others have agreed long before, if they can agree without the one that is so late. */
const lateMs = 4_000
/** Who is silent for so long is replaced. */
const silentMs = 10_000

/** The nodes of a cluster, as a power cut finds them: only `whole` and `spoiled` have the last sales. */
interface Parts {
  whole: NodeAddress
  /** Those whose disks suffer; as many as may fail at once. */
  spoiled: readonly NodeAddress[]
  /** As many, who hang while the last sales are made. */
  behind: readonly NodeAddress[]
}

async function partsOf(arena: Arena): Promise<Parts> {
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
 * Others take the places of those that were left out. An admin also replaces a node that stays silent: such is the one that
 * knows the last sales, where the others went on without them.
 */
async function comeBack(arena: Arena, leftOut: readonly NodeAddress[]): Promise<void> {
  const { cluster } = arena
  const replace = async (nodes: readonly NodeAddress[]) => {
    for (const node of nodes) await patiently(() => cluster.replace(node))
  }
  await replace(leftOut)
  await cluster.whole(silentMs).catch(async () => replace(await cluster.silent()))
  await cluster.whole()
  // A new member carries out all that ever was, such as writes that once filled the store, and then says that it is full.
  await makeRoom(arena)
}

/** All nodes die at once, and the only one that has the last sales starts late. */
async function powerCut(
  arena: Arena,
  { whole, behind }: Parts,
  spoil: () => Promise<unknown>,
): Promise<void> {
  const { cluster, observer, strike } = arena
  await each(behind, cluster.freeze)
  await pause(behindMs)
  // The observer may listen to one that hangs, and has to know what was confirmed.
  const { revision } = await patiently(() => cluster.direct.range('', '\0', { limit: 1 }))
  await observer.reached(revision)
  strike()
  await each(cluster.nodes, cluster.kill)
  await spoil()
  await cluster.revive(...cluster.nodes.filter(node => node !== whole))
  await pause(lateMs)
  await comeBack(arena, await cluster.revive(whole))
}

/** Takes a copy of the data of some nodes, and goes on until it is an old one. */
async function copyData({ cluster }: Arena, nodes: readonly NodeAddress[]): Promise<void> {
  await each(nodes, cluster.kill)
  await each(nodes, node => cp(node.dataPath, copyPath(node), { recursive: true }))
  await cluster.revive(...nodes)
  await cluster.whole()
  for (const { endpoint } of cluster.nodes)
    await patiently(() => withAdmin(endpoint, admin => admin.put(junkKey).value('').exec()))
  await each(nodes, cluster.note)
}

/** What happens to the data of nodes. */
export const diskFaults: readonly Fault[] = [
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
    // No node starts by itself then: a person goes on with the one that is left.
    name: 'all disks lost but one',
    async run(arena) {
      const { cluster, observer, strike } = arena
      // Right after something was confirmed, if anybody sells just now: that is forgotten first.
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
