import type { NotDone } from '#shared/cards/card-terminal'
import { Refusal } from '#shared/contract/refusals'
import type { Sentence } from '.'
import { refusalSentence } from './failures'
import { cardTerminalText as text } from './later'
import { withLocalNetwork } from './till-system'

/** Explains why a card terminal transaction failed. Appends the device's error code if the message is not specific. */
export function cardProblemSentence({ why, code, stripe }: NotDone): Sentence {
  if (why === 'stripe') return refusalSentence(new Refusal('STRIPE_FAILED', stripe ?? { why: 'failing' }))
  const { what, next } = text.problems[why]
  if (why === 'unreachable') return { what, next: withLocalNetwork(next) }
  const hasCode = code !== undefined && (why === 'declined' || why === 'refused')
  return { what, next: hasCode ? `${next} ${text.code(code)}` : next }
}
