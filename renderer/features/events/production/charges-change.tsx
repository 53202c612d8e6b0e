import { feeIn, taxIn } from '#shared/selling/charges'
import { useTerminal } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { count, formatMoney } from '../../../ui/text'
import { productionText } from '../../../ui/text/later'

const text = productionText.charges

interface ChargesChangeProps {
  /** The productions whose dates move, or are copied. */
  from: readonly string[]
  /** Undefined for a new production, which follows the venue. */
  to: string | undefined
  currency: string
}

/** Warns with both figures if dates get another tax rate or fee in another production. */
export function ChargesChange({ from, to = '', currency }: ChargesChangeProps) {
  const venue = useTerminal(({ welcome }) => welcome?.charges) ?? {}
  function wordsOf(eventId: string) {
    const event = { eventId, currency }
    return text.of(
      count((taxIn(event, venue)?.basisPoints ?? 0) / 100),
      formatMoney(feeIn(event, venue), currency),
    )
  }
  const after = wordsOf(to)
  const before = [...new Set(from.map(wordsOf))].filter(words => words !== after)
  return before.length > 0 && <Callout tone="warn" title={text.changes(after, before)} />
}
