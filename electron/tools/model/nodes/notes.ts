import { agreesAt, leadersDisk } from './raft'
import type { NodeRuleFilter } from './rules'
import { type Disk, type NodeName, type ModelNodeNote, newNote, nodeNames, type NodeModelState, withNote } from './state'

/*
 * What `cluster.json` says of the nodes, and what the application makes of it.
 */

/** Whether a node has everything it ever confirmed, as far as its log and the notes can say. */
export function isWhole({ nodes, notes }: NodeModelState, name: NodeName, keeps: NodeRuleFilter): boolean {
  const [{ disk }, note] = [nodes[name], notes[name]]
  if (!disk || disk.log.length === 0 || !note || note.isOut) return false
  if (keeps('memberCompared') && disk.member !== note.member) return false
  return !keeps('reachedCompared') || comesAsFarAs(disk, note, keeps)
}

/** Compares logs as raft does: a later term is ahead, whatever the length. */
function comesAsFarAs({ log }: Disk, { reached }: ModelNodeNote, keeps: NodeRuleFilter): boolean {
  const term = log.at(-1)?.term ?? 0
  if (!keeps('reachedTerm') || term === reached.term) return log.length >= reached.index
  return term > reached.term
}

/** Records how far each running node's log has come. */
export function noteReached(state: NodeModelState): NodeModelState | undefined {
  if (state.application !== 'runs' || !state.leader) return undefined
  const noted = nodeNames.reduce((next, name) => {
    const [{ disk, runs }, before] = [state.nodes[name], state.notes[name]]
    if (!disk || !runs) return next
    const index = committedOf(state, disk)
    const known = before ?? newNote(disk.member)
    if (index <= known.reached.index) return withNote(next, name, known)
    return withNote(next, name, { ...known, reached: { index, term: disk.log[index - 1]?.term ?? 0 } })
  }, state)
  return { ...noted, copy: state.copy && { ...state.copy, isOutdated: isOutdated(state, state.copy) } }
}

/** How far a node's log is the same as what the leader has committed. */
function committedOf(state: NodeModelState, disk: Disk): number {
  const leaders = leadersDisk(state)
  let index = Math.min(disk.log.length, state.committed)
  while (leaders && index > 0 && !agreesAt(disk, leaders, index)) index--
  return index
}

/** Whether a copy lacks something that was committed when its node was noted. */
function isOutdated(state: NodeModelState, copy: NonNullable<NodeModelState['copy']>): boolean {
  const { disk, runs } = state.nodes[copy.of]
  if (copy.isOutdated || !disk || !runs) return copy.isOutdated
  return disk.member !== copy.disk.member || !agreesAt(disk, copy.disk, committedOf(state, disk))
}
