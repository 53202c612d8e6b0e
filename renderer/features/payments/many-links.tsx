import { useEffect, useRef, useState } from 'react'
import { Link } from 'wouter'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import { usePayments } from '../../stores/payments'
import { useOutbox } from '../../stores/shown-states'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Tag } from '../../ui/chip'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { Meter } from '../../ui/meter'
import { orderPath } from '../../ui/paths'
import { failureSentence } from '../../ui/text/failures'
import { stripeText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = stripeText.manyLinks

type Unpaid = { orderId: string; name: string }

/** Any other failure, such as Stripe being unreachable, would recur for all the remaining orders. */
const concernsOneOrder = (failure: unknown) =>
  isRefusal(failure, 'STRIPE_FAILED')
    ? failure.data.why === 'rejected'
    : (
        [
          'NO_MAIL_ADDRESS',
          'RESERVATION_OVERDUE',
          'BELOW_STRIPE_MINIMUM',
          'ORDER_IS',
          'EDITED_MEANWHILE',
        ] as const
      ).some(code => isRefusal(failure, code))

/** Emails a payment link for each unpaid order that has none, so an interrupted run can simply be started again. */
export function ManyLinks({ unpaid }: { unpaid: readonly Unpaid[] }) {
  const payments = usePayments()
  const [run, setRun] = useState<{ total: number; sent: number; failed: (Unpaid & { why: string })[] }>()
  const isShown = useRef(true)
  useEffect(() => {
    isShown.current = true
    return () => {
      isShown.current = false
    }
  }, [])
  const linked = new Set(payments?.links.map(({ orderId }) => orderId))
  const wanted = unpaid.filter(({ orderId }) => !linked.has(orderId))
  const sending = useAction(async () => {
    const now: NonNullable<typeof run> = { total: wanted.length, sent: 0, failed: [] }
    for (const order of wanted) {
      if (!isShown.current) return
      setRun({ ...now })
      try {
        await terminal.payments.emailLink({ orderId: order.orderId, operationId: newId() })
        now.sent++
      } catch (failure) {
        if (!concernsOneOrder(failure)) throw failure
        now.failed = [...now.failed, { ...order, why: failureSentence(failure).what }]
      }
    }
    setRun({ ...now })
  })
  if (!payments?.mode || (unpaid.length === 0 && !run)) return null
  const question = text.question(wanted.length)
  return (
    <Card
      title={text.title}
      className="shrink-0 print:hidden"
      aside={payments.mode === 'simulation' && <Tag tone="accent">{stripeText.link.simulation}</Tag>}
    >
      <div className="grid gap-2 p-4">
        <div className="flex items-center justify-between gap-3">
          <p className="text-ink-soft">{text.linked(unpaid.length - wanted.length, unpaid.length)}</p>
          <Button
            disabled={wanted.length === 0}
            busy={sending.busy}
            onClick={() => confirmIfNeeded(question, sending.run)}
          >
            {text.send}
          </Button>
        </div>
        <ConfirmPrompt only={question} answers={text.answers} />
        <NoMailServer />
        {run && <p role="status">{`${text.sent(run.sent, run.total)} ${sending.busy ? text.stay : ''}`}</p>}
        {run && sending.busy && <Meter tone="accent" share={(run.sent + run.failed.length) / run.total} />}
        <FailureCallout state={sending.state} />
        {run && run.failed.length > 0 && (
          <Callout tone="warn" title={text.failed}>
            <ul className="max-h-40 overflow-y-auto">
              {run.failed.map(({ orderId, name, why }) => (
                <li key={orderId}>
                  <Link href={orderPath(orderId)} className="text-accent underline">
                    {name}
                  </Link>
                  {` · ${why}`}
                </li>
              ))}
            </ul>
          </Callout>
        )}
      </div>
    </Card>
  )
}

const NoMailServer = () =>
  useOutbox()?.hasServer === false && <p className="text-meta text-warn">{stripeText.link.noServer}</p>
