import type { ProtocolScenario as ModelScenario, ProtocolModel, RuleFilter } from '../model'
import { createNumbering } from '../numbering'
import type { StateSpace } from '../search'
import { whatIsWrong } from './properties'
import { rules } from './rules'
import { beyondTheRules, type NodeScenario, scenarios } from './scenarios'
import { firstState, type NodeFaultBudget, type NodeModelState, nodeNames } from './state'
import { stepsFrom } from './steps'

/** Models how the embedded cluster's nodes are started, replaced and abandoned, using three nodes with logs and votes. */
export const nodes: ProtocolModel = {
  title: 'Node startup',
  rules,
  scenarios: scenarios.map(asModelScenario),
  walks: [],
  limits: beyondTheRules.map(asModelScenario),
}

function asModelScenario(scenario: NodeScenario): ModelScenario {
  return { ...scenario, worldOf: (keeps, more = 0) => worldOf(scenario, keeps, more) }
}

function worldOf(
  { given = [], faults }: NodeScenario,
  keeps: RuleFilter,
  more: number,
): StateSpace<NodeModelState> {
  const {
    sales = 1,
    notes = 0,
    powerCuts = 0,
    kills = 0,
    deaths = [],
    lostDisks = [],
    olderCopies = [],
    unnotedCopies = false,
  } = faults
  // Three nodes tolerate only one fault, and restoring a copy that the notes cannot detect already counts as that fault.
  // See `beyondTheRules`.
  const further = unnotedCopies ? 0 : more
  const everyNode = Array.from({ length: further }, () => nodeNames).flat()
  const left: NodeFaultBudget = {
    sales: sales + more,
    notes: notes + more,
    powerCuts: powerCuts + further,
    kills: kills + further,
    deaths: [...deaths, ...everyNode],
    lostDisks: [...lostDisks, ...everyNode],
    olderCopies: [...olderCopies, ...everyNode],
    unnotedCopies,
  }
  return {
    first: given.reduce((state, says) => after(state, says, keeps), firstState(left, keeps('memberNoted'))),
    stepsFrom: state => stepsFrom(state, keeps),
    whatIsWrong,
    nameOf: createNaming(),
  }
}

/** The state after the step with this description. */
function after(state: NodeModelState, says: string, keeps: RuleFilter): NodeModelState {
  const steps = stepsFrom(state, keeps)
  const step = steps.find(each => each.says === says)
  if (!step) throw new Error(`“${says}” cannot happen. This can: ${steps.map(each => each.says).join('; ')}`)
  return step.after
}

function createNaming(): (state: NodeModelState) => string {
  const part = createNumbering()
  const nameOf = (value: unknown): string =>
    typeof value === 'object' && value !== null ? `#${part(value, write)}` : `${value}`
  const write = (value: object): string =>
    Object.entries(value)
      .map(([key, item]) => `${key} ${nameOf(item)}`)
      .join()
  return write
}
