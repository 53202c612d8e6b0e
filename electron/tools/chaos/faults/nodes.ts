import { setTimeout as pause } from 'node:timers/promises'
import type { NodeAddress } from '../cluster/nodes-process'
import type { ChaosEnvironment, ChaosFault } from './fault'

const someNode = ({ cluster, random }: ChaosEnvironment) => random.pick(cluster.nodes)
export const theLeader = async (arena: ChaosEnvironment) => (await arena.cluster.leader()) ?? someNode(arena)
/** Picks enough nodes that the rest have no quorum. */
const majority = ({ cluster, random }: ChaosEnvironment) =>
  random.shuffled(cluster.nodes).slice(0, Math.floor(cluster.nodes.length / 2) + 1)

async function killAndRevive(
  { cluster, strike }: ChaosEnvironment,
  nodes: readonly NodeAddress[],
  deadMs: number,
) {
  strike()
  await Promise.all(nodes.map(node => cluster.kill(node)))
  await pause(deadMs)
  await cluster.revive(...nodes)
  await cluster.whole()
}

async function freezeAndThaw(
  { cluster, strike }: ChaosEnvironment,
  nodes: readonly NodeAddress[],
  frozenMs: number,
) {
  strike()
  await Promise.all(nodes.map(node => cluster.freeze(node)))
  await pause(frozenMs)
  await Promise.all(nodes.map(node => cluster.thaw(node)))
  await cluster.whole()
}

/** Faults in the nodes' processes. */
export const nodeFaults: readonly ChaosFault[] = [
  {
    name: 'node killed',
    run: arena => killAndRevive(arena, [someNode(arena)], 300 + arena.random.below(1_500)),
  },
  {
    name: 'node frozen',
    run: arena => freezeAndThaw(arena, [someNode(arena)], 1_500 + arena.random.below(2_000)),
  },
  {
    name: 'leader killed',
    run: async arena => killAndRevive(arena, [await theLeader(arena)], 300 + arena.random.below(1_500)),
  },
  {
    name: 'leader frozen',
    run: async arena => freezeAndThaw(arena, [await theLeader(arena)], 1_500 + arena.random.below(2_000)),
  },
  {
    // This lasts longer than a terminal keeps retrying, so cashiers are told that the outcome is unknown.
    name: 'quorum frozen',
    run: arena => freezeAndThaw(arena, majority(arena), 9_500 + arena.random.below(1_000)),
  },
  {
    name: 'quorum killed',
    run: arena => killAndRevive(arena, majority(arena), 1_000 + arena.random.below(3_000)),
  },
]
