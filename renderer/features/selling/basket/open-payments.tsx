import { CreditCard } from 'lucide-react'
import { useLocation } from 'wouter'
import { devicePayments, notify, useExchange, useTill } from '../../../sale/page-till'
import { devicePaymentOf } from '../../../sale/payment/device-payment'
import { useBaskets } from '../../../stores/baskets'
import { useTimeZone } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { timeOfDay } from '../../../ui/dates'
import { orderPath, withForm } from '../../../ui/paths'
import { formatMoney, tenderText } from '../../../ui/text'
import { useTender } from '../tender/tender-store'

/** Shows this till's pending card payments, except for any that this window is handling. */
export function OpenPayments() {
  const paying = useBaskets(state => state.paying)
  const timeZone = useTimeZone()
  const sale = useTill(state => state.sale)
  const exchange = useExchange(state => state.exchange)
  const [, navigate] = useLocation()
  const inHand = sale.step === 'device' || sale.step === 'settling' ? sale.payment : exchange
  const waiting = paying.filter(({ orderId }) => orderId !== inHand?.orderId)
  const [first] = waiting
  if (!first) return null
  const { number, cardMinor, currency, begunAt } = devicePaymentOf(first)
  const answer = () => {
    // A card payment for an order that has already been sold is settled on that order's page.
    if (first.status !== 'paying') navigate(orderPath(first.orderId), withForm('settle'))
    else if (useTender.getState().parts.length > 0)
      notify({ tone: 'warn', what: tenderText.split.isOpen, next: '' })
    else devicePayments.takeUp(first)
  }
  return (
    <section
      aria-label={tenderText.card.openTitle(waiting.length)}
      className="flex shrink-0 items-center gap-2.5 border-warn-line border-b bg-warn-soft px-4 py-2"
    >
      <CreditCard size={16} aria-hidden className="shrink-0 text-warn" />
      <p className="min-w-0 grow leading-4">
        <span className="block truncate font-semibold text-meta text-warn">
          {tenderText.card.openTitle(waiting.length)}
        </span>
        <span className="block truncate text-ink-soft text-meta">
          {number} · {formatMoney(cardMinor, currency)} · {timeOfDay(begunAt, timeZone)}
        </span>
      </p>
      <Button size="touch" disabled={sale.step !== 'open'} onClick={answer}>
        {tenderText.card.answer}
      </Button>
    </section>
  )
}
