import { ArrowLeftRight, Clock, X } from 'lucide-react'
import { Link } from 'wouter'
import { amountOf } from '#shared/drawers/figures'
import type { Exchanged } from '../../../till/exchange/exchange-store'
import { useExchange } from '../../../till/page-till'
import { IconButton } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { orderPath } from '../../../ui/paths'
import { exchangeText, formatMoney } from '../../../ui/text'
import { BriefStrip } from '../basket/brief-strip'
import { LostCard, Questions } from '../basket/lost-card'
import { useIsFresh } from '../basket/use-is-fresh'

/** Shows the change or refund from the last exchange, until the next sale. */
export function ExchangedStrip({ done, hasNext }: { done: Exchanged; hasNext: boolean }) {
  const { orderId, number, tickets, differenceMinor, changeMinor, back, reservedMinor, currency, checked } =
    done
  const isReserved = reservedMinor !== undefined
  const cashMinor = isReserved ? 0 : changeMinor + amountOf(back.filter(({ method }) => method === 'cash'))
  const parts = back.map(({ method, amountMinor }) =>
    method === 'cash' && !isReserved
      ? exchangeText.handOut
      : exchangeText.goesBackOn(formatMoney(amountMinor, currency), method),
  )
  const settled = isReserved
    ? [exchangeText.reservation.costs(formatMoney(reservedMinor, currency))]
    : back.length > 0
      ? []
      : [
          differenceMinor === 0
            ? exchangeText.even
            : changeMinor > 0
              ? exchangeText.changeDue
              : exchangeText.paidExact,
        ]
  const what = [...settled, ...parts].join(' · ')
  const title = isReserved ? exchangeText.reservation.done : exchangeText.done(tickets)
  // Cash is large, like a sale's change: the cashier says it aloud and counts it out.
  const isLarge = useIsFresh(done)
  const sum = cashMinor > 0 ? formatMoney(cashMinor, currency) : ''
  if (hasNext) return <BriefStrip label={title} {...{ title, orderId, number, sum }} />
  return (
    <section
      role="status"
      aria-label={title}
      className="flex min-h-12 shrink-0 flex-wrap items-center gap-2.5 border-ok-line border-b bg-ok-soft py-1.5 pr-1 pl-4"
    >
      <ArrowLeftRight size={16} aria-hidden className="shrink-0 text-ok" />
      <div className="min-w-0 grow basis-0">
        <p className="truncate font-semibold text-meta text-ok">
          {checked && !isReserved ? exchangeText.doneChecked(tickets) : title}
        </p>
        <p className="text-ink-soft text-meta">
          <Link href={orderPath(orderId)} className="select-text underline underline-offset-2 hover:text-ink">
            {number}
          </Link>
          {` · ${what}`}
        </p>
      </div>
      {sum && (
        <p
          className={classes(
            'shrink-0 text-ok tabular-nums',
            isLarge ? 'order-last basis-full text-change' : 'text-title',
          )}
        >
          {sum}
        </p>
      )}
      <IconButton
        label={exchangeText.dismiss}
        size="touch"
        onClick={() => useExchange.setState({ done: undefined })}
      >
        <X size={16} aria-hidden />
      </IconButton>
    </section>
  )
}

/** An exchange whose answer was lost: what is known, what is being done, and the one thing to do meanwhile. */
export function ExchangeChecking(call: { id: string; sentAt: number }) {
  return (
    <div className="shrink-0 p-3">
      <LostCard
        tone="warn"
        icon={<Clock size={16} aria-hidden />}
        title={exchangeText.checking}
        why={exchangeText.checkingWhy}
      >
        <Questions {...call} />
        <p className="bg-sunken px-3 py-2">
          <strong className="font-semibold">{exchangeText.wait}</strong> {exchangeText.waitWhy}
        </p>
      </LostCard>
    </div>
  )
}
