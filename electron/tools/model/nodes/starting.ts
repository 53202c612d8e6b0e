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

/** The application starts: it founds a cluster, finds a majority of whole nodes, or asks a person to decide. */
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

/** All nodes are told to found a cluster together. A node that has data keeps it. */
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
 * Whether a node starts while there is no leader. A bare majority starts first: the whole nodes with the most advanced
 * logs. The others wait for them, unless they cannot elect a leader.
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
