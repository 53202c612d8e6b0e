import { useState } from 'react'
import { typedMinor } from '#shared/base/money'
import { isLateCorrection } from '#shared/orders/way-back'
import { handedMinor, movedMinor } from '#shared/selling/cash'
import { useSupervisor } from '../../../stores/approvals'
import { useAcceptedMethods } from '../../../stores/own-methods'
import { useTerminal } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { TextField } from '../../../ui/field'
import { Money } from '../../../ui/money'
import { amountText, commonText, formatMoney, named } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { methodLabel } from '../../../ui/text/method-names'
import { useNow } from '../../../ui/use-now'
import { correctable, inTime, tenderedOf } from '../rules/acts'
import { type ActFormProps, Choices, Form, Sum } from './form'
import { runAndLeave } from './steps'

const minuteMs = 60_000
const whats = ['found-change', 'mistyped', 'other-note', 'other'] as const

/** Corrects a payment that was recorded under the wrong method. */
export function CorrectForm({ view: { order, limits }, busy, onLeave }: ActFormProps) {
  const { orderId, currency } = order
  const nowMs = useNow(minuteMs)
  const payments = inTime(correctable(order), limits, nowMs)
  const [paymentId, setPaymentId] = useState(payments[0]?.paymentId)
  const payment = payments.find(each => each.paymentId === paymentId) ?? payments[0]
  const ownMethods = useAcceptedMethods()
  const others = (['cash', 'card', ...ownMethods.map(({ method }) => method)] as const).filter(
    method => method !== payment?.method,
  )
  const [chosen, choose] = useState<string>()
  const to = others.find(method => method === chosen) ?? others[0] ?? 'cash'
  // This till records every payment that its own device takes, so the card must have been charged on another terminal.
  const hasDevice = useTerminal(({ welcome }) => ['driven', 'reader'].includes(welcome?.cardDevice ?? ''))
  const slip = to === 'card' && hasDevice ? { label: ordersText.otherTerminal, isRequired: true } : undefined
  const asked = slip ?? ownMethods.find(({ method }) => method === to)?.reference
  const [typed, setTyped] = useState('')
  const reference = (asked && typed.trim()) || undefined
  const isPast = payment !== undefined && nowMs - Date.parse(payment.at) > limits.voidWithinMs
  const isLate = payment !== undefined && isLateCorrection(order, payment, to, isPast)
  const supervisor = useSupervisor('payment-corrected', { isLate })
  if (!payment) return null
  const confirm = () =>
    runAndLeave(
      onLeave,
      { orderId, act: `correct ${payment.paymentId} ${to}`, did: ordersText.did.correct(methodLabel(to)) },
      async ids =>
        terminal.orders.correctPayment({
          ...ids,
          approval: await supervisor.approve(orderId),
          paymentId: payment.paymentId,
          method: to,
          reference,
        }),
    )
  return (
    <Form
      title={ordersText.acts.correct}
      confirm={ordersText.confirm.correct(methodLabel(to))}
      disabled={asked?.isRequired === true && !reference}
      {...{ busy, supervisor, onLeave }}
      onConfirm={confirm}
    >
      {payments.length > 1 && (
        <Choices
          label={ordersText.which}
          value={payment.paymentId}
          options={payments.map(each => ({
            value: each.paymentId,
            label: `${methodLabel(each)} ${formatMoney(each.amountMinor, currency)}`,
          }))}
          onValue={setPaymentId}
        />
      )}
      {others.length > 1 && (
        <Choices
          label={ordersText.correctMethod}
          value={to}
          options={others.map(value => ({ value, label: methodLabel(value) }))}
          onValue={choose}
        />
      )}
      {asked && (
        <TextField
          label={asked.isRequired ? named(asked.label) : ordersText.optionally(named(asked.label))}
          size="touch"
          data-takes-digits
          maxLength={80}
          value={typed}
          onValue={setTyped}
        />
      )}
      <p className="rounded-control bg-sunken px-3 py-2">
        {ordersText.correctTo(
          payment.amountMinor,
          currency,
          commonText.inSentence(methodLabel(payment)),
          commonText.inSentence(methodLabel(to)),
        )}
      </p>
      {to === 'card' && <Callout tone="warn" title={ordersText.chargesNoCard} />}
    </Form>
  )
}

