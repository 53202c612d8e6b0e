import { folded } from '../base/folded'
import { type HoldRules, type RuledKind, ruledKinds } from './rules'

/** Resolves a hold kind from its letter, its name or a prefix of its name. */
export function typedKind(
  typed: string,
  rules: HoldRules,
  names: Record<RuledKind, string>,
): RuledKind | undefined {
  const word = folded(typed)
  if (word.length < 2) return ruledKinds.find(kind => rules[kind].letter === typed.trim().toUpperCase())
  const [only, another] = ruledKinds.filter(kind =>
    [folded(names[kind]), kind].some(name => name.startsWith(word) || word.startsWith(name)),
  )
  return another ? undefined : only
}
