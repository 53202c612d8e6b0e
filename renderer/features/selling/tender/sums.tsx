import { goodsMinor } from '#shared/orders/order-rules'
import type { Bill } from '../../../sale/rules/bill'
import { goodsInShort } from '../../../sale/rules/goods'
import { inCash } from '../../../stores/terminal'
import { counterText, formatMoney, tenderText } from '../../../ui/text'

/** The breakdown of the total: tickets, discounts, fees and goods. Renders nothing if the total is just the tickets. */
export function Sums({ bill, currency }: { bill: Bill; currency: string }) {
  const { ticketsMinor, totalMinor, ticketCount, itemCount, goods, discounts, fees } = bill
  const cashMinor = inCash(totalMinor, currency)
  const isRounded = cashMinor !== totalMinor
  if (itemCount === 0 || (!isRounded && discounts.length + fees.length === 0)) return null
  return (
    <dl className="grid grid-cols-[minmax(0,1fr)_auto] gap-x-3 text-ink-soft text-meta leading-4.25">
      {ticketCount > 0 && (
        <Sum name={counterText.tickets(ticketCount)} value={formatMoney(ticketsMinor, currency)} />
      )}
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
      {goods.length > 0 && (
        <Sum name={goodsInShort(goods)} value={formatMoney(goodsMinor(goods), currency)} />
      )}
      {isRounded && <Sum name={tenderText.inCash} value={formatMoney(cashMinor, currency)} />}
    </dl>
  )
}

function Sum({ name, value }: { name: string; value: string }) {
  return (
    <>
      <dt className="truncate">{name}</dt>
      <dd className="text-right tabular-nums">{value}</dd>
    </>
  )
}
