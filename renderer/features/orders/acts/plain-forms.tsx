import { useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import { depositedMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { admittedAmong, beganUnpaid, capturedMinor, keptLines } from '#shared/orders/order-rules'
import { wayBack } from '#shared/orders/way-back'
import { onSameCard } from '#shared/seasons/card'
import { useSupervisor } from '../../../stores/approvals'
import { usePaper } from '../../../stores/paper'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { showDocument } from '../../../ui/documents'
import { TextField } from '../../../ui/field'
import { ordersText } from '../../../ui/text/later'
import { useNow } from '../../../ui/use-now'
import { isLate } from '../rules/acts'
import { placesOf } from '../rules/refund'
import { leavesPartyCode } from '../rules/scanned-in'
import { type ActFormProps, Form, isPartChosen } from './form'
import { Parts, StripeNotes } from './refund-parts'
import { leaveWhenDone, runAndLeave, steps } from './steps'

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
  const supervisor = useSupervisor('void', {
    isLate: isLate(order, limits, useNow(minuteMs)) || wasLate,
    admitted: admittedAmong(order.lines, view.used),
  })
  const parts = firstPayments
    .filter(({ status }) => status === 'captured')
    .map((payment, n) => ({
      id: `${n}`,
      method: wayBack(payment).method,
      amountMinor: payment.amountMinor,
      stripe: payment.stripe,
    }))
  const confirm = () =>
    runAndLeave(onLeave, { orderId, act: 'void', did: ordersText.did.void(number) }, async ids => {
      const approval = await supervisor.approve(orderId)
      return terminal.orders.void({ ...ids, approval }).catch((failure: unknown) => {
        if (isRefusal(failure, 'APPROVAL_NEEDED')) setWasLate(true)
        throw failure
      })
    })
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
      <StripeNotes order={order} parts={parts} />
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
  const supervisor = useSupervisor('reservation-let-go', {
    backMinor: depositedMinor(order),
    admitted: admittedAmong(order.lines, view.used),
  })
  const confirm = () =>
    runAndLeave(onLeave, { orderId, act: 'release', did: ordersText.did.release }, async ids =>
      terminal.orders.releaseReservation({ ...ids, approval: await supervisor.approve(orderId) }),
    )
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
  const supervisor = useSupervisor('invoice-cancelled', { admitted: admittedAmong(order.lines, view.used) })
  const [reason, setReason] = useState('')
  const confirm = () =>
    runAndLeave(
      onLeave,
      { orderId, act: 'cancel-invoice', did: ordersText.did['cancel-invoice'] },
      async ids =>
        terminal.orders.cancelInvoice({
          ...ids,
          approval: await supervisor.approve(orderId),
          reason: reason.trim(),
        }),
    )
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

/**
 * Reprints lost tickets. Reprinting invalidates the old tickets, so the form first shows whether this till can print.
 * Without a printer, the new tickets open as a document.
 */
export function ReprintForm({ view: { order }, chosen: ticked, busy, onLeave }: ActFormProps) {
  const { orderId } = order
  const chosen = [...new Set(ticked.flatMap(line => [line, ...onSameCard(keptLines(order), line)]))]
  const printer = usePaper(paper => (paper.known ? paper.printer.state : 'unknown'))
  const hasPrinter = printer !== 'none'
  const isReady = printer === 'ready' || printer === 'unknown'
  const places = placesOf(chosen)
  const isOfParty = leavesPartyCode(order, chosen)
  const next = isOfParty ? ordersText.partyCodeStays : hasPrinter ? ordersText.printing : ordersText.asPdf
  const confirm = () =>
    void steps
      .run({ orderId, act: 'reprint', did: ordersText.did.reprint(chosen.length), next }, async ids => {
        const { order: reissued } = await terminal.paper.reprint({ ...ids, places })
        return reissued
      })
      .then(openNew)
      .then(leaveWhenDone(onLeave))

  /** If this fails, the tickets are still available from the documents on the order's page. */
  async function openNew() {
    if (hasPrinter || steps.store.getState().is !== 'done') return
    await terminal.paper.pdf({ orderId, what: 'tickets', places }).then(showDocument, () => {})
  }

  return (
    <Form
      title={ordersText.acts.reprint}
      confirm={
        hasPrinter ? ordersText.confirm.reprint(chosen.length) : ordersText.confirm.reissue(chosen.length)
      }
      disabled={chosen.length === 0}
      {...{ busy, onLeave }}
      onConfirm={confirm}
    >
      {!hasPrinter && (
        <Callout tone="warn" title={ordersText.noPrinter}>
          {ordersText.noPrinterWhy}
        </Callout>
      )}
      {hasPrinter && !isReady && (
        <Callout tone="warn" title={ordersText.printerWaits}>
          {ordersText.printerWaitsWhy}
        </Callout>
      )}
      {chosen.some(line => line.season?.card) && <p className="text-label">{ordersText.wholeCard}</p>}
      <p className="text-ink-soft">{isOfParty ? ordersText.partyCodeStays : ordersText.reprintWhy}</p>
    </Form>
  )
}
