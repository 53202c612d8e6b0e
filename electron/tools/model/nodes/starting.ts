import { isWhole } from './notes'
import { canElect, isAhead } from './raft'
import type { NodeRuleFilter } from './rules'
import {
  emptyDisk,
  foundingLog,
  type NodeModelState,
  type NodeName,
  newNote,
  nodeNames,
  withNode,
  withNote,
} from './state'

/*
 * Which nodes the application starts.
 */

/** On start-up, the application bootstraps a cluster, finds a majority of intact nodes, or asks an operator to decide. */
export function startApplication(found: NodeModelState, keeps: NodeRuleFilter): NodeModelState {
  const state = keeps('leftoversEnded') ? nodeNames.reduce(endNode, found) : found
  const isFirst = nodeNames.every(name =>
    keeps('foundedOnce') ? !state.notes[name] : !state.nodes[name].disk,
  )
  if (isFirst) return founded(state)
  const runs: NodeModelState = { ...state, application: 'runs' }
  const isInVain = !canElect(startAll(runs, nodeNames, keeps))
  const isEnough = !keeps('wholeOnly') || isMajorityWhole(state, keeps)
  if (isEnough && !(isInVain && keeps('silenceAsked'))) return { ...runs, isInVain }
  return { ...state, application: 'asks' }
}

function isMajorityWhole(state: NodeModelState, keeps: NodeRuleFilter): boolean {
  const voting = nodeNames.filter(name => state.notes[name]?.votes)
  const whole = voting.filter(name => isWhole(state, name, keeps))
  return keeps('majorityEnough') ? 2 * whole.length > voting.length : whole.length === voting.length
}

/** Starts all nodes together to bootstrap a cluster. A node that already has data keeps it. */
function founded(state: NodeModelState): NodeModelState {
  return nodeNames.reduce<NodeModelState>(
    (next, name, n) => {
      const disk = next.nodes[name].disk ?? { member: n + 1, term: 1, log: foundingLog, committed: 1 }
      return withNote(withNode(next, name, { disk }), name, newNote(disk.member))
    },
    { ...state, application: 'runs' },
  )
}

/**
 * Whether a node is allowed to start while there is no leader. The smallest possible majority starts first, made up of
 * the intact nodes with the most advanced logs. The rest wait, unless that majority cannot elect a leader.
 */
export function isAmongFirst(state: NodeModelState, name: NodeName, keeps: NodeRuleFilter): boolean {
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

/** Starts or restarts a node. */
export function startNode(
  state: NodeModelState,
  name: NodeName,
  keeps: NodeRuleFilter,
): NodeModelState | undefined {
  const [{ disk, runs }, note] = [state.nodes[name], state.notes[name]]
  if (state.application !== 'runs' || runs || !note || note.isOut) return undefined
  const isChecked = keeps(state.leader ? 'restartChecked' : 'wholeOnly')
  if (isChecked && !isWhole(state, name, keeps)) return undefined
  return withNode(state, name, { runs: true, disk: disk ?? emptyDisk(note.member) })
}

export const endNode = (state: NodeModelState, name: NodeName): NodeModelState => ({
  ...withNode(state, name, { runs: false }),
  ...(state.leader === name && { leader: undefined, committed: 0 }),
})

export const startAll = (
  state: NodeModelState,
  names: readonly NodeName[],
  keeps: NodeRuleFilter,
): NodeModelState => names.reduce((next, name) => startNode(next, name, keeps) ?? next, state)
