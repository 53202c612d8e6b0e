import type { Bill } from '../../../sale/rules/bill'
import { inCash } from '../../../stores/terminal'
import { QuickNotes as Notes } from '../../../ui/quick-notes'
import { payCash } from '../acts'
import { inTurn } from '../keys/in-turn'

/** Buttons for the exact total and the likely banknotes. One press sells. */
export function QuickNotes(props: { bill: Bill; currency: string; disabled: boolean }) {
  const { bill, currency, disabled } = props
  const { totalMinor, itemCount } = bill
  return (
    <Notes
      totalMinor={inCash(totalMinor, currency)}
      isEmpty={itemCount === 0}
      currency={currency}
      disabled={disabled}
      onGiven={tenderedMinor => inTurn(() => payCash(tenderedMinor))}
    />
  )
}
