import { type ProtocolModel, without } from './model'
import { type ModelViolation, search } from './search'

/** The violation caused by removing a rule, in the scenario that exposes it soonest. */
export interface ModelCheckRow {
  rule: string
  title: string
  /** The steps that precede the scenario. */
  given: readonly string[]
  violation: ModelViolation | undefined
}

/** Searches `model` for a violation with the named rule disabled. */
export function missed({ rules, scenarios }: ProtocolModel, name: string): ModelCheckRow {
  const found = scenarios
    .filter(({ needs }) => needs.includes(name))
    .map(({ title, given = [], worldOf }) => ({
      title,
      given,
      violation: search(worldOf(without(name))).violation,
    }))
    .sort((a, b) => lengthOf(a) - lengthOf(b))[0]
  return { rule: rules[name] ?? name, title: '', given: [], violation: undefined, ...found }
}

const lengthOf = ({ violation }: { violation: ModelViolation | undefined }) =>
  violation?.trace.length ?? Number.POSITIVE_INFINITY

/** Formats the table that docs/internals/protocol.md must contain. */
export function tableOf(rows: readonly ModelCheckRow[]): string {
  const cells = rows.map(({ rule, title, violation }) => [
    rule,
    violation?.wrong ?? 'no violation found',
    title,
    `${violation?.trace.length ?? ''}`,
  ])
  const head = ['Rule', 'Violation without it', 'Scenario', 'Steps']
  return [head, head.map(() => '---'), ...cells].map(row => `| ${row.join(' | ')} |`).join('\n')
}
