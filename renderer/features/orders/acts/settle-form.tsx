import { useState } from 'react'
import { amountOf } from '#shared/drawers/figures'
import { isCollected, openCard } from '#shared/orders/order-rules'
import { mayCall } from '#shared/users/roles'
import { useUser } from '../../../stores/session'
import { terminal } from '../../../transport'
import { TextField } from '../../../ui/field'
import { Money } from '../../../ui/money'
import { ordersText, stripeText } from '../../../ui/text/later'
import { type ActFormProps, Choices, Form, Sum } from './form'
import { runAndLeave } from './steps'

const outcomes = ['charged', 'not-charged', 'refund-due'] as const
type PaymentOutcomeChoice = (typeof outcomes)[number]

/** Records the outcome of a card payment that got no response from the card terminal, and who confirmed that outcome. */
export function SettleForm({ view: { order }, busy, onLeave }: ActFormProps) {
  const { orderId, currency } = order
  const role = useUser()?.role
  const [outcome, setOutcome] = useState<PaymentOutcomeChoice>()
  const card = openCard(order)
  // No card terminal knows the outcome of an online payment, so only a manager can record it.
  const isOnline = card?.stripe !== undefined
  const isManager = mayCall('manager', role)
  const [by, setBy] = useState<'device' | 'supervisor'>(isOnline ? 'supervisor' : 'device')
  const [reference, setReference] = useState('')
  const [reason, setReason] = useState('')
  // Unless the order is `paying`, the card payment bought nothing, so any charge must be refunded.
  const isAsked = order.status !== 'paying'
  const cashMinor = amountOf(
    order.payments.filter(payment => payment.method === 'cash' && payment.status === 'pending'),
  )
  const possible = outcomes.filter(one => !isAsked || one !== 'charged')
  const texts = {
    ...ordersText.outcomes,
    ...(isAsked ? ordersText.askedOutcomes : isCollected(order) && ordersText.collectedOutcomes),
  }

  function confirm() {
    if (!outcome || !card) return
    const { paymentId } = card
    const said = reference.trim()
    runAndLeave(onLeave, { orderId, act: 'settle', did: ordersText.did.settle }, ids => {
      const word = { ...ids, paymentId, outcome, ...(said && { reference: said }) }
      return terminal.orders.settlePayment(
        by === 'device' ? { ...word, by } : { ...word, by, reason: reason.trim() },
      )
    })
  }

  return (
    <Form
      title={ordersText.acts.settle}
      confirm={ordersText.confirm.settle}
      disabled={!outcome || (by === 'supervisor' && (!isManager || reason.trim() === ''))}
      busy={busy}
      onConfirm={confirm}
      onLeave={onLeave}
    >
      <Sum name={ordersText.methods.card}>
        <Money minor={card?.amountMinor ?? 0} currency={currency} />
      </Sum>
      {isOnline && <p>{stripeText.link.settle}</p>}
      {cashMinor > 0 && <p>{ordersText.cashBeside(cashMinor, currency)}</p>}
      <Choices<PaymentOutcomeChoice>
        label={ordersText.outcome}
        columns={1}
        value={outcome}
        options={possible.map(value => ({ value, label: texts[value].name, hint: texts[value].hint }))}
        onValue={setOutcome}
      />
      {isManager && !isOnline && (
        <Choices<'device' | 'supervisor'>
          label={ordersText.whoseWord}
          columns={1}
          value={by}
          options={[
            { value: 'device', label: ordersText.words.device },
            { value: 'supervisor', label: ordersText.words.supervisor },
          ]}
          onValue={setBy}
        />
      )}
      {by === 'supervisor' && (
        <TextField
          label={ordersText.reason}
          hint={ordersText.reasonMissing}
          maxLength={300}
          size="touch"
          value={reason}
          onValue={setReason}
        />
      )}
      <TextField
        label={ordersText.optionally(ordersText.reference)}
        maxLength={80}
        size="touch"
        value={reference}
        onValue={setReference}
      />
    </Form>
  )
}
