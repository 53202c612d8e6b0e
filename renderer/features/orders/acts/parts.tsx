import type { PaymentMethod } from '#shared/orders/order'
import { formatMoney } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'

interface RefundPart {
  id: string
  method: PaymentMethod
  amountMinor: number
}

/** The amounts to refund, by payment method. */
export function Parts({ parts, currency }: { parts: readonly RefundPart[]; currency: string }) {
  return (
    <ul className="rounded-control bg-sunken px-3 py-1.5">
      {parts.map(({ id, method, amountMinor }) => (
        <li key={id} className="flex justify-between gap-3 py-1">
          <span>{ordersText.methods[method]}</span>
          <span className="figures font-semibold">{formatMoney(amountMinor, currency)}</span>
        </li>
      ))}
    </ul>
  )
}
