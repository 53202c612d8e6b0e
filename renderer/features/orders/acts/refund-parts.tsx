import { amountOf } from '#shared/drawers/figures'
import { markOf } from '#shared/drawers/shift'
import type { Order, PaymentMethod } from '#shared/orders/order'
import { isThirdParty } from '#shared/orders/payment-methods'
import { useDrawers } from '../../../stores/drawers'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { formatMoney } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { methodLabel } from '../../../ui/text/method-names'
import { useRead } from '../../../ui/use-latest'
import { agencyWarning } from './agency-warning'
import { stripeSentences } from './money-back'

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
          <span>{methodLabel(method)}</span>
          <span className="figures font-semibold">{formatMoney(amountMinor, currency)}</span>
        </li>
      ))}
    </ul>
  )
}

/** Says what will happen to the parts of a refund that go to Stripe payments. */
export const StripeNotes = ({
  order,
  parts,
}: {
  order: Order
  parts: Parameters<typeof stripeSentences>[1]
}) =>
  stripeSentences(order, parts).map(sentence => (
    <p key={sentence} className="text-label">
      {sentence}
    </p>
  ))

/** A warning shown in every refund form if an agency took the payment. `parts` is empty unless *Agency* is chosen. */
export function AgencyWarning({ order, parts }: { order: Order; parts: readonly RefundPart[] }) {
  const title = agencyWarning(order, amountOf(parts.filter(part => !isThirdParty(part))))
  return title ? <Callout tone="warn" title={title} /> : null
}

/** Warns when the expected cash in this till's drawer does not cover the refund. */
export function Overdrawn({ aboutToPayMinor = 0 }: { aboutToPayMinor?: number }) {
  const shift = useDrawers(venue => venue?.drawers.find(({ number }) => number === venue.here)?.shift)
  const { answer } = useRead(
    async () => shift && terminal.drawers.activity({ shift: markOf(shift), aboutToPayMinor }),
    aboutToPayMinor,
  )
  return answer?.isOverdrawn && <p className="mb-2 text-label text-warn">{ordersText.overdrawn}</p>
}
