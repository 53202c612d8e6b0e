import { agreesAt, leadersDisk } from './raft'
import type { NodeRuleFilter } from './rules'
import {
  type Disk,
  type ModelNodeNote,
  type NodeModelState,
  type NodeName,
  newNote,
  nodeNames,
  withNote,
} from './state'

/* The notes that `cluster.json` contains about each node, and how the application interprets them. */

/** Whether a node's log and the notes show that it is intact, meaning that it has every write it ever acknowledged. */
export function isWhole({ nodes, notes }: NodeModelState, name: NodeName, keeps: NodeRuleFilter): boolean {
  const [{ disk }, note] = [nodes[name], notes[name]]
  if (!disk || disk.log.length === 0 || !note || note.isOut) return false
  if (keeps('memberCompared') && disk.member !== note.member) return false
  return !keeps('reachedCompared') || comesAsFarAs(disk, note, keeps)
}

/** Compares logs as Raft does: the log with the later term is ahead, regardless of length. */
function comesAsFarAs({ log }: Disk, { reached }: ModelNodeNote, keeps: NodeRuleFilter): boolean {
  const term = log.at(-1)?.term ?? 0
  if (!keeps('reachedTerm') || term === reached.term) return log.length >= reached.index
  return term > reached.term
}

/** Records the log position of each running node. */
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

/** The index up to which a node's log matches the leader's committed entries. */
function committedOf(state: NodeModelState, disk: Disk): number {
  const leaders = leadersDisk(state)
  let index = Math.min(disk.log.length, state.committed)
  while (leaders && index > 0 && !agreesAt(disk, leaders, index)) index--
  return index
}

/** Whether a copy is missing an entry that was already committed when its node's progress was recorded. */
function isOutdated(state: NodeModelState, copy: NonNullable<NodeModelState['copy']>): boolean {
  const { disk, runs } = state.nodes[copy.of]
  if (copy.isOutdated || !disk || !runs) return copy.isOutdated
  return disk.member !== copy.disk.member || !agreesAt(disk, copy.disk, committedOf(state, disk))
}
