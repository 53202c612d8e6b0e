import { canElect, isMember, leadersDisk, salesOf } from './raft'
import { type NodeModelState, nodeNames, withNode } from './state'

/** The safety properties, most serious first. A trace is labelled with the first property it violates. */
const properties: { wrong: string; violated(state: NodeModelState): boolean }[] = [
  {
    wrong: 'lost sale: the leader is missing a confirmed sale',
    violated: state => state.missing === undefined && isSomeLost(state),
  },
  {
    wrong: 'more sales are lost than were reported to the operator',
    violated: state => state.missing !== undefined && isSomeLost(state),
  },
  {
    wrong: 'a sale that was reported as lost reappears',
    violated: state => state.missing?.some(({ id }) => isInLeader(state, id)) ?? false,
  },
  {
    wrong: 'a new sale reuses the revision of a lost one, so a stale comparison could succeed',
    violated: ({ confirmed, missing = [] }) =>
      missing.some(lost => confirmed.some(({ id, revision }) => id > lost.id && revision === lost.revision)),
  },
  {
    wrong: 'a node votes twice in one term',
    violated: ({ votedTwice }) => votedTwice,
  },
  {
    wrong: 'the operator is prompted although a quorum of nodes is intact',
    violated: state => state.application === 'asks' && couldServe(state),
  },
  {
    wrong: 'a running node is not a member of the cluster',
    violated: state =>
      state.leader !== undefined &&
      nodeNames.some(name => {
        const { runs, disk } = state.nodes[name]
        return runs && disk && !isMember(state, name, disk)
      }),
  },
  {
    wrong: 'sales are blocked indefinitely and the operator is not prompted',
    violated: state => state.isInVain,
  },
]

export const whatIsWrong = (state: NodeModelState): string | undefined =>
  properties.find(({ violated }) => violated(state))?.wrong

const isInLeader = (state: NodeModelState, id: number) =>
  salesOf(leadersDisk(state)?.log ?? []).some(sale => sale.id === id)

const isSomeLost = (state: NodeModelState) =>
  state.leader !== undefined && state.confirmed.some(({ id }) => !isInLeader(state, id))

/** Whether the undamaged nodes could elect a leader. */
function couldServe(state: NodeModelState): boolean {
  const sound = nodeNames.filter(name => !state.damaged.includes(name))
  return canElect(sound.reduce((next, name) => withNode(next, name, { runs: true }), state))
}
