import type { ModelStep } from '../search'
import { goOnFrom } from './deciding'
import { noteReached } from './notes'
import { append, elect, follow, leadersDisk, partiesOf, salesOf } from './raft'
import { comeBack, getVote, removeMember } from './replacing'
import type { NodeRuleFilter } from './rules'
import { endNode, isAmongFirst, startAll, startApplication, startNode } from './starting'
import {
  type Disk,
  type NodeFaultBudget,
  type NodeModelState,
  type NodeName,
  nodeNames,
  withNode,
} from './state'

/** All possible next steps. */
export function stepsFrom(state: NodeModelState, keeps: NodeRuleFilter): ModelStep<NodeModelState>[] {
  const steps: ModelStep<NodeModelState>[] = []
  const add: AddNodeStep = (says, after) => {
    if (after) steps.push({ says, after })
  }
  for (const name of nodeNames) {
    if (state.nodes[name].runs) stepsOfRunning(state, name, keeps, add)
    else stepsOfEnded(state, name, keeps, add)
    add(`the operator recovers the cluster from ${name}`, goOnFrom(state, name, keeps))
  }
  const { sales, notes, powerCuts, kills } = state.left
  if (state.leader && sales > 0) add(...sell(state))
  if (notes > 0) add("the nodes' log positions are recorded", noteReached(spent(state, { notes: notes - 1 })))
  if (powerCuts > 0 && state.application === 'runs')
    add('the power fails', powerCut(spent(state, { powerCuts: powerCuts - 1 })))
  if (kills > 0 && state.application === 'runs')
    add('the application is killed but its nodes keep running', {
      ...spent(state, { kills: kills - 1 }),
      application: 'off',
    })
  if (state.application === 'off') stepsOfStart(state, keeps, add)
  return steps
}

type AddNodeStep = (says: string, after: NodeModelState | undefined) => void

const spent = (state: NodeModelState, change: Partial<NodeFaultBudget>): NodeModelState => ({
  ...state,
  left: { ...state.left, ...change },
})

/** Uses up one of the node's faults of this kind. Returns undefined if none is left. */
function hit(
  state: NodeModelState,
  fault: 'deaths' | 'lostDisks' | 'olderCopies',
  name: NodeName,
): NodeModelState | undefined {
  const at = state.left[fault].indexOf(name)
  return at < 0 ? undefined : spent(state, { [fault]: state.left[fault].toSpliced(at, 1) })
}

function sell(state: NodeModelState): [string, NodeModelState] {
  const id = state.sold + 1
  const revision = state.skipped + salesOf(leadersDisk(state)?.log ?? []).length + 1
  const paid = { ...spent(state, { sales: state.left.sales - 1 }), sold: id }
  return [`${state.leader} writes sale ${id}`, append(paid, { sale: { id, revision } })]
}

function stepsOfRunning(state: NodeModelState, name: NodeName, keeps: NodeRuleFilter, add: AddNodeStep) {
  add(`${name} replicates the log of ${state.leader}`, follow(state, name))
  if (!state.leader) {
    for (const supporters of partiesOf(name))
      add(`${name} is elected by ${supporters[0] ?? 'itself'}`, elect(state, name, supporters))
  }
  add(`${name} is promoted to a voting node`, getVote(state, name, keeps))
  const dying = hit(state, 'deaths', name)
  add(`${name} crashes`, dying && endNode(dying, name))
  copied(state, name, add)
}

function stepsOfEnded(state: NodeModelState, name: NodeName, keeps: NodeRuleFilter, add: AddNodeStep) {
  if (isAmongFirst(state, name, keeps)) add(`${name} is started`, startNode(state, name, keeps))
  add(`${name} is removed from the cluster`, removeMember(state, name, keeps))
  add(`${name} rejoins with an empty disk`, comeBack(state, name, keeps))
  const losing = hit(state, 'lostDisks', name)
  add(`${name} loses its disk`, losing && damaged(losing, name, undefined))
  const { copy } = state
  if (copy?.of === name && (copy.isOutdated || state.left.unnotedCopies))
    add(`${name}'s disk is rolled back to the earlier copy`, {
      ...damaged(state, name, copy.disk),
      copy: undefined,
    })
  copied(state, name, add)
}

function copied(state: NodeModelState, name: NodeName, add: AddNodeStep) {
  const [{ disk }, copying] = [state.nodes[name], hit(state, 'olderCopies', name)]
  if (disk && copying)
    add(`${name}'s disk is copied`, { ...copying, copy: { of: name, disk, isOutdated: false } })
}

/** All eligible nodes start together, except that one node may be late. */
function stepsOfStart(state: NodeModelState, keeps: NodeRuleFilter, add: AddNodeStep) {
  const begun = startApplication(state, keeps)
  if (begun.application === 'asks') return add('the application starts and prompts the operator', begun)
  const startable = nodeNames.filter(
    name => isAmongFirst(begun, name, keeps) && startNode(begun, name, keeps),
  )
  for (const late of [undefined, ...startable]) {
    const names = startable.filter(name => name !== late)
    if (names.length > 0)
      add(
        `the application starts ${names.join(' and ')}${late ? `; ${late} is late` : ''}`,
        startAll(begun, names, keeps),
      )
  }
}

const powerCut = (state: NodeModelState): NodeModelState => ({
  ...nodeNames.reduce(endNode, state),
  application: 'off',
})

function damaged(state: NodeModelState, name: NodeName, disk: Disk | undefined): NodeModelState {
  const { member = 0, term = 0 } = state.nodes[name].disk ?? {}
  return {
    ...withNode(state, name, { disk }),
    damaged: [...new Set([...state.damaged, name])].sort(),
    forgotten: { ...state.forgotten, [member]: Math.max(term, state.forgotten[member] ?? 0) },
  }
}
