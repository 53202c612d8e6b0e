import type { RuleFilter as AnyKeeps } from '../model'

/** The rules that the application follows when starting its nodes. `scenarios.ts` shows what goes wrong without each one. */
export const rules = {
  // Starting nodes
  leftoversEnded: 'nodes of an earlier run are ended before anything else',
  wholeOnly: 'only whole nodes are started',
  restartChecked: 'a node that died is looked at again before it is started again',
  memberNoted: "each node's member id is noted before anything is sold",
  memberCompared: 'a whole node has the member id that is noted',
  reachedCompared: "a whole node's log comes as far as is noted",
  reachedTerm: 'how far a log came is noted with the term of the entry there',
  foundedOnce: 'empty nodes found a cluster only where there never was one',
  majorityEnough: 'a majority of whole nodes starts without the others',
  furthestFirst: 'a majority whose logs come furthest starts first, and the others once it serves',
  silenceAsked: 'a person is asked, too, where the started nodes elect nobody',

  // Rejoining
  newMember: 'a node that is not whole comes back as a new member',
  votesLate: 'a new member votes only when it has caught up',

  // Manual recovery from a single node
  tailKept: 'the node a person chose keeps its whole log, not only what it knows to be committed',
  othersKeptOut: 'the nodes a person did not choose are kept out',
  notesRenewed: 'with the choice, what is noted of the nodes begins anew',
  revisionsSkipped: 'with the choice, the cluster leaves out revisions that may have been given',
} as const

export type NodeRuleName = keyof typeof rules
export type NodeRuleFilter = AnyKeeps<NodeRuleName>
