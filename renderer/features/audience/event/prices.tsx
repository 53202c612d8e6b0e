import { Minus, Plus } from 'lucide-react'
import type { Price } from '#shared/events/event'
import { classes } from '../../../ui/classes'
import { linesAt, withMore, without } from '../basket/requests'
import { cardLook, Key } from '../parts/controls'
import { choose } from '../state/basket'
import { useWelcome } from '../state/visit'
import { money, named, placesLeft, text } from '../words'
import type { Stock } from './seating'
import { Swatch } from './swatch'
import type { KioskSale } from './use-inventory'

interface PricesProps {
  sale: KioskSale
  /** The customer has selected specific seats, which must not be moved. */
  isPicked: boolean
}

/** Every ticket type with its full prices, and the quantity selected for each. */
export function Prices({ sale, isPicked }: PricesProps) {
  const { currency, feeMinor = 0 } = sale.event
  const addsTax = useWelcome().charges.addedTaxes?.some(({ rate }) => rate > 0)
  const notes = [feeMinor > 0 && text.event.withFee(money(feeMinor, currency)), addsTax && text.event.plusTax]
  // Tickets that are already in the basket stay in view.
  const ended = sale.stocks.filter(
    ({ whyNot, type }) => whyNot === 'ended' && !sale.lines.some(line => line.ticketType === type.type),
  )
  const cards = (stocks: Stock[]) => (
    <div className="grid grid-cols-[repeat(auto-fill,minmax(min(100%,--spacing(74)),1fr))] items-start gap-3">
      {stocks.map(stock => (
        <section key={stock.type.type} className={classes(cardLook, 'grid gap-1.5 p-4')}>
          <StockTitle stock={stock} />
          {stock.type.prices.map(price => (
            <PriceRow key={price.priceType} sale={sale} isPicked={isPicked} stock={stock} price={price} />
          ))}
        </section>
      ))}
    </div>
  )
  return (
    <section className="grid gap-2">
      <h2 className="text-title">{text.event.prices}</h2>
      <p className="text-ink-soft empty:hidden">{notes.filter(Boolean).join(' ')}</p>
      {cards(sale.stocks.filter(stock => !ended.includes(stock)))}
      {ended.length > 0 && (
        <details>
          <summary className="cursor-pointer py-3 text-ink-soft text-tender">
            {text.event.ended(ended.length)}
          </summary>
          {cards(ended)}
        </details>
      )}
    </section>
  )
}

function StockTitle({ stock }: { stock: Stock }) {
  const { type, colour, whyNot } = stock
  return (
    <div>
      <div className="flex items-center gap-2">
        {colour !== undefined && <Swatch look={colour} />}
        <h3 className="grow text-tender">
          <bdi>{named(type.name)}</bdi>
        </h3>
        <p className="shrink-0 text-ink-soft">{whyNot ? text.whyNot[whyNot] : placesLeft(stock)}</p>
      </div>
      <bdi className="text-ink-soft">{named(type.note ?? '')}</bdi>
    </div>
  )
}

function PriceRow({ sale, isPicked, stock, price }: PricesProps & { stock: Stock; price: Price }) {
  const { type, whyNot } = stock
  // A customer who has picked a wheelchair space can add its companion seat.
  const left = stock.left + (isPicked ? stock.access : 0)
  const count = linesAt(sale.lines, type, price).length
  const name = `${named(type.name)}, ${named(price.name)}`
  return (
    <div className="flex items-center gap-1">
      <p className="min-w-0 grow">
        <bdi>{named(price.name)}</bdi>{' '}
        <strong className="figures inline-block font-semibold">
          {money(price.priceMinor, sale.event.currency)}
        </strong>
        <span className="block text-ink-soft">
          {price.party
            ? text.event.party(price.party)
            : price.fromCount && text.event.fromCount(price.fromCount)}
        </span>
      </p>
      <Key
        icon={Minus}
        aria-label={text.event.fewer(name)}
        isOff={count === 0}
        onClick={() => choose(lines => without(lines, linesAt(lines, type, price).at(-1)))}
      />
      <span className="figures w-7 shrink-0 text-center text-title">{count}</span>
      <Key
        icon={Plus}
        aria-label={text.event.more(name)}
        isOff={whyNot !== undefined || left === 0}
        onClick={() => choose(lines => withMore(lines, type, price, isPicked))}
      />
    </div>
  )
}
