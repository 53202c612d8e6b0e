/* The model's state of the cluster's nodes, as plain immutable values. Each step returns a new state. */

export const nodeNames = ['node-1', 'node-2', 'node-3'] as const
export type NodeName = (typeof nodeNames)[number]

/** An entry in a node's log. A new leader first writes an entry that contains only its term. */
export interface RaftLogEntry {
  term: number
  sale?: NodeModelSale
  /** The voting members from this entry onwards. */
  voters?: readonly number[]
}

/** A sale, and the revision the cluster gave it. */
export interface NodeModelSale {
  id: number
  revision: number
}

/** A node's persistent state. */
export interface Disk {
  /** The member id that identifies this node to the others. */
  member: number
  /** The last term in which the node voted. */
  term: number
  log: readonly RaftLogEntry[]
  /** The node's commit index when it last wrote to its log. */
  committed: number
}

export interface ModelNode {
  /** Undefined if the node's data is lost. */
  disk: Disk | undefined
  runs: boolean
}

/** A node's record in `cluster.json`. */
export interface ModelNodeNote {
  member: number
  votes: boolean
  /** Set if an operator recovered the cluster without this node, which must then rejoin as a new member. */
  isOut?: true
  /** The node's last recorded log index, and the term of that entry. */
  reached: { index: number; term: number }
}

export interface NodeModelState {
  nodes: Readonly<Record<NodeName, ModelNode>>
  /** The application that starts the nodes. `asks` means that it is waiting for an operator's decision. */
  application: 'off' | 'runs' | 'asks'
  /** Whether the application started nodes that can never agree on a leader. */
  isInVain: boolean
  leader: NodeName | undefined
  /** The leader's commit index. */
  committed: number
  /** The last committed set of voting members. */
  voters: readonly number[]
  notes: Readonly<Record<NodeName, ModelNodeNote | undefined>>
  /** An older copy of a node's disk. It is outdated if it lacks an entry that was committed before progress was recorded. */
  copy: { of: NodeName; disk: Disk; isOutdated: boolean } | undefined
  lastMember: number
  /** The number of sales attempted. */
  sold: number
  /** The number of revisions skipped. */
  skipped: number

  // Bookkeeping for the properties.

  /** Every confirmed sale, except those reported to an operator as missing. */
  confirmed: readonly NodeModelSale[]
  /** The sales reported to an operator as missing. Undefined if no decision was needed. */
  missing: readonly NodeModelSale[] | undefined
  /** The nodes whose disk was lost or rolled back, and that have not caught up yet. */
  damaged: readonly NodeName[]
  /** The last term that each member voted in, if its disk has lost that vote. */
  forgotten: Readonly<Record<number, number>>
  votedTwice: boolean
  left: NodeFaultBudget
}

/** The remaining budget for each kind of event, as a count or a list of nodes. */
export interface NodeFaultBudget {
  sales: number
  /** How many more times the application can record the nodes' progress. */
  notes: number
  powerCuts: number
  /** How many more times the application can be killed while its nodes keep running. */
  kills: number
  deaths: readonly NodeName[]
  lostDisks: readonly NodeName[]
  olderCopies: readonly NodeName[]
  /** Whether an older copy can be restored even if no progress has been recorded since the copy was made. */
  unnotedCopies: boolean
}

export const withNode = (
  state: NodeModelState,
  name: NodeName,
  change: Partial<ModelNode>,
): NodeModelState => ({
  ...state,
  nodes: { ...state.nodes, [name]: { ...state.nodes[name], ...change } },
})

export const withNote = (
  state: NodeModelState,
  name: NodeName,
  note: ModelNodeNote | undefined,
): NodeModelState => ({
  ...state,
  notes: { ...state.notes, [name]: note },
})

export const emptyDisk = (member: number): Disk => ({ member, term: 0, log: [], committed: 0 })

/** The initial note for a member that has not written anything yet. */
export const newNote = (member: number, votes = true): ModelNodeNote => ({
  member,
  votes,
  reached: { index: 0, term: 0 },
})

/** The initial log of every node. */
export const foundingLog: readonly RaftLogEntry[] = [{ term: 1, voters: [1, 2, 3] }]

/** A new three-node cluster, with node-1 as leader and no sales. */
export function firstState(left: NodeFaultBudget, noted: boolean): NodeModelState {
  const nodeOf = (member: number): ModelNode => ({
    disk: { member, term: 1, log: foundingLog, committed: 1 },
    runs: true,
  })
  const noteOf = (member: number) => (noted ? newNote(member) : undefined)
  return {
    nodes: { 'node-1': nodeOf(1), 'node-2': nodeOf(2), 'node-3': nodeOf(3) },
    application: 'runs',
    isInVain: false,
    leader: 'node-1',
    committed: 1,
    voters: [1, 2, 3],
    notes: { 'node-1': noteOf(1), 'node-2': noteOf(2), 'node-3': noteOf(3) },
    copy: undefined,
    lastMember: 3,
    sold: 0,
    skipped: 0,
    confirmed: [],
    missing: undefined,
    damaged: [],
    forgotten: {},
    votedTwice: false,
    left,
  }
}
