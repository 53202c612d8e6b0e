import type { NodeRuleName } from './rules'
import type { NodeFaultBudget } from './state'

/** A set of events that may happen to a cluster's nodes. */
export interface NodeScenario {
  title: string
  needs: readonly NodeRuleName[]
  /** The preceding steps, identified by their descriptions. */
  given?: readonly string[]
  /** The events allowed after those steps. Default: one sale and no faults. */
  faults: Partial<NodeFaultBudget>
}

export const scenarios: readonly NodeScenario[] = [
  {
    title: 'the power fails and a disk is lost',
    needs: ['majorityEnough'],
    faults: { powerCuts: 1, lostDisks: ['node-2'] },
  },
  {
    title: 'a node crashes and loses its disk, and then another node crashes',
    needs: ['restartChecked'],
    faults: { deaths: ['node-2', 'node-1'], lostDisks: ['node-2'] },
  },
  {
    title: 'nodes crash in turn and one loses its disk',
    needs: ['newMember'],
    faults: { sales: 0, deaths: ['node-1', 'node-1', 'node-2'], lostDisks: ['node-2'] },
  },
  {
    title: 'all disks are lost',
    needs: ['foundedOnce'],
    faults: { powerCuts: 1, lostDisks: ['node-1', 'node-2', 'node-3'] },
  },
  {
    title: 'a second disk is lost just after the first is replaced',
    needs: ['silenceAsked', 'votesLate'],
    faults: { powerCuts: 2, lostDisks: ['node-1', 'node-3'] },
  },
  {
    title: 'one disk is rolled back and another is lost',
    needs: ['reachedCompared'],
    faults: { notes: 1, powerCuts: 1, olderCopies: ['node-2'], lostDisks: ['node-1'] },
  },
  {
    title: 'a disk is rolled back to a very recent copy',
    needs: ['furthestFirst'],
    faults: { powerCuts: 1, olderCopies: ['node-2'], unnotedCopies: true },
  },
  {
    title:
      "a former leader's disk is rolled back to a copy with unreplicated entries, and another disk is lost",
    needs: ['reachedTerm'],
    given: ['node-1 writes sale 1', "node-1's disk is copied", 'node-1 crashes', 'node-1 is started'],
    faults: {
      sales: 2,
      notes: 1,
      powerCuts: 1,
      deaths: ['node-1'],
      olderCopies: ['node-1'],
      lostDisks: ['node-2'],
    },
  },
  {
    title: 'a replaced disk is reinstalled',
    needs: ['memberCompared'],
    given: [
      "node-2's disk is copied",
      'node-2 crashes',
      'node-2 loses its disk',
      'node-2 is removed from the cluster',
      'node-3 replicates the log of node-1',
      'node-2 rejoins with an empty disk',
    ],
    faults: { powerCuts: 1, deaths: ['node-2'], lostDisks: ['node-2'], olderCopies: ['node-2'] },
  },
  {
    title: 'two disks are lost and the operator recovers the cluster',
    needs: ['wholeOnly', 'memberNoted', 'tailKept', 'revisionsSkipped'],
    faults: { sales: 2, powerCuts: 1, lostDisks: ['node-1', 'node-2'] },
  },
  {
    title: 'the operator recovers from a lagging node although another has newer data',
    needs: ['othersKeptOut', 'notesRenewed'],
    given: [
      "node-2's disk is copied",
      'node-1 crashes',
      'node-3 is elected by node-2',
      'node-2 replicates the log of node-3',
      'node-3 writes sale 1',
      'node-2 replicates the log of node-3',
      "the nodes' log positions are recorded",
      'the power fails',
      "node-2's disk is rolled back to the earlier copy",
      'node-1 loses its disk',
      'the application starts and prompts the operator',
    ],
    faults: {
      sales: 2,
      notes: 1,
      powerCuts: 2,
      deaths: ['node-1'],
      lostDisks: ['node-1'],
      olderCopies: ['node-2'],
    },
  },
  {
    title: 'two nodes are damaged and the third outlives the application',
    needs: ['leftoversEnded'],
    given: [
      "node-2's disk is copied",
      'node-1 writes sale 1',
      'node-2 replicates the log of node-1',
      'node-3 replicates the log of node-1',
      "the nodes' log positions are recorded",
    ],
    faults: {
      notes: 1,
      kills: 1,
      deaths: ['node-1', 'node-2'],
      lostDisks: ['node-1'],
      olderCopies: ['node-2'],
    },
  },
]

/**
 * A node that is restored from a copy newer than the notes appears to be intact. If a sale is then on only one other node
 * and that node fails, no rule can detect the loss.
 */
export const beyondTheRules: readonly NodeScenario[] = [
  {
    title: 'a disk is rolled back to a very recent copy and another is lost',
    needs: [],
    faults: { powerCuts: 1, olderCopies: ['node-2'], unnotedCopies: true, lostDisks: ['node-1'] },
  },
  {
    title:
      'a disk is rolled back to a very recent copy and the leader crashes before that node has caught up',
    needs: [],
    given: ["node-2's disk is copied", 'node-1 writes sale 1', 'node-2 replicates the log of node-1'],
    faults: { deaths: ['node-2', 'node-1'], olderCopies: ['node-2'], unnotedCopies: true },
  },
]
