import type { ReactNode } from 'react'
import type { Order } from '#shared/orders/order'
import { useExchange, useTill } from '../../../sale/page-till'
import type { OrderTender } from '../../../sale/payment/pay-panel'
import { lastSaleOf } from '../../../sale/payment/sale'
import { Button } from '../../../ui/button'
import { ordersText } from '../../../ui/text/later'
import { PayPanel } from '../../selling/tender/pay-panel'
import { askCard, steps } from './steps'

interface TakeMoneyProps {
  order: Order
  act: 'collect' | 'deposit'
  title: string
  totalMinor: number
  busy: boolean
  isOff?: boolean
  /** Instructions for the cashier after the payment. */
  next?: string | undefined
  /** The message shown once the payment has been taken. */
  did(methods: OrderTender['method'][]): string
  send(step: { orderId: string; operationId: string; payments: OrderTender[] }): Promise<Order>
  onLeave(): void
  children: ReactNode
}

/** Wraps the counter's payment panel for an action that takes a payment. The counter talks to the card terminal. */
export function TakeMoney({
  order,
  act,
  title,
  totalMinor,
  busy,
  isOff = false,
  next,
  did,
  send,
  onLeave,
  children,
}: TakeMoneyProps) {
  const { orderId, number, currency } = order
  async function pay(payments: OrderTender[], changeMinor: number) {
    const methods = [...new Set(payments.map(({ method }) => method))]
    const told = methods.includes('card')
      ? { did: ordersText.did.atCard(number) }
      : { did: did(methods), changeMinor, next }
    await steps.run({ orderId, act, ...told }, ids => send({ ...ids, payments }))
    const step = steps.store.getState()
    const isDone = step.is === 'done'
    if (isDone && step.order.status !== 'paying') {
      useExchange.setState({ done: undefined, stopped: undefined })
      useTill.setState({ lastSale: lastSaleOf({ order: step.order, changeMinor }, false) })
    }
    askCard()
    if (isDone) onLeave()
    return isDone
  }
  return (
    <section aria-label={title} data-takes-money className="grid grid-cols-1 gap-3">
      <header className="flex items-center justify-between gap-2">
        <h2 className="text-panel">{title}</h2>
        <Button kind="quiet" size="small" keys={ordersText.keys.escape} onClick={onLeave}>
          {ordersText.leave}
        </Button>
      </header>
      {children}
      <PayPanel about={`${act} ${orderId}`} {...{ totalMinor, currency, isOff }} isBusy={busy} onPay={pay} />
    </section>
  )
}
