import { useState } from 'react'
import { isDueToCard } from '#shared/cancelling/called-off'
import { useSupervisor } from '../../../stores/approvals'
import { terminal } from '../../../transport'
import { commonText, formatMoney } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'
import { correctable, inTime } from '../rules/acts'
import type { ActFormProps } from './act-form-props'
import { Choices, Form } from './form'
import { leaveWhenDone, steps } from './steps'

const minuteMs = 60_000

/** Corrects a cash payment that was recorded as card, or vice versa. */
export function CorrectForm({ view: { order, limits }, busy, onLeave }: ActFormProps) {
  const { orderId, currency } = order
  const nowMs = useNow(minuteMs)
  const payments = inTime(correctable(order), limits, nowMs)
  const [paymentId, setPaymentId] = useState(payments[0]?.paymentId)
  const payment = payments.find(each => each.paymentId === paymentId) ?? payments[0]
  const to = payment?.method === 'cash' ? 'card' : 'cash'
  const isPast = payment !== undefined && nowMs - Date.parse(payment.at) > limits.voidWithinMs
  const isLate = to === 'card' ? isPast : payment !== undefined && isDueToCard(order, payment)
  const supervisor = useSupervisor('payment-corrected', { isLate })
  if (!payment) return null
  const names = ordersText.methods
  const confirm = () =>
    void steps
      .run(
        { orderId, act: `correct ${payment.paymentId} ${to}`, did: ordersText.did.correct(names[to]) },
        async ids =>
          terminal.orders.correctPayment({
            ...ids,
            approval: await supervisor.approve(orderId),
            paymentId: payment.paymentId,
            method: to,
          }),
      )
      .then(leaveWhenDone(onLeave))
  return (
    <Form
      title={ordersText.acts.correct}
      confirm={ordersText.confirm.correct(names[to])}
      {...{ busy, supervisor, onLeave }}
      onConfirm={confirm}
    >
      {payments.length > 1 && (
        <Choices
          label={ordersText.which}
          value={payment.paymentId}
          options={payments.map(each => ({
            value: each.paymentId,
            label: `${names[each.method]} ${formatMoney(each.amountMinor, currency)}`,
          }))}
          onValue={setPaymentId}
        />
      )}
      <p className="rounded-control bg-sunken px-3 py-2">
        {ordersText.correctTo(
          payment.amountMinor,
          currency,
          commonText.inSentence(names[payment.method]),
          commonText.inSentence(names[to]),
        )}
      </p>
    </Form>
  )
}
