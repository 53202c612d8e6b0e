import { salesOf, votersAt } from './raft'
import type { NodeRuleFilter } from './rules'
import {
  type Disk,
  emptyDisk,
  type NodeModelState,
  type NodeName,
  newNote,
  nodeNames,
  withNode,
  withNote,
} from './state'

/**
 * An operator restarts the cluster from one node, and is shown which sales are missing from that node. The node starts
 * together with enough empty nodes to form a majority.
 */
export function goOnFrom(
  state: NodeModelState,
  name: NodeName,
  keeps: NodeRuleFilter,
): NodeModelState | undefined {
  const { disk } = state.nodes[name]
  const voters = disk ? votersAt(disk, disk.committed) : []
  if (state.application !== 'asks' || !disk || !voters.includes(disk.member)) return undefined
  const decided: NodeModelState = {
    ...state,
    ...told(state, disk),
    application: 'runs',
    skipped: keeps('revisionsSkipped') ? state.skipped + 10 : state.skipped,
    voters,
    damaged: nodeNames.filter(other => other !== name),
    forgotten: {},
  }
  const kept = keeps('tailKept') ? disk : { ...disk, log: disk.log.slice(0, disk.committed) }
  let next = withNode(decided, name, { runs: true, disk: kept })
  if (keeps('notesRenewed')) next = withNote(next, name, newNote(disk.member))
  const helpers = Math.floor(voters.length / 2)
  othersOf(
    state,
    name,
    voters.filter(voter => voter !== disk.member),
  ).forEach(([other, member], n) => {
    if (n < helpers)
      next = withNote(withNode(next, other, { runs: true, disk: emptyDisk(member) }), other, newNote(member))
    else if (keeps('othersKeptOut')) next = withNote(next, other, { ...newNote(member), isOut: true })
  })
  return next
}

/** The sales that the page reports as missing, because they are in the tills' journals but not on this node. */
function told(
  { confirmed, missing = [] }: NodeModelState,
  { log }: Disk,
): Pick<NodeModelState, 'confirmed' | 'missing'> {
  const there = new Set(salesOf(log).map(({ id }) => id))
  const known = [...confirmed, ...missing]
  return {
    confirmed: known.filter(({ id }) => there.has(id)),
    missing: known.filter(({ id }) => !there.has(id)),
  }
}

/** Assigns the ids in `members` to the other nodes. A node whose recorded id is in the list keeps that id and comes first. */
function othersOf(state: NodeModelState, name: NodeName, members: readonly number[]): [NodeName, number][] {
  const noted = (other: NodeName) => members.indexOf(state.notes[other]?.member ?? 0)
  const others = nodeNames.filter(other => other !== name)
  const known = others.filter(other => noted(other) >= 0)
  const free = members.filter((_, n) => !known.some(other => noted(other) === n))
  const unknown = others.filter(other => noted(other) < 0)
  return [
    ...known.map((other): [NodeName, number] => [other, members[noted(other)] ?? 0]),
    ...unknown.map((other, n): [NodeName, number] => [other, free[n] ?? 0]),
  ]
}
