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
    title: 'the power is cut, and a disk is lost',
    needs: ['majorityEnough'],
    faults: { powerCuts: 1, lostDisks: ['node-2'] },
  },
  {
    title: 'a node dies and loses its disk, and then another one dies',
    needs: ['restartChecked'],
    faults: { deaths: ['node-2', 'node-1'], lostDisks: ['node-2'] },
  },
  {
    title: 'nodes die one after the other, and one loses its disk',
    needs: ['newMember'],
    faults: { sales: 0, deaths: ['node-1', 'node-1', 'node-2'], lostDisks: ['node-2'] },
  },
  {
    title: 'all disks are lost',
    needs: ['foundedOnce'],
    faults: { powerCuts: 1, lostDisks: ['node-1', 'node-2', 'node-3'] },
  },
  {
    title: 'a disk is lost, and another one as soon as the first is replaced',
    needs: ['silenceAsked', 'votesLate'],
    faults: { powerCuts: 2, lostDisks: ['node-1', 'node-3'] },
  },
  {
    title: 'a disk is put back as it was before, and another one is lost',
    needs: ['reachedCompared'],
    faults: { notes: 1, powerCuts: 1, olderCopies: ['node-2'], lostDisks: ['node-1'] },
  },
  {
    title: 'a disk is put back as it was a moment ago',
    needs: ['furthestFirst'],
    faults: { powerCuts: 1, olderCopies: ['node-2'], unnotedCopies: true },
  },
  {
    title: 'a disk is put back as it was when its node led, and nobody followed; another one is lost',
    needs: ['reachedTerm'],
    given: ['node-1 writes sale 1', "node-1's disk is copied", 'node-1 dies', 'node-1 is started'],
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
    title: 'a disk is put back that was replaced',
    needs: ['memberCompared'],
    given: [
      "node-2's disk is copied",
      'node-2 dies',
      'node-2 loses its disk',
      'node-2 is removed from the cluster',
      'node-3 writes what node-1 has',
      'node-2 comes back empty',
    ],
    faults: { powerCuts: 1, deaths: ['node-2'], lostDisks: ['node-2'], olderCopies: ['node-2'] },
  },
  {
    title: 'two disks are lost, and a person decides',
    needs: ['wholeOnly', 'memberNoted', 'tailKept', 'revisionsSkipped'],
    faults: { sales: 2, powerCuts: 1, lostDisks: ['node-1', 'node-2'] },
  },
  {
    title: 'a person goes on with a node that is behind, and another one knows more',
    needs: ['othersKeptOut', 'notesRenewed'],
    given: [
      "node-2's disk is copied",
      'node-1 dies',
      'node-3 is elected by node-2',
      'node-2 writes what node-3 has',
      'node-3 writes sale 1',
      'node-2 writes what node-3 has',
      'how far the nodes are is noted',
      'the power is cut',
      'node-2 gets the older copy of its disk back',
      'node-1 loses its disk',
      'the application starts, and asks a person',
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
    title: 'two nodes are damaged, and the third outlives the application',
    needs: ['leftoversEnded'],
    given: [
      "node-2's disk is copied",
      'node-1 writes sale 1',
      'node-2 writes what node-1 has',
      'node-3 writes what node-1 has',
      'how far the nodes are is noted',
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
 * A node restored from a copy newer than the notes looks intact. If the only other node that has a sale then fails, no
 * rule can detect the loss.
 */
export const beyondTheRules: readonly NodeScenario[] = [
  {
    title: 'a disk is put back as it was a moment ago, and another one is lost',
    needs: [],
    faults: { powerCuts: 1, olderCopies: ['node-2'], unnotedCopies: true, lostDisks: ['node-1'] },
  },
  {
    title: 'a disk is put back as it was a moment ago, and the leader dies before that node has caught up',
    needs: [],
    given: ["node-2's disk is copied", 'node-1 writes sale 1', 'node-2 writes what node-1 has'],
    faults: { deaths: ['node-2', 'node-1'], olderCopies: ['node-2'], unnotedCopies: true },
  },
]
