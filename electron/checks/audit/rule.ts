import type { Message } from '#shared/base/message'
import { type coded, englishOf } from '#shared/languages/coded'

/** A breach of a rule: the keys concerned, most relevant first, and what is wrong with them. */
export interface Finding {
  keys: string[]
  detail: Message
}

/** A finding with the name of its rule. Scripts read `detail`, which is `message` in English. */
export interface Violation {
  rule: RuleName
  keys: string[]
  detail: string
  message: Message
}

type RuleName = keyof typeof coded.rule

/** An invariant, checked by a pure function. The catalogue states it in one sentence, under its name. */
export interface Rule<Subject> {
  readonly name: RuleName
  findings(subject: Subject): Iterable<Finding>
}

export function* violationsOf<Subject>(
  rules: readonly Rule<Subject>[],
  subject: Subject,
): Generator<Violation> {
  for (const rule of rules)
    for (const { keys, detail } of rule.findings(subject))
      yield { rule: rule.name, keys, detail: englishOf(detail), message: detail }
}
