import { useEffect } from 'react'
import type { Order } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import { allows } from '#shared/orders/steps'
import { usePayments } from '../../stores/payments'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { KeysWait } from '../../ui/next-screen'
import { stripeText } from '../../ui/text/later'
import { PaymentLink } from './payment-link'

const text = stripeText.link

/** Stripe's part of an order's page: an online payment in progress, and the payment link. */
export function OrderPayments({ order }: { order: Order }) {
  const { orderId } = order
  const payments = usePayments()
  const hasLink = payments?.hasKey === true && payments.links.some(link => link.orderId === orderId)
  useEffect(() => {
    // The customer may have paid since the last poll. If this check fails, the background job catches up.
    if (hasLink) terminal.payments.check({ orderId }).catch(() => {})
  }, [orderId, hasLink])
  return (
    <>
      {openCard(order)?.stripe && (
        <Callout tone="info" title={text.paying}>
          {text.payingNext}
        </Callout>
      )}
      {allows(order, 'sale') && (payments ? <PaymentLink orderId={orderId} isUnpaid /> : <KeysWait />)}
    </>
  )
}
