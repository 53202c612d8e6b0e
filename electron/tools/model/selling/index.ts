import type { ProtocolScenario as ModelScenario, ProtocolModel } from '../model'
import type { StateSpace } from '../search'
import { createNaming } from './normal-form'
import { whatIsWrong } from './properties'
import { rules, type SellingRuleFilter } from './rules'
import { type SellingScenario, scenarios, wholeDay } from './scenarios'
import { firstState, type SellingModelState } from './state'
import { stepsFrom } from './steps'

/** Models selling against one etcd, with two tills, three seats and lost messages. */
export const selling: ProtocolModel = {
  title: 'Selling',
  rules,
  scenarios: scenarios.map(asModelScenario),
  walks: [asModelScenario(wholeDay)],
}

function asModelScenario(scenario: SellingScenario): ModelScenario {
  const { title, needs } = scenario
  return { title, needs, worldOf: (keeps, more = 0) => worldOf(scenario, keeps, more) }
}

function worldOf(
  { requests, faults = {}, given = {} }: SellingScenario,
  keeps: SellingRuleFilter,
  more: number,
): StateSpace<SellingModelState> {
  const { silences = 0, resends = 0, leaseEnds = 0, crashes = 0 } = faults
  const left = {
    requests: requests.map(() => 1),
    silences: silences + more,
    resends: resends + more,
    leaseEnds: leaseEnds + more,
    crashes: crashes + more,
  }
  return {
    first: firstState(left, given),
    stepsFrom: state => stepsFrom(state, requests, keeps),
    whatIsWrong,
    nameOf: createNaming(),
  }
}
