import { amountOf } from '#shared/drawers/figures'
import { wayBack } from '#shared/orders/way-back'
import { useSupervisor } from '../../../stores/approvals'
import { drivesCards } from '../../../stores/card-terminal'
import { inCash } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { ordersText } from '../../../ui/text/later'
import type { ActFormProps } from './act-form-props'
import { Form } from './form'
import { Parts } from './parts'
import { leaveWhenDone, steps, withStoredCode } from './steps'
import { useWayBack } from './use-way-back'

/** Pays out the money that is due back: the way it came, or another way with a supervisor's approval. */
export function PaidBackForm({ view: { order }, busy, onLeave }: ActFormProps) {
  const { orderId, currency } = order
  const due = order.refunds.filter(({ status }) => status === 'due')
  const back = useWayBack(
    due.map(own => ({ to: wayBack(own), amountMinor: own.amountMinor })),
    currency,
  )
  const { way, to } = back
  const supervisor = useSupervisor('paid-back', {
    isOtherWay: due.some(own => own.method !== (way ?? own.method)),
  })
  const parts = [
    ...order.payments
      .filter(({ status }) => status === 'refund-due')
      .map(({ paymentId, method, amountMinor }) => ({ id: paymentId, method, amountMinor })),
    ...due.map(({ refundId: id, amountMinor, ...own }) => {
      const method = way ?? own.method
      return { id, method, amountMinor: method === 'cash' ? inCash(amountMinor, currency) : amountMinor }
    }),
  ]
  const cardMinor = amountOf(parts.filter(({ method }) => method === 'card'))
  const isSent = cardMinor > 0 && drivesCards() && !(to?.method === 'card' && to.reference)
  const confirm = () =>
    void steps
      .run(
        {
          orderId,
          act: 'paid-back',
          did: ordersText.did['paid-back'],
          next: isSent ? ordersText.toDrivenCard(cardMinor, currency) : undefined,
        },
        async ids =>
          terminal.orders.paidBack({
            ...ids,
            approval: await supervisor.approve(orderId),
            to: to && (await withStoredCode(to)),
          }),
      )
      .then(leaveWhenDone(onLeave))
  return (
    <Form
      title={ordersText.acts['paid-back']}
      confirm={ordersText.confirm['paid-back'](amountOf(parts), currency)}
      disabled={back.isCodeMissing}
      {...{ busy, supervisor, onLeave }}
      onConfirm={confirm}
    >
      <Parts parts={parts} currency={currency} />
      {due.length > 0 && (
        <>
          {back.choices}
          {back.referenceField}
        </>
      )}
      {cardMinor > 0 && !drivesCards() && (
        <Callout tone="warn" title={ordersText.toCardFirst(cardMinor, currency)}>
          {ordersText.countsHere}
        </Callout>
      )}
    </Form>
  )
}
