import { useEffect, useState } from 'react'
import { Link, useLocation } from 'wouter'
import type { OrderView } from '#shared/orders/find-orders'
import type { PaymentAlert } from '#shared/payments/payments'
import { followFeed } from '../../stores/follow-feed'
import { usePayments } from '../../stores/payments'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Banner, Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { fullMoment } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { orderPath, stripePath } from '../../ui/paths'
import { formatMoney } from '../../ui/text'
import { stripeText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = stripeText.alerts

const titleOf = ({ kind, number, amountMinor, currency }: PaymentAlert) =>
  [number, text.kinds[kind].what(formatMoney(amountMinor, currency))].filter(Boolean).join(': ')

/** Shown to managers on every screen until they have dismissed all the alerts. */
export function AlertStrip() {
  const [first, ...more] = usePayments()?.alerts ?? []
  const [path, navigate] = useLocation()
  if (!first || path === stripePath) return null
  return (
    <Banner
      tone="warn"
      title={titleOf(first)}
      actions={<Button onClick={() => navigate(stripePath)}>{text.view}</Button>}
    >
      {more.length > 0 && text.more(more.length)}
    </Banner>
  )
}

/** All the alerts, each with what to do. */
export const Alerts = () =>
  usePayments()?.alerts.map(alert => <Alert key={alert.intentId + alert.kind} alert={alert} />)

function Alert({ alert }: { alert: PaymentAlert }) {
  const { intentId, kind, orderId, number, respondBy, reason } = alert
  const timeZone = useTimeZone()
  const dismiss = useAction(async () => void (await terminal.payments.dismiss({ intentId, kind })))
  return (
    <Callout tone="warn" title={titleOf(alert)}>
      <p>{text.kinds[kind].next}</p>
      {respondBy && <p className="text-ink text-label">{text.respondBy(fullMoment(respondBy, timeZone))}</p>}
      {kind === 'disputed' && <Admission orderId={orderId} />}
      <p className="select-text text-meta [overflow-wrap:anywhere]">
        {[text.payment(intentId), reason && text.reason(reason)].filter(Boolean).join(' · ')}
      </p>
      <p className="mt-1.5 flex items-center gap-3">
        {number && (
          <Link href={orderPath(orderId)} className="text-accent text-label underline">
            {text.openOrder}
          </Link>
        )}
        <Button size="small" busy={dismiss.busy} onClick={() => void dismiss.run()}>
          {text.dismiss}
        </Button>
      </p>
      <FailureCallout state={dismiss.state} />
    </Callout>
  )
}

/** A scan at the door is the venue's best evidence in a dispute. */
function Admission({ orderId }: { orderId: string }) {
  const [scanned, setScanned] = useState<number>()
  useEffect(() => {
    const look = ({ used = [] }: OrderView) => setScanned(used.length)
    return followFeed({
      open: (_resume, signal) => terminal.orders.view({ orderId }, { signal }),
      onSnapshot: look,
      onChange: look,
      onRefused: () => setScanned(undefined),
    })
  }, [orderId])
  return scanned !== undefined && <p>{scanned > 0 ? text.scanned(scanned) : text.notScanned}</p>
}
