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
  /** What is done, by a short name. Each rule can be switched off, to see what it is there for. */
  rules: Readonly<Record<string, string>>
  scenarios: readonly Scenario[]
  /** Too much to see all of it, so it is only walked through at random. */
  walks: readonly Scenario[]
}
