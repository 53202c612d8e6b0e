import { useEffect, useRef } from 'react'
import { Link } from 'wouter'
import type { Concerned, ConcernedParty, MoneyPart } from '#shared/cancelling/contract'
import { Refusal } from '#shared/contract/refusals'
import { amountOf } from '#shared/drawers/figures'
import { usePayments } from '../../stores/payments'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { KeyedButton } from '../../ui/keyed-button'
import { Meter } from '../../ui/meter'
import { orderPath } from '../../ui/paths'
import { formatMoney } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = laterText.cancellingText.stripe
const tries = createTryIds()
const linksShown = 8

/** Refunds a performance's Stripe payments, and shows the progress and the refunds that need attention. */
export function StripeRefunds({
  concerned: { event, parties },
  isManager,
  onChanged,
}: {
  concerned: Concerned
  isManager: boolean
  onChanged(): Promise<void>
}) {
  const { eventId, currency } = event
  const { batches = [], refunds = [], trouble } = usePayments() ?? {}
  const batch = batches.find(one => one.eventId === eventId)
  const having = (is: (part: MoneyPart) => unknown) => parties.filter(({ money }) => money.some(is))
  const isReady = ({ throughStripe }: MoneyPart) => throughStripe === 'ready'
  const ready = having(isReady)
  const sum = formatMoney(amountOf(ready.flatMap(({ money }) => money.filter(isReady))), currency)
  const question = text.ask(ready.length, sum)
  const listed = new Set(parties.map(({ orderId }) => orderId))
  const unfunded = refunds.filter(({ orderId, waitsFor }) => waitsFor === 'funds' && listed.has(orderId))
  const start = useAction(async (orderIds: string[]) => {
    await tries.send(terminal.payments.refundPerformance, { eventId, orderIds })
    await onChanged()
  })
  // Otherwise the orders that have just been refunded would be offered again until the next poll.
  const wasRunning = useRef(false)
  useEffect(() => {
    if (wasRunning.current && !batch) void onChanged()
    wasRunning.current = batch !== undefined
  })
  return (
    <>
      {batch ? (
        <div role="status" className="grid gap-1.5">
          <p className="text-label">{text.progress(batch.done, batch.total)}</p>
          <Meter share={batch.done / batch.total} tone="accent" className="h-2" />
          {trouble ? (
            <FailureCallout
              state={{ status: 'failed', failure: new Refusal('STRIPE_FAILED', { why: trouble }) }}
            />
          ) : (
            <p className="text-ink-soft text-meta">{text.continues}</p>
          )}
        </div>
      ) : (
        ready.length > 0 && (
          <div className="flex flex-wrap items-center gap-3">
            {isManager && (
              <KeyedButton
                kind="primary"
                keys="Alt+R"
                busy={start.busy}
                onPress={() =>
                  confirmIfNeeded(question, () => start.run(ready.map(({ orderId }) => orderId)))
                }
              >
                {text.start}
              </KeyedButton>
            )}
            <p className="text-ink-soft">{text.ready(ready.length, sum)}</p>
          </div>
        )
      )}
      <ConfirmPrompt key={question} only={question} answers={text.answers} />
      <FailureCallout state={start.state} />
      {unfunded.length > 0 && (
        <Callout tone="warn" title={text.unfunded(formatMoney(amountOf(unfunded), currency))}>
          {text.addFunds}
        </Callout>
      )}
      <Orders title={text.failed} parties={having(part => part.hasFailed)} />
      <Orders title={text.needsCard} parties={having(part => part.throughStripe === 'needs-card')} />
      <Orders
        title={text.frozen}
        parties={having(({ throughStripe: is }) => is === 'disputed' || is === 'refunded')}
      />
    </>
  )
}

function Orders({ title, parties }: { title: string; parties: readonly ConcernedParty[] }) {
  if (parties.length === 0) return null
  return (
    <p className="flex flex-wrap gap-x-3 text-label text-warn">
      {title}
      {parties.slice(0, linksShown).map(({ orderId, number }) => (
        <Link key={orderId} href={orderPath(orderId)} className="text-accent underline">
          {number}
        </Link>
      ))}
      {parties.length > linksShown && text.more(parties.length - linksShown)}
    </p>
  )
}
