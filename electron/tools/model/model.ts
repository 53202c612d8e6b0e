import type { World } from './search'

/** Whether a rule is kept in this run of a model. */
export type Keeps<Rule extends string = string> = (rule: Rule) => boolean

export const keepsAll: Keeps = () => true
export const without =
  (off: string): Keeps =>
  rule =>
    rule !== off

/** A small piece of what can happen, and the rules without which it goes wrong. */
export interface Scenario {
  title: string
  needs: readonly string[]
  /** What has happened before it begins, step by step. */
  given?: readonly string[]
  /** Its world, with `more` further faults of every kind. */
  worldOf(keeps: Keeps, more?: number): World
}

/** A protocol as a small program. */
export interface Model {
  title: string
  /** Each rule's description, by a short name. A rule can be switched off to show why it is needed. */
  rules: Readonly<Record<string, string>>
  scenarios: readonly Scenario[]
  /** Scenarios too large to search exhaustively; they get only random walks. */
  walks: readonly Scenario[]
  /** Scenarios that go wrong with every rule in place. They mark where the protocol's promise ends. */
  limits?: readonly Scenario[]
}
