import type { StateSpace } from './search'

/** Whether a rule is kept in this run of a model. */
export type RuleFilter<Rule extends string = string> = (rule: Rule) => boolean

export const keepsAll: RuleFilter = () => true
export const without =
  (off: string): RuleFilter =>
  rule =>
    rule !== off

/** A small piece of what can happen, and the rules without which it goes wrong. */
export interface ProtocolScenario {
  title: string
  needs: readonly string[]
  /** What has happened before it begins, step by step. */
  given?: readonly string[]
  /** Its world, with `more` further faults of every kind. */
  worldOf(keeps: RuleFilter, more?: number): StateSpace
}

/** A protocol as a small program. */
export interface ProtocolModel {
  title: string
  /** Each rule's description, by a short name. A rule can be switched off to show why it is needed. */
  rules: Readonly<Record<string, string>>
  scenarios: readonly ProtocolScenario[]
  /** Scenarios too large to search exhaustively; they get only random walks. */
  walks: readonly ProtocolScenario[]
  /** Scenarios that go wrong with every rule in place. They mark where the protocol's promise ends. */
  limits?: readonly ProtocolScenario[]
}
