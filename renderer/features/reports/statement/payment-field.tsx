import type { Settlement, SettlementDraft } from '#shared/drawers/settlement'
import { statementText as text } from '../../../ui/text/later'
import { moneyText } from '../rules/value-text'
import { rowsOf, useReports } from '../use-reports'
import { useVenueMoment } from '../use-venue'

interface PaymentProps {
  draft: SettlementDraft
  paidBy: Settlement['paidBy'] | undefined
  onPaidBy(paidBy: Settlement['paidBy']): void
}

/** A choice of bank transfer or cash, showing the safe's recorded balance. */
export function PaymentField({ draft: { currency, dueMinor }, paidBy, onPaidBy }: PaymentProps) {
  const { day } = useVenueMoment()
  const { pages: [page] = [] } = useReports([
    { names: ['safe'], filter: { from: day, until: day, currency } },
  ])
  const [, heldMinor = 0] = rowsOf(page, 'safe')[0]?.map(Number) ?? []
  return (
    <fieldset className="flex flex-wrap items-center gap-x-5">
      <legend className="text-label">{text.payment}</legend>
      {(['transfer', 'cash'] as const).map(way => (
        <label key={way} className="flex min-h-8 items-center gap-2">
          <input
            type="radio"
            name="paidBy"
            className="size-4 accent-accent-fill"
            checked={paidBy === way}
            onChange={() => onPaidBy(way)}
          />
          {text.ways[way]}
        </label>
      ))}
      {page && (
        <p className={dueMinor > Math.max(0, heldMinor) ? 'text-warn' : 'text-ink-soft'}>
          {text.safeHolds(moneyText(heldMinor, currency))}
        </p>
      )}
    </fieldset>
  )
}
