import { inCash } from '../../../stores/terminal'
import type { Bill } from '../../../till/rules/bill'
import { counterText, formatMoney, tenderText } from '../../../ui/text'

/** The breakdown of the total: tickets, discounts, fees and included tax. Omits lines that do not apply. */
export function Sums({ bill, currency }: { bill: Bill; currency: string }) {
  const { ticketsMinor, totalMinor, ticketCount, discounts, fees, taxes } = bill
  const cashMinor = inCash(totalMinor, currency)
  const isRounded = cashMinor !== totalMinor
  if (ticketCount === 0 || (!isRounded && discounts.length + fees.length + taxes.length === 0)) return null
  return (
    <dl className="grid grid-cols-[minmax(0,1fr)_auto] gap-x-3 text-ink-soft text-meta leading-4.25">
      <Sum name={counterText.tickets(ticketCount)} value={formatMoney(ticketsMinor, currency)} />
      {discounts.map(({ name, code, amountMinor }) => (
        <Sum
          key={`${name} ${code}`}
          name={tenderText.off(name, code)}
          value={`−${formatMoney(amountMinor, currency)}`}
        />
      ))}
      {fees.map(({ name, amountMinor }) => (
        <Sum key={name} name={name} value={formatMoney(amountMinor, currency)} />
      ))}
      {taxes.map(({ name, amountMinor }) => (
        <Sum key={name} name={tenderText.includes(name)} value={formatMoney(amountMinor, currency)} isFaint />
      ))}
      {isRounded && <Sum name={tenderText.inCash} value={formatMoney(cashMinor, currency)} />}
    </dl>
  )
}

function Sum({ name, value, isFaint = false }: { name: string; value: string; isFaint?: boolean }) {
  const look = isFaint ? 'text-ink-faint' : ''
  return (
    <>
      <dt className={`truncate ${look}`}>{name}</dt>
      <dd className={`text-right tabular-nums ${look}`}>{value}</dd>
    </>
  )
}
