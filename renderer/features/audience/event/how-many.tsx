import type { TicketType } from '#shared/events/event'
import { isForOne } from '#shared/events/price-terms'
import { priceFor } from '../../../sale/rules/offers'
import { withBest } from '../basket/requests'
import { Key } from '../parts/controls'
import { choose } from '../state/basket'
import { useVisit, useWelcome } from '../state/visit'
import { reservationLimit } from '../troubles'
import { money, named, text } from '../words'
import type { KioskSale } from './use-inventory'

const counts = [1, 2, 3, 4, 5]

/** Selects the best available places with one touch. Uses the first ticket type that has enough places, at its standard price. */
export function HowMany({ sale, onBest }: { sale: KioskSale; onBest(isSeated: boolean): void }) {
  const { pays, rules } = useWelcome()
  const { placesAtMost, reservedAtMost } = rules
  const reserved = useVisit(state => state.reserved)
  const limit =
    pays || reservedAtMost === 0 || reservedAtMost - (reserved ?? 0) > placesAtMost
      ? text.refused.tooMany.basket(placesAtMost)
      : reservationLimit(reservedAtMost, reserved)
  const { event, stocks, lines } = sale
  const stockFor = (count: number) =>
    stocks.find(({ type, whyNot, left }) => {
      const own = lines.filter(line => line.ticketType === type.type).length
      const most = Math.min(left + own, type.limits.perOrder ?? count, placesAtMost)
      return !whyNot && type.prices.some(isForOne) && count <= most
    })
  const first = stockFor(1)?.type
  if (!first) {
    const whyNot = stocks.every(stock => stock.whyNot) && (stocks[0]?.whyNot ?? 'closed')
    const isSoldOut = stocks.every(stock => stock.whyNot || stock.left + stock.access === 0)
    return (
      <h2 className="text-title">
        {whyNot ? text.whyNot[whyNot] : isSoldOut ? text.soldOut : text.event.prices}
      </h2>
    )
  }
  const take = (count: number) => {
    const type = stockFor(count)?.type ?? first
    choose(now => withBest(now, type, priceFor(type), count))
    onBest(type.sells.by === 'zones')
  }
  const each = (type: TicketType) => {
    const price = priceFor(type)
    return text.event.each(named(type.name), named(price.name), money(price.priceMinor, event.currency))
  }
  const insteads = counts.flatMap(count => {
    const [before, type] = [stockFor(count - 1)?.type, stockFor(count)?.type]
    return count > 1 && before && type && type !== before
      ? `${text.event.instead(named(before.name), count)} ${each(type)}`
      : []
  })
  return (
    <div className="grid gap-2">
      <h2 className="text-title">{text.event.howMany}</h2>
      <div className="grid grid-cols-5 gap-1.5">
        {counts.map(count => (
          <Key
            key={count}
            isLarge
            isOff={!stockFor(count)}
            aria-label={text.tickets(count)}
            aria-pressed={count === lines.length}
            onClick={() => take(count)}
          >
            {count}
          </Key>
        ))}
      </div>
      {lines.length === 0 && (
        <p className="text-ink-soft">
          {first.sells.by === 'zones' && `${text.event.bestSeats} `}
          {each(first)} {limit.what}
          {insteads.map(words => (
            <span key={words} className="block font-medium text-ink">
              {words}
            </span>
          ))}
        </p>
      )}
    </div>
  )
}
