import { keptLines } from '#shared/orders/order-rules'
import { onSameCard } from '#shared/seasons/card'
import { usePaper } from '../../../stores/paper'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { showDocument } from '../../../ui/documents'
import { ordersText } from '../../../ui/text/later'
import { placesOf } from '../rules/refund'
import { leavesPartyCode } from '../rules/scanned-in'
import type { ActFormProps } from './act-form-props'
import { Form } from './form'
import { leaveWhenDone, steps } from './steps'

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
