/*
 * What the model knows of the cluster's nodes at one moment, as plain values. A step makes a new state and leaves the
 * old one.
 */

export const nodeNames = ['node-1', 'node-2', 'node-3'] as const
export type NodeName = (typeof nodeNames)[number]

/** An entry of a node's log. A new leader first writes an entry that has only its term. */
export interface RaftLogEntry {
  term: number
  sale?: NodeModelSale
  /** From here on these members vote. */
  voters?: readonly number[]
}

/** A sale, and the revision the cluster gave it. */
export interface NodeModelSale {
  id: number
  revision: number
}

/** What a node has on its disk. */
export interface Disk {
  /** The member id by which the other nodes know it. */
  member: number
  /** The last term it voted in. */
  term: number
  log: readonly RaftLogEntry[]
  /** The node's commit index when it last wrote to its log. */
  committed: number
}

export interface ModelNode {
  /** Undefined where its data is gone. */
  disk: Disk | undefined
  runs: boolean
}

/** What `cluster.json` says of a node. */
export interface ModelNodeNote {
  member: number
  votes: boolean
  /** A person went on without it: it has to come back as a new member. */
  isOut?: true
  /** How far its log had come, and the term of the entry there. */
  reached: { index: number; term: number }
}

export interface NodeModelState {
  nodes: Readonly<Record<NodeName, ModelNode>>
  /** The application that starts the nodes; it `asks` where a person has to decide. */
  application: 'off' | 'runs' | 'asks'
  /** The application started nodes that can never agree on a leader. */
  isInVain: boolean
  leader: NodeName | undefined
  /** How far the leader knows its log to be committed. */
  committed: number
  /** The members that vote, as was last committed. */
  voters: readonly number[]
  notes: Readonly<Record<NodeName, ModelNodeNote | undefined>>
  /** An older copy of a node's disk, and whether it lacks something that was committed when the nodes were noted. */
  copy: { of: NodeName; disk: Disk; isOutdated: boolean } | undefined
  lastMember: number
  /** How many sales were tried. */
  sold: number
  /** How many revisions were left out. */
  skipped: number

  // Bookkeeping for the properties.

  /** Every confirmed sale, except those reported to a person as missing. */
  confirmed: readonly NodeModelSale[]
  /** The sales reported to a person as missing; undefined if nobody had to decide. */
  missing: readonly NodeModelSale[] | undefined
  /** The nodes whose disk was lost or rolled back, until they have caught up. */
  damaged: readonly NodeName[]
  /** The last term that each member voted in, if its disk has lost that vote. */
  forgotten: Readonly<Record<number, number>>
  votedTwice: boolean
  left: NodeFaultBudget
}

/** What may still happen: how often, or to which nodes. */
export interface NodeFaultBudget {
  sales: number
  /** How often the application may still record the nodes' progress. */
  notes: number
  powerCuts: number
  /** How often the application may still be killed without its nodes. */
  kills: number
  deaths: readonly NodeName[]
  lostDisks: readonly NodeName[]
  olderCopies: readonly NodeName[]
  /** Whether an older copy may be restored even if no progress was recorded since it was made. */
  unnotedCopies: boolean
}

export const withNode = (state: NodeModelState, name: NodeName, change: Partial<ModelNode>): NodeModelState => ({
  ...state,
  nodes: { ...state.nodes, [name]: { ...state.nodes[name], ...change } },
})

export const withNote = (state: NodeModelState, name: NodeName, note: ModelNodeNote | undefined): NodeModelState => ({
  ...state,
  notes: { ...state.notes, [name]: note },
})

export const emptyDisk = (member: number): Disk => ({ member, term: 0, log: [], committed: 0 })

/** What is noted of a member before it has written anything. */
export const newNote = (member: number, votes = true): ModelNodeNote => ({
  member,
  votes,
  reached: { index: 0, term: 0 },
})

/** What the log of every node begins with. */
export const foundingLog: readonly RaftLogEntry[] = [{ term: 1, voters: [1, 2, 3] }]

/** A cluster of three that has just begun: node-1 leads, and nothing is sold. */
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
