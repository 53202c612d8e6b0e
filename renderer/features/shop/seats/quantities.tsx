import { Accessibility, Minus, Plus } from 'lucide-react'
import type { Price } from '#shared/events/event'
import type { Stock } from '../../audience/event/seating'
import { Swatch } from '../../audience/event/swatch'
import { Button, cardLook } from '../parts/controls'
import { money, named, words } from '../words'
import { companionsOf, ticketsAt, withMore, without } from './draft'
import type { Choice } from './use-choice'

/** Below this, customers are told how many tickets are left. */
const fewLeft = 20

/** The quick way to choose: how many tickets at each price. */
export function Quantities(props: { choice: Choice; feeMinor: number; onSpace(seat: number): void }) {
  const { choice, feeMinor, onSpace } = props
  const { sale, space, currency } = choice
  const { guestText, shopSeatsText: say } = words
  const companion = space === undefined ? undefined : companionsOf(sale.plan, space)[0]
  const companionPrice =
    choice.companionPrices[sale.soldAs[sale.plan.zone[companion ?? -1] ?? -1]?.type.type ?? '']
  const notes = [
    sale.plan.count > 0 && guestText.event.bestSeats,
    feeMinor > 0 && guestText.event.withFee(money(feeMinor, currency)),
  ]
  return (
    <div className="mx-auto grid w-full max-w-160 gap-3">
      <div>
        <h2 className="text-title">{guestText.event.howMany}</h2>
        <p className="text-ink-soft">{notes.filter(Boolean).join(' ')}</p>
      </div>
      {space !== undefined && (
        <div className="grid gap-1 text-center">
          <Button icon={Accessibility} onClick={() => onSpace(space)}>
            {say.findWheelchair}
          </Button>
          {companionPrice && (
            <p className="text-ink-soft">{say.companionFor(money(companionPrice.priceMinor, currency))}</p>
          )}
        </div>
      )}
      {sale.stocks.map(stock => (
        <section key={stock.type.type} className={`${cardLook} grid gap-2 p-4`}>
          <div className="flex flex-wrap items-center gap-x-2">
            {stock.colour !== undefined && <Swatch look={stock.colour} />}
            <h3 className="w-0 grow text-tender">
              <bdi>{named(stock.type.name)}</bdi>
            </h3>
            {stock.left < fewLeft && (
              <p className="font-medium text-warn">
                {stock.left > 0 ? say.left(stock.left) : guestText.soldOut}
              </p>
            )}
            <bdi className="w-full text-ink-soft empty:hidden">{named(stock.type.note ?? '')}</bdi>
          </div>
          {stock.left > 0 &&
            stock.type.prices.map(price => (
              <Quantity key={price.priceType} choice={choice} stock={stock} price={price} />
            ))}
        </section>
      ))}
    </div>
  )
}

function Quantity({ choice, stock: { type, left }, price }: { choice: Choice; stock: Stock; price: Price }) {
  const { draft, change, sale, currency } = choice
  const say = words.guestText.event
  const tickets = ticketsAt(draft, type, price)
  const last = tickets.at(-1)
  const more = withMore(draft, type, price)
  const name = `${named(type.name)}, ${named(price.name)}`
  return (
    <div className="flex items-center gap-1">
      <p className="min-w-0 grow">
        <bdi className="block">{named(price.name)}</bdi>
        <strong className="figures font-semibold">{money(price.priceMinor, currency)}</strong>{' '}
        <span className="text-ink-soft">
          {price.party ? say.party(price.party) : price.fromCount && say.fromCount(price.fromCount)}
        </span>
      </p>
      <Button
        icon={Minus}
        aria-label={say.fewer(name)}
        isOff={!last}
        onClick={() => last && change(without(sale.plan, draft, last))}
      />
      <span className="figures w-8 shrink-0 text-center text-title">{tickets.length}</span>
      <Button
        icon={Plus}
        aria-label={say.more(name)}
        isOff={more.filter(one => one.type.type === type.type).length > left}
        onClick={() => change(more)}
      />
    </div>
  )
}
