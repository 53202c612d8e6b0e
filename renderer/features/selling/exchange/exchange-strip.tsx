import { ArrowLeftRight } from 'lucide-react'
import { type ExchangeInProgress, mayLeave } from '../../../sale/exchange/exchange-store'
import { useBill, useExchange } from '../../../sale/page-till'
import { Button } from '../../../ui/button'
import { useHelpTopic } from '../../../ui/help-topic'
import { exchangeText } from '../../../ui/text'
import { leaveExchange } from '.'

/** The banner shown during an exchange, with the tickets, the progress and a button for leaving the exchange. */
export function ExchangeStrip() {
  useHelpTopic(
    useExchange(({ exchange }) =>
      exchange?.isReserved
        ? 'counter/after-the-sale#collect-or-change-a-reservation'
        : exchange && 'counter/after-the-sale#exchange-tickets',
    ),
  )
  const exchange = useExchange(state => state.exchange)
  return exchange ? <Strip exchange={exchange} /> : null
}

function Strip({ exchange }: { exchange: ExchangeInProgress }) {
  const { places, number, stands, isReserved } = exchange
  const isWaiting = stands.is === 'waiting'
  const { ticketCount } = useBill()
  const title = isReserved
    ? exchangeText.reservation.of(number)
    : exchangeText[isWaiting ? 'waits' : 'of'](places.length, number)
  const choose = places.length > 0 ? exchangeText.choose(places.length) : exchangeText.reservation.chooseMore
  const words = { title, next: isWaiting ? exchangeText.waitsFor : choose }
  return (
    <section
      aria-label={exchangeText.title}
      className="flex h-11 items-center gap-2.5 border-accent-line border-b bg-accent-soft pr-3 pl-4"
    >
      <ArrowLeftRight size={18} aria-hidden className="shrink-0 text-accent" />
      <p role="status" className="min-w-0 grow truncate">
        <strong className="text-accent text-label">{words.title}</strong>
        <span className="text-ink-soft"> · {words.next}</span>
      </p>
      {!isWaiting && places.length > 0 && (
        <p className="shrink-0 text-ink-soft tabular-nums">
          {exchangeText.chosen(ticketCount, places.length)}
        </p>
      )}
      <Button
        size="medium"
        title={exchangeText.leaveHint}
        keys={isWaiting ? undefined : exchangeText.keys.escape}
        disabled={!mayLeave(exchange)}
        onClick={leaveExchange}
      >
        {exchangeText.leave}
      </Button>
    </section>
  )
}
