import { canElect, isMember, leadersDisk, salesOf } from './raft'
import { type NodeModelState, nodeNames, withNode } from './state'

/** The safety properties, most serious first. A trace is labelled with the first property it violates. */
const properties: { wrong: string; violated(state: NodeModelState): boolean }[] = [
  {
    wrong: 'a lost sale: it was confirmed, and the node that leads does not have it',
    violated: state => state.missing === undefined && isSomeLost(state),
  },
  {
    wrong: 'more is lost than the person was told',
    violated: state => state.missing !== undefined && isSomeLost(state),
  },
  {
    wrong: 'a sale is there that the person was told to be lost',
    violated: state => state.missing?.some(({ id }) => isInLeader(state, id)) ?? false,
  },
  {
    wrong: 'a new sale has the revision of a lost one: a compare may fit by chance',
    violated: ({ confirmed, missing = [] }) =>
      missing.some(lost => confirmed.some(({ id, revision }) => id > lost.id && revision === lost.revision)),
  },
  {
    wrong: 'a node voted twice in one term',
    violated: ({ votedTwice }) => votedTwice,
  },
  {
    wrong: 'a person is asked, and enough nodes have all they ever wrote',
    violated: state => state.application === 'asks' && couldServe(state),
  },
  {
    wrong: 'a node runs that the cluster does not count on',
    violated: state =>
      state.leader !== undefined &&
      nodeNames.some(name => {
        const { runs, disk } = state.nodes[name]
        return runs && disk && !isMember(state, name, disk)
      }),
  },
  {
    wrong: 'selling waits for ever, and nobody is asked',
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
