import { inCash } from '../../../stores/terminal'
import type { Account } from '../../../till/rules/account'
import { QuickNotes as Notes } from '../../../ui/quick-notes'
import { payCash } from '../acts'
import { inTurn } from '../keys/in-turn'

/** Buttons for the exact total and the likely banknotes. One press sells. */
export function QuickNotes(props: { account: Account; currency: string; disabled: boolean }) {
  const { account, currency, disabled } = props
  const { totalMinor, ticketCount } = account
  return (
    <Notes
      totalMinor={inCash(totalMinor, currency)}
      isEmpty={ticketCount === 0}
      currency={currency}
      disabled={disabled}
      onGiven={tenderedMinor => inTurn(() => payCash(tenderedMinor))}
    />
  )
}
