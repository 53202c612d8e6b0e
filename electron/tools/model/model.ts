import type { StateSpace } from './search'

/** Whether a rule is enabled in this run of a model. */
export type RuleFilter<Rule extends string = string> = (rule: Rule) => boolean

export const keepsAll: RuleFilter = () => true
export const without =
  (off: string): RuleFilter =>
  rule =>
    rule !== off

/** A small set of possible events, and the rules needed to keep it safe. */
export interface ProtocolScenario {
  title: string
  needs: readonly string[]
  /** The steps that precede the scenario. */
  given?: readonly string[]
  /** Builds the state space, with `more` extra faults of each kind. */
  worldOf(keeps: RuleFilter, more?: number): StateSpace
}

/** An executable model of a protocol. */
export interface ProtocolModel {
  title: string
  /** Rule descriptions, keyed by short name. A rule can be disabled to show why it is needed. */
  rules: Readonly<Record<string, string>>
  scenarios: readonly ProtocolScenario[]
  /** Scenarios too large to search exhaustively; they get only random walks. */
  walks: readonly ProtocolScenario[]
  /** Scenarios that fail even with every rule enabled. They mark the limits of the protocol's guarantees. */
  limits?: readonly ProtocolScenario[]
}
