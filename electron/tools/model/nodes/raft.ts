import {
  type Disk,
  type NodeModelSale,
  type NodeModelState,
  type NodeName,
  nodeNames,
  type RaftLogEntry,
  withNode,
} from './state'

/* The parts of Raft that the model needs: log replication and elections. */

/** The voters according to a log's committed entries. A membership change takes effect once it is committed. */
export const votersAt = ({ log }: Disk, committed: number): readonly number[] =>
  log.slice(0, committed).findLast(({ voters }) => voters)?.voters ?? []

export const salesOf = (log: readonly RaftLogEntry[]): NodeModelSale[] =>
  log.flatMap(({ sale }) => sale ?? [])

/** The leader's disk. */
export const leadersDisk = ({ leader, nodes }: NodeModelState): Disk | undefined =>
  leader && nodes[leader].disk

/** Whether the leader can acknowledge writes, which requires a majority to have an entry from its term. */
export const isServing = (state: NodeModelState): boolean => {
  const disk = leadersDisk(state)
  return disk !== undefined && disk.log[state.committed - 1]?.term === disk.term
}

/** The leader appends an entry, and stores its commit index with it. */
export function append(state: NodeModelState, entry: Omit<RaftLogEntry, 'term'>): NodeModelState {
  const { leader, committed } = state
  const disk = leadersDisk(state)
  if (!leader || !disk) return state
  const log = [...disk.log, { term: disk.term, ...entry }]
  return confirm(withNode(state, leader, { disk: { ...disk, log, committed } }))
}

/** A node copies the leader's log, and drops any entries that the leader does not have. */
export function follow(state: NodeModelState, name: NodeName): NodeModelState | undefined {
  const [disk, leaders] = [state.nodes[name].disk, leadersDisk(state)]
  if (!state.leader || !leaders || !disk || name === state.leader) return undefined
  if (!isMember(state, name, disk)) return undefined
  if (disk.term > leaders.term)
    return {
      ...withNode(state, state.leader, { disk: { ...leaders, term: disk.term } }),
      leader: undefined,
    }
  if (disk.log.length === leaders.log.length && agreesAt(disk, leaders, leaders.log.length)) return undefined
  const { term, log } = leaders
  const damaged = state.damaged.filter(other => other !== name)
  return confirm({
    ...withNode(state, name, { disk: { ...disk, term, log, committed: state.committed } }),
    damaged,
  })
}

/** Only current members get messages from the cluster. */
export const isMember = ({ voters, notes }: NodeModelState, name: NodeName, { member }: Disk): boolean =>
  voters.includes(member) || notes[name]?.member === member

/** Two logs with the same term at the same index are identical up to that index. */
export const agreesAt = (one: Disk, other: Disk, index: number) =>
  one.log[index - 1]?.term === other.log[index - 1]?.term

/** Commits the entries that a majority of voters have on disk, once those entries include one from the leader's term. */
function confirm(state: NodeModelState): NodeModelState {
  const leaders = leadersDisk(state)
  if (!leaders) return state
  const disks = nodeNames.flatMap(name => (state.nodes[name].runs ? (state.nodes[name].disk ?? []) : []))
  let { committed } = state
  for (let index = committed + 1; index <= leaders.log.length; index++) {
    const voters = votersAt(leaders, committed)
    const having = disks.filter(disk => voters.includes(disk.member) && agreesAt(disk, leaders, index))
    if (2 * having.length <= voters.length) break
    if (leaders.log[index - 1]?.term === leaders.term) committed = index
  }
  if (committed === state.committed) return state
  const isKnown = ({ id }: NodeModelSale) =>
    [...state.confirmed, ...(state.missing ?? [])].some(sale => sale.id === id)
  const sales = salesOf(leaders.log.slice(0, committed)).filter(sale => !isKnown(sale))
  return {
    ...state,
    committed,
    voters: votersAt(leaders, committed),
    confirmed: [...state.confirmed, ...sales],
  }
}

/** Elects `candidate` with the votes of `supporters`, if together they form a majority and no supporter's log is ahead. */
export function elect(
  state: NodeModelState,
  candidate: NodeName,
  supporters: readonly NodeName[],
): NodeModelState | undefined {
  const own = state.nodes[candidate].disk
  const electorate = own ? votersAt(own, own.committed) : []
  const voting = [candidate, ...supporters]
  const disks = voting.flatMap(name => (state.nodes[name].runs ? (state.nodes[name].disk ?? []) : []))
  const isFor = (disk: Disk) => own && electorate.includes(disk.member) && !isAhead(disk, own)
  if (!own || disks.length < voting.length || !disks.every(isFor)) return undefined
  if (2 * voting.length <= electorate.length) return undefined
  const term = Math.max(...disks.map(disk => disk.term)) + 1
  const elected = voting.reduce((next, name) => {
    const { disk } = next.nodes[name]
    return disk ? withNode(next, name, { disk: { ...disk, term } }) : next
  }, state)
  const votedTwice = state.votedTwice || disks.some(({ member }) => state.forgotten[member] === term)
  return append({ ...elected, leader: candidate, committed: own.committed, votedTwice }, {})
}

/** Whether the running nodes can elect a leader. */
export const canElect = (state: NodeModelState): boolean =>
  nodeNames.some(name => partiesOf(name).some(supporters => elect(state, name, supporters)))

/** The possible sets of supporters for a candidate. A set is empty or has one other node, enough for a majority of three. */
export const partiesOf = (candidate: NodeName): NodeName[][] => [
  [],
  ...nodeNames.filter(name => name !== candidate).map(name => [name]),
]

/** Whether log `one` is ahead of `other`, by the comparison used in elections. */
export function isAhead(one: Disk, other: Disk): boolean {
  const [term, otherTerm] = [one, other].map(({ log }) => log.at(-1)?.term ?? 0) as [number, number]
  return term > otherTerm || (term === otherTerm && one.log.length > other.log.length)
}
