import { useState } from 'react'
import { typedMinor } from '#shared/domain/money'
import type { PaymentMethod } from '#shared/domain/order'
import {
  feesBorneMinor,
  keptLines,
  leftMinor,
  refundableMinor,
  usualWayBack,
} from '#shared/domain/order-rules'
import { useSupervisor } from '../../../stores/approvals'
import { inCash } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { TextField } from '../../../ui/field'
import { amountText, ordersText } from '../../../ui/text'
import { placesOf } from '../rules/refund'
import type { ActFormProps } from './act-form-props'
import { Choices, Form } from './form'
import { leaveWhenDone, steps, withStoredCode } from './steps'

type Way = Extract<PaymentMethod, 'cash' | 'card' | 'gift' | 'transfer'>
const ways: readonly Way[] = ['cash', 'card', 'gift', 'transfer']

/** Refunds the chosen tickets for at most their cost, by default with the original payment method. */
export function RefundForm({ view: { order }, chosen, busy, onLeave, onChooseAll }: ActFormProps) {
  const { orderId, currency } = order
  const supervisor = useSupervisor('refund')
  const mostMinor = Math.min(refundableMinor(order, chosen), leftMinor(order))
  const came = usualWayBack(order)
  const [way, setWay] = useState<Way>(came.method)
  const [typed, setTyped] = useState<string>()
  const [reference, setReference] = useState(came.reference ?? '')
  const [reason, setReason] = useState('')
  const amountMinor = typed === undefined ? mostMinor : typedMinor(typed.trim(), currency)
  const isWrong = amountMinor === undefined || amountMinor > mostMinor
  const codeMissing = way === 'gift' && reference.trim() === ''
  const feesMinor = feesBorneMinor(order, chosen)

  function confirm() {
    if (amountMinor === undefined) return
    const said = reference.trim()
    const to =
      way === 'cash'
        ? { method: way }
        : way === 'gift'
          ? { method: way, code: said }
          : { method: way, ...(said && { reference: said }) }
    const next =
      way === 'cash'
        ? ordersText.handOut(inCash(amountMinor, currency), currency)
        : way === 'card'
          ? ordersText.toCard(amountMinor, currency)
          : undefined
    void steps
      .run(
        { orderId, act: 'refund', did: ordersText.did.refund(amountMinor, currency, way), next },
        async ids =>
          terminal.orders.refund({
            ...ids,
            approval: await supervisor.approve(orderId),
            places: placesOf(chosen),
            amountMinor,
            to: await withStoredCode(to),
            ...(reason.trim() && { reason: reason.trim() }),
          }),
      )
      .then(leaveWhenDone(onLeave))
  }

  return (
    <Form
      title={`${ordersText.acts.refund}: ${ordersText.tickets(chosen.length)}`}
      kind="primary"
      confirm={ordersText.confirm.refund(amountMinor ?? 0, currency, way)}
      disabled={chosen.length === 0 || isWrong || codeMissing}
      busy={busy}
      supervisor={supervisor}
      onConfirm={confirm}
      onLeave={onLeave}
    >
      {chosen.length === 0 && (
        <Callout tone="warn" title={ordersText.noneChosen}>
          <Button size="touch" className="mt-1.5" onClick={onChooseAll}>
            {ordersText.allOf(keptLines(order).length)}
          </Button>
        </Callout>
      )}
      <Choices
        label={ordersText.method}
        value={way}
        options={ways.map(value => ({ value, label: ordersText.methods[value] }))}
        onValue={value => {
          setWay(value)
          setReference(value === came.method ? (came.reference ?? '') : '')
        }}
      />
      <div className="grid grid-cols-2 items-start gap-1.5">
        <TextField
          label={ordersText.amount}
          data-takes-digits
          size="touch"
          inputMode="decimal"
          value={typed ?? amountText(mostMinor, currency)}
          onValue={setTyped}
          error={isWrong ? ordersText.amountWrong(mostMinor, currency) : undefined}
          hint={feesMinor > 0 ? ordersText.feesKept(feesMinor, currency) : undefined}
          className="figures text-tender"
        />
        <TextField
          label={ordersText.optionally(ordersText.reason)}
          maxLength={300}
          size="touch"
          value={reason}
          onValue={setReason}
        />
      </div>
      {way !== 'cash' && (
        <TextField
          label={way === 'gift' ? ordersText.giftCode : ordersText.optionally(ordersText.reference)}
          hint={way === 'gift' ? ordersText.codeMissing : undefined}
          data-takes-scans="any-code"
          maxLength={80}
          size="touch"
          value={reference}
          onValue={setReference}
        />
      )}
    </Form>
  )
}
