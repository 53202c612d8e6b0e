import { feeIn, taxIn } from '#shared/selling/charges'
import { useTerminal } from '../../../stores/terminal'
import { Callout } from '../../../ui/banner'
import { count, formatMoney } from '../../../ui/text'
import { productionText } from '../../../ui/text/later'

const text = productionText.charges

interface ChargesChangeProps {
  /** The productions whose dates are being moved or copied. */
  from: readonly string[]
  /** Undefined for a new production, which uses the venue's defaults. */
  to: string | undefined
  currency: string
}

/** Shows a warning with the old and new values if the target production has a different tax rate or fee. */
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
