import { useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import { depositedMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { beganUnpaid, capturedMinor, keptLines } from '#shared/orders/order-rules'
import { useSupervisor } from '../../../stores/approvals'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { TextField } from '../../../ui/field'
import { ordersText } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'
import { isLate } from '../rules/acts'
import { type ActFormProps, isPartChosen } from './act-form-props'
import { Form } from './form'
import { Parts } from './parts'
import { leaveWhenDone, steps } from './steps'

const minuteMs = 60_000
const { whole } = ordersText

/** Voids the whole sale. After the first few minutes, this needs supervisor approval. */
export function VoidForm(props: ActFormProps) {
  const { view, busy, onLeave } = props
  const { order, limits, firstPayments = order.payments } = view
  const isPickUp = beganUnpaid(order)
  // An order that was rebooked to another date was a reservation only briefly, so that it could be given the customer's
  // name.
  const isForOtherDate = firstPayments[0]?.method !== order.payments[0]?.method
  const depositMinor = depositedMinor(order)
  const { orderId, number, currency } = order
  // This computer's clock may be wrong, so the terminal decides whether the void is late.
  const [wasLate, setWasLate] = useState(false)
  const supervisor = useSupervisor('void', { isLate: isLate(order, limits, useNow(minuteMs)) || wasLate })
  const parts = firstPayments
    .filter(({ status }) => status === 'captured')
    .map(({ paymentId, method, amountMinor }) => ({ id: paymentId, method, amountMinor }))
  const confirm = () =>
    void steps
      .run({ orderId, act: 'void', did: ordersText.did.void(number) }, async ids => {
        const approval = await supervisor.approve(orderId)
        return terminal.orders.void({ ...ids, approval }).catch((failure: unknown) => {
          if (isRefusal(failure, 'APPROVAL_NEEDED')) setWasLate(true)
          throw failure
        })
      })
      .then(leaveWhenDone(onLeave))
  return (
    <Form
      title={`${ordersText.acts.void} ${number}`}
      kind="danger"
      question={(isPickUp || isPartChosen(props)) && whole.ask}
      confirm={
        order.blank !== undefined
          ? ordersText.acts.void
          : ordersText.confirm.void(capturedMinor(order), currency)
      }
      {...{ busy, supervisor, onLeave }}
      onConfirm={confirm}
    >
      {isPartChosen(props) && (
        <Callout tone="warn" title={whole.notOnlyChosen}>
          {whole.refund}
        </Callout>
      )}
      {isPickUp && !isForOtherDate && (
        <Callout tone="warn" title={whole.notReservedAgain}>
          {depositMinor > 0 && whole.withDeposit(depositMinor, currency)}
        </Callout>
      )}
      <p className="text-ink-soft">
        {order.blank === undefined ? ordersText.voidWay : ordersText.voidOfManualTicket}
      </p>
      <Parts parts={parts} currency={currency} />
    </Form>
  )
}

/** Explains that an order's deposits must be refunded if it is released or cancelled. */
function DepositsBack({ order }: { order: Order }) {
  const backMinor = depositedMinor(order)
  return (
    backMinor > 0 && <Callout tone="warn" title={ordersText.deposit.dueBack(backMinor, order.currency)} />
  )
}

/** Releases an uncollected reservation. */
export function ReleaseForm(props: ActFormProps) {
  const { view, busy, onLeave } = props
  const { order } = view
  const { orderId } = order
  const supervisor = useSupervisor('reservation-let-go', { backMinor: depositedMinor(order) })
  const confirm = () =>
    void steps
      .run({ orderId, act: 'release', did: ordersText.did.release }, async ids =>
        terminal.orders.releaseReservation({ ...ids, approval: await supervisor.approve(orderId) }),
      )
      .then(leaveWhenDone(onLeave))
  return (
    <Form
      title={ordersText.acts.release}
      kind="danger"
      question={(depositedMinor(order) > 0 || isPartChosen(props)) && whole.ask}
      confirm={ordersText.confirm.release(keptLines(order).length)}
      {...{ busy, supervisor, onLeave }}
      onConfirm={confirm}
    >
      <p className="text-ink-soft">{ordersText.actHints.release}</p>
      {isPartChosen(props) && (
        <Callout tone="warn" title={whole.notOnlyChosen}>
          {order.lines.length > 1 && whole.fewer}
        </Callout>
      )}
      <DepositsBack order={order} />
    </Form>
  )
}

/** Cancels an unpaid invoice. */
export function CancelInvoiceForm(props: ActFormProps) {
  const { view, busy, onLeave } = props
  const { order } = view
  const { orderId } = order
  const supervisor = useSupervisor('invoice-cancelled')
  const [reason, setReason] = useState('')
  const confirm = () =>
    void steps
      .run({ orderId, act: 'cancel-invoice', did: ordersText.did['cancel-invoice'] }, async ids =>
        terminal.orders.cancelInvoice({
          ...ids,
          approval: await supervisor.approve(orderId),
          reason: reason.trim(),
        }),
      )
      .then(leaveWhenDone(onLeave))
  return (
    <Form
      title={`${ordersText.acts['cancel-invoice']} ${order.invoice?.number ?? ''}`}
      kind="danger"
      question={isPartChosen(props) && whole.ask}
      confirm={ordersText.confirm['cancel-invoice']}
      disabled={reason.trim() === ''}
      {...{ busy, supervisor, onLeave }}
      onConfirm={confirm}
    >
      {isPartChosen(props) && <Callout tone="warn" title={whole.notOnlyChosen} />}
      <DepositsBack order={order} />
      <TextField
        label={ordersText.reason}
        hint={ordersText.reasonMissingPlain}
        maxLength={300}
        size="touch"
        value={reason}
        onValue={setReason}
      />
    </Form>
  )
}
