import { isWhole } from './notes'
import { append, isServing, leadersDisk, votersAt } from './raft'
import type { NodeRuleFilter } from './rules'
import { emptyDisk, type NodeModelState, type NodeName, newNote, withNode, withNote } from './state'

/* How a damaged node rejoins once the others are serving. */

/** Removes the node from the cluster's members. */
export function removeMember(
  state: NodeModelState,
  name: NodeName,
  keeps: NodeRuleFilter,
): NodeModelState | undefined {
  const member = memberOf(state, name)
  if (!keeps('newMember') || !isReplaced(state, name, keeps) || !state.voters.includes(member))
    return undefined
  return append(state, { voters: state.voters.filter(voter => voter !== member) })
}

/** The node rejoins empty, as a new non-voting member. */
export function comeBack(
  state: NodeModelState,
  name: NodeName,
  keeps: NodeRuleFilter,
): NodeModelState | undefined {
  const member = memberOf(state, name)
  if (!isReplaced(state, name, keeps)) return undefined
  if (!keeps('newMember')) return withNode(state, name, { runs: true, disk: emptyDisk(member) })
  if (state.voters.includes(member)) return undefined
  const fresh = state.lastMember + 1
  const back = withNode({ ...state, lastMember: fresh }, name, { runs: true, disk: emptyDisk(fresh) })
  return {
    ...withNote(back, name, newNote(fresh, false)),
    damaged: state.damaged.filter(other => other !== name),
    copy: state.copy?.of === name ? { ...state.copy, isOutdated: true } : state.copy,
  }
}

/** Promotes a node to voter once it has caught up. The application records the promotion in its notes first. */
export function getVote(
  state: NodeModelState,
  name: NodeName,
  keeps: NodeRuleFilter,
): NodeModelState | undefined {
  const [{ disk }, note, leaders] = [state.nodes[name], state.notes[name], leadersDisk(state)]
  if (!disk || !note || !leaders || state.voters.includes(disk.member) || !isSettled(state)) return undefined
  if (disk.member !== note.member) return undefined
  if (keeps('votesLate') && disk.log.length < leaders.log.length) return undefined
  const noted = withNote(state, name, { ...note, votes: true })
  return append(noted, { voters: [...state.voters, disk.member] })
}

const memberOf = ({ notes }: NodeModelState, name: NodeName) => notes[name]?.member ?? 0

const isReplaced = (state: NodeModelState, name: NodeName, keeps: NodeRuleFilter) =>
  !state.nodes[name].runs && state.notes[name] && !isWhole(state, name, keeps) && isSettled(state)

/** Whether the last membership change is committed. The voters cannot change again until it is. */
function isSettled(state: NodeModelState): boolean {
  const leaders = leadersDisk(state)
  if (!leaders || !isServing(state)) return false
  return votersAt(leaders, state.committed) === votersAt(leaders, leaders.log.length)
}
