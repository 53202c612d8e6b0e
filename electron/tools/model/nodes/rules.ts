import type { RuleFilter as AnyKeeps } from '../model'

/** The rules that the application follows when starting its nodes. `scenarios.ts` shows what goes wrong without each one. */
export const rules = {
  // Starting nodes
  leftoversEnded: 'nodes left over from an earlier run are stopped first',
  wholeOnly: 'only intact nodes are started',
  restartChecked: 'a crashed node is checked again before it is restarted',
  memberNoted: "each node's member id is recorded before anything is sold",
  memberCompared: 'a node is intact only if it has the recorded member id',
  reachedCompared: 'a node is intact only if its log reaches the recorded position',
  reachedTerm: "a recorded log position includes the entry's term",
  foundedOnce: 'empty nodes bootstrap a cluster only if none existed before',
  majorityEnough: 'a quorum of intact nodes starts without waiting for the others',
  furthestFirst:
    'the quorum with the most advanced logs starts first, and the other nodes start once it is serving',
  silenceAsked: 'the operator is also prompted if the started nodes cannot elect a leader',

  // Rejoining
  newMember: 'a damaged node rejoins as a new member',
  votesLate: 'a new member becomes a voting node only after it has caught up',

  // Manual recovery from a single node
  tailKept: 'the node chosen for recovery keeps its entire log, including entries not known to be committed',
  othersKeptOut: 'nodes that were not chosen for recovery are excluded',
  notesRenewed: 'manual recovery resets the recorded state of the nodes',
  revisionsSkipped: 'manual recovery skips revisions that may already have been used',
} as const

export type NodeRuleName = keyof typeof rules
export type NodeRuleFilter = AnyKeeps<NodeRuleName>