type What = (typeof whats)[number]

/** Corrects a mistyped amount of cash tendered, and shows the correct change in large figures. */
export function TenderedForm({ view: { order, limits }, busy, onLeave }: ActFormProps) {
  const { orderId, currency } = order
  const payments = inTime(tenderedOf(order), limits, useNow(minuteMs))
  const [paymentId, setPaymentId] = useState(payments.at(-1)?.paymentId)
  const [typed, setTyped] = useState('')
  const [what, setWhat] = useState<What>()
  const [reason, setReason] = useState('')
  const payment = payments.find(each => each.paymentId === paymentId) ?? payments.at(-1)
  if (!payment) return null
  const [amountMinor, beforeMinor] = [movedMinor(payment), handedMinor(payment)]
  const tenderedMinor = typedMinor(typed.trim(), currency)
  const changeMinor = (tenderedMinor ?? beforeMinor) - amountMinor
  const problem =
    typed.trim() === ''
      ? undefined
      : tenderedMinor === undefined
        ? ordersText.noAmount
        : tenderedMinor < amountMinor
          ? ordersText.paidLess(amountMinor, currency)
          : tenderedMinor === beforeMinor
            ? ordersText.sameAmount
            : undefined
  const isReady = tenderedMinor !== undefined && problem === undefined
  const lessMinor = beforeMinor - (tenderedMinor ?? beforeMinor)

  function confirm() {
    if (!payment || tenderedMinor === undefined) return
    const { paymentId: meant } = payment
    const next = ordersText.changeDue(changeMinor, currency)
    runAndLeave(
      onLeave,
      {
        orderId,
        act: `tendered ${meant} ${tenderedMinor}`,
        did: ordersText.did.tendered(tenderedMinor, currency),
        next,
      },
      ids =>
        terminal.orders.correctTendered({
          ...ids,
          paymentId: meant,
          tenderedMinor,
          // Record a reason only if the cashier chose or typed one.
          reason: what === 'other' ? reason.trim() || undefined : what && ordersText.tenderedWhats[what],
        }),
    )
  }

  return (
    <Form
      title={ordersText.acts.tendered}
      confirm={ordersText.confirm.tendered(tenderedMinor ?? beforeMinor, currency)}
      disabled={!isReady}
      {...{ busy, onLeave }}
      onConfirm={confirm}
    >
      {payments.length > 1 && (
        <Choices
          label={ordersText.which}
          value={payment.paymentId}
          options={payments.map(each => ({
            value: each.paymentId,
            label: `${ordersText.methods.cash} ${formatMoney(each.amountMinor, currency)}`,
          }))}
          onValue={setPaymentId}
        />
      )}
      <p className="text-ink-soft">
        {ordersText.typedBefore(beforeMinor, beforeMinor - amountMinor, currency)}
      </p>
      <TextField
        label={ordersText.reallyReceived}
        inputMode="decimal"
        size="touch"
        placeholder={amountText(beforeMinor, currency)}
        value={typed}
        onValue={setTyped}
        data-takes-digits
        error={problem}
        hint={typed.trim() === '' ? ordersText.otherAmount : undefined}
        className="figures text-tender"
      />
      <Sum name={ordersText.changeNow}>
        {isReady ? <Money minor={changeMinor} currency={currency} /> : '–'}
      </Sum>
      {isReady && (
        <p className="text-ink-soft">
          {lessMinor > 0
            ? ordersText.takeBack(lessMinor, currency)
            : ordersText.giveMore(-lessMinor, currency)}
        </p>
      )}
      <Choices<What>
        label={ordersText.optionally(ordersText.whatHappened)}
        value={what}
        options={whats.map(value => ({ value, label: ordersText.tenderedWhats[value] }))}
        onValue={setWhat}
      />
      {what === 'other' && (
        <TextField
          label={ordersText.reason}
          maxLength={300}
          size="touch"
          value={reason}
          onValue={setReason}
        />
      )}
    </Form>
  )
}
