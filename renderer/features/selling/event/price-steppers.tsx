import { Minus, Plus } from 'lucide-react'
import { useId } from 'react'
import { useCurrentBasket, useTill } from '../../../sale/page-till'
import type { TicketOffer } from '../../../sale/rules/offers'
import { sameKind } from '../../../sale/rules/picks'
import type { InventoryFacts } from '../../../stores/inventory'
import { useSelling } from '../../../stores/use-selling'
import { counterText, formatMoney, named } from '../../../ui/text'
import { add, takeAway } from '../acts'
import { behindKeys } from '../keys/in-turn'
import { priceInWords } from '../prices/price-words'

const buttonLook =
  'grid size-11 place-items-center text-ink-soft enabled:hover:bg-hover disabled:cursor-not-allowed disabled:text-ink-off -outline-offset-2'

/** Shows the ticket count for each price, with touch-sized plus and minus buttons. Clicking the price adds a ticket. */
export function PriceSteppers({
  inventory,
  offer,
  left,
}: {
  inventory: InventoryFacts
  offer: TicketOffer
  left: number
}) {
  const { eventId, currency } = inventory.event
  const { type } = offer
  const id = useId()
  const picks = useTill(state => state.picks)
  const isOpen = useTill(state => state.sale.step === 'open')
  const canSell = useSelling().is === 'possible' && isOpen
  const held = useCurrentBasket()?.lines ?? []
  const picked = picks.reduce(
    (sum, pick) => (pick.eventId === eventId && pick.ticketType === type.type ? sum + pick.count : sum),
    0,
  )
  return (
    <div className="grid grid-cols-4 narrow:grid-cols-3 min-[1840px]:grid-cols-8 gap-x-3 gap-y-2 pr-4 pb-3 pl-5">
      {type.prices.map(price => {
        const { priceType, name, priceMinor, party = 1 } = price
        const kind = { eventId, ticketType: type.type, priceType }
        const count =
          picks.reduce((sum, pick) => (sameKind(pick, kind) ? sum + pick.count : sum), 0) +
          held.filter(line => sameKind(line, kind)).length
        return (
          <fieldset key={priceType} aria-label={named(name)} className="min-w-0">
            <label htmlFor={id + priceType} className="flex select-none justify-between gap-2 pb-1 text-meta">
              <span className="truncate font-[550]">{priceInWords(price)}</span>
              <span className="text-ink-soft">
                {priceMinor === 0 ? counterText.free : formatMoney(priceMinor, currency)}
              </span>
            </label>
            <div className="flex items-center justify-between overflow-hidden rounded-control border border-line-strong bg-surface">
              <button
                type="button"
                aria-label={counterText.oneLess(name)}
                disabled={count === 0 || !isOpen}
                onClick={() => behindKeys(() => takeAway(type, priceType))}
                className={buttonLook}
              >
                <Minus size={16} aria-hidden />
              </button>
              <output className="text-title tabular-nums">{count}</output>
              <button
                type="button"
                id={id + priceType}
                aria-label={counterText.oneMore(name)}
                disabled={picked + party > left || !canSell}
                onClick={() => behindKeys(() => add({ ...kind, count: 1, accessible: 0 }))}
                className={buttonLook}
              >
                <Plus size={16} aria-hidden />
              </button>
            </div>
          </fieldset>
        )
      })}
    </div>
  )
}
