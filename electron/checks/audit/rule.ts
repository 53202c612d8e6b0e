import type { Message } from '#shared/base/message'
import { type coded, englishOf } from '#shared/languages/coded'

/** A rule violation: the keys concerned (most relevant first), and what is wrong with them. */
export interface RuleFinding {
  keys: string[]
  detail: Message
}

/** A finding with the name of its rule. Scripts read `detail`, which is `message` in English. */
export interface AuditViolation {
  rule: AuditRuleName
  keys: string[]
  detail: string
  message: Message
}

type AuditRuleName = keyof typeof coded.rule

/** An invariant that a pure function checks. The catalogue has a one-sentence description under the rule's name. */
export interface AuditRule<Subject> {
  readonly name: AuditRuleName
  findings(subject: Subject): Iterable<RuleFinding>
}

export function violationsOf<Subject>(
  rules: readonly AuditRule<Subject>[],
  subject: Subject,
): AuditViolation[] {
  const violations: AuditViolation[] = []
  for (const rule of rules)
    for (const { keys, detail } of rule.findings(subject))
      violations.push({ rule: rule.name, keys, detail: englishOf(detail), message: detail })
  return violations
}
