import { isWhole } from './notes'
import { canElect, isAhead } from './raft'
import type { Keeps } from './rules'
import {
  emptyDisk,
  foundingLog,
  type NodeName,
  newNote,
  nodeNames,
  type State,
  withNode,
  withNote,
} from './state'

/*
 * Which nodes the application starts.
 */

/** The application begins: there never was a cluster, or a majority is whole, or a person has to decide. */
export function startApplication(found: State, keeps: Keeps): State {
  const state = keeps('leftoversEnded') ? nodeNames.reduce(endNode, found) : found
  const isFirst = nodeNames.every(name =>
    keeps('foundedOnce') ? !state.notes[name] : !state.nodes[name].disk,
  )
  if (isFirst) return founded(state)
  const runs: State = { ...state, application: 'runs' }
  const isInVain = !canElect(startAll(runs, nodeNames, keeps))
  const isEnough = !keeps('wholeOnly') || isMajorityWhole(state, keeps)
  if (isEnough && !(isInVain && keeps('silenceAsked'))) return { ...runs, isInVain }
  return { ...state, application: 'asks' }
}

function isMajorityWhole(state: State, keeps: Keeps): boolean {
  const voting = nodeNames.filter(name => state.notes[name]?.votes)
  const whole = voting.filter(name => isWhole(state, name, keeps))
  return keeps('majorityEnough') ? 2 * whole.length > voting.length : whole.length === voting.length
}

/** All nodes are told to begin a cluster together. Who has data goes on with it. */
function founded(state: State): State {
  return nodeNames.reduce<State>(
    (next, name, n) => {
      const disk = next.nodes[name].disk ?? { member: n + 1, term: 1, log: foundingLog, committed: 1 }
      return withNote(withNode(next, name, { disk }), name, newNote(disk.member))
    },
    { ...state, application: 'runs' },
  )
}

/**
 * Whether a node is started while nobody leads: only of the whole nodes those that know most, as many as a majority needs. The
 * others wait for these, unless they cannot agree on a leader.
 */
export function isAmongFirst(state: State, name: NodeName, keeps: Keeps): boolean {
  if (!keeps('furthestFirst') || state.leader) return true
  const diskOf = (name: NodeName) => state.nodes[name].disk ?? emptyDisk(0)
  const voting = nodeNames.filter(name => state.notes[name]?.votes)
  const first = nodeNames
    .filter(name => isWhole(state, name, keeps))
    .sort(
      (one, other) =>
        Number(isAhead(diskOf(other), diskOf(one))) - Number(isAhead(diskOf(one), diskOf(other))),
    )
    .slice(0, Math.floor(voting.length / 2) + 1)
  return first.includes(name) || !canElect(startAll(state, first, keeps))
}

/** Starts a node, for the first time or again. */
export function startNode(state: State, name: NodeName, keeps: Keeps): State | undefined {
  const [{ disk, runs }, note] = [state.nodes[name], state.notes[name]]
  if (state.application !== 'runs' || runs || !note || note.isOut) return undefined
  const isChecked = keeps(state.leader ? 'restartChecked' : 'wholeOnly')
  if (isChecked && !isWhole(state, name, keeps)) return undefined
  return withNode(state, name, { runs: true, disk: disk ?? emptyDisk(note.member) })
}

export const endNode = (state: State, name: NodeName): State => ({
  ...withNode(state, name, { runs: false }),
  ...(state.leader === name && { leader: undefined, committed: 0 }),
})

export const startAll = (state: State, names: readonly NodeName[], keeps: Keeps): State =>
  names.reduce((next, name) => startNode(next, name, keeps) ?? next, state)
