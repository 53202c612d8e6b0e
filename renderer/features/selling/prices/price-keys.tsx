import { Users } from 'lucide-react'
import { memo } from 'react'
import type { Price } from '#shared/events/event'
import { useBill, useCurrentBasket, useTill } from '../../../sale/page-till'
import { countByPriceType } from '../../../sale/rules/bill'
import { keysBeyond, priceKeyCount } from '../../../sale/rules/offers'
import type { InventoryFacts } from '../../../stores/inventory'
import { useSelling } from '../../../stores/use-selling'
import { classes } from '../../../ui/classes'
import { Kbd } from '../../../ui/kbd'
import { counterText, formatMoney, named } from '../../../ui/text'
import { pressPrice } from '../acts'
import { type EventSelection, useChoice } from '../choice'
import { useDesk, usePendingSeats } from '../desk'
import { behindKeys } from '../keys/in-turn'
import { keyOf } from '../keys/keys'
import { MorePrices, toggleMorePrices } from './more-prices'
import { priceInWords, termsInWords } from './price-words'

/** The keys F1 to F8 with their prices. A key also shows a count if the basket has tickets at its price. */
export function PriceKeys({ inventory }: { inventory: InventoryFacts }) {
  const choice = useChoice(inventory)
  const counts = useCounts(choice)
  const isOpen = useTill(state => state.sale.step === 'open')
  const canSell = useSelling().is === 'possible'
  const typed = useTypedCount()
  const isMorePrices = useDesk(state => state.isMorePrices)
  const keys = choice.keys.slice(0, priceKeyCount)
  const more = keysBeyond(choice.keys)
  return (
    <div
      role="toolbar"
      aria-label={counterText.priceTypes}
      className="relative flex gap-1.5 narrow:gap-1 bg-surface px-3 narrow:px-2 py-2"
    >
      {isMorePrices && <MorePrices choice={choice} />}
      {keys.slice(0, keys.findLastIndex(key => key.isSold) + 1).map(({ priceType, name }, index) => (
        <PriceKey
          key={priceType}
          {...{ index, name, typed }}
          price={choice.chosen?.type.prices.find(price => price.priceType === priceType)}
          currency={inventory.event.currency}
          count={counts.get(priceType) ?? 0}
          isActive={isOpen && canSell}
          isOnSale={choice.chosen?.whyNot === undefined}
        />
      ))}
      {more.length > 0 && (
        <button
          type="button"
          aria-keyshortcuts={keyOf('morePrices')}
          aria-expanded={isMorePrices}
          disabled={!canSell || !isOpen}
          onClick={toggleMorePrices}
          className="flex min-h-12.5 min-w-14 shrink-0 flex-col items-start justify-between rounded-control border border-line-strong bg-surface px-1.5 py-1.5 text-left text-meta enabled:hover:bg-hover disabled:text-ink-off"
        >
          <span className="truncate font-semibold">{counterText.morePrices(more.length)}</span>
          <Kbd>{keyOf('morePrices')}</Kbd>
        </button>
      )}
    </div>
  )
}

interface PriceKeyProps {
  index: number
  name: string
  /** Undefined if the chosen ticket type lacks this price. */
  price: Price | undefined
  currency: string
  count: number
  typed: string | undefined
  /** Whether the basket can be changed now. */
  isActive: boolean
  isOnSale: boolean
}

/** Memoised, so that a key press renders only its own key. */
const PriceKey = memo(function PriceKey(props: PriceKeyProps) {
  const { index, name, price, currency, count, typed, isActive, isOnSale } = props
  const isMarked = isActive && count > 0
  return (
    <button
      type="button"
      aria-keyshortcuts={`F${index + 1}`}
      disabled={!price || !isActive || !isOnSale}
      onClick={({ shiftKey }) => behindKeys(() => pressPrice(index, shiftKey))}
      className={classes(
        'relative flex min-h-12.5 min-w-12 max-w-32 flex-auto flex-col justify-between rounded-control border bg-surface px-1.5 narrow:px-1 py-1.5 text-left',
        'enabled:hover:bg-hover disabled:cursor-not-allowed disabled:border-line disabled:bg-sunken disabled:text-ink-off disabled:outline-none',
        isMarked ? 'border-accent-fill outline outline-accent-fill -outline-offset-2' : 'border-line-strong',
        // Leave a gap after F4, as on a keyboard.
        index === 4 && 'ml-1.5',
      )}
    >
      <span
        title={priceInWords(price ?? { name })}
        className="flex items-center justify-between gap-1 text-meta"
      >
        <span className="truncate font-semibold">{named(name)}</span>
        {price && <Terms price={price} />}
      </span>
      <span className="flex flex-wrap items-end justify-between gap-x-1 text-meta">
        <KeyCap name={`F${index + 1}`} isMarked={isMarked} />
        <span className="tabular-nums">{priceText(price?.priceMinor, currency)}</span>
      </span>
      {price && typed && (
        <span className="-top-2 -right-1 absolute grid h-4.5 place-items-center rounded-full border border-accent-line bg-accent-soft px-1.5 font-[650] text-accent text-meta">
          {counterText.times(typed)}
        </span>
      )}
      {count > 0 && (
        <span className="-top-2 -right-1 absolute grid h-4.5 min-w-5.5 place-items-center rounded-full bg-accent-fill px-1 font-[650] text-meta text-on-accent">
          ×{count}
        </span>
      )}
    </button>
  )
})

/** The typed digits, to be shown as a count on the price keys. Once the basket has tickets, the digits are shown as cash. */
function useTypedCount(): string | undefined {
  const typed = useDesk(state => state.typed)
  const { itemCount } = useBill()
  const isOpen = useTill(({ sale }) => sale.step === 'open')
  return isOpen && itemCount === 0 && /^\d+$/.test(typed) ? typed : undefined
}

/** A price's conditions, shortened to fit on a key: the party size, or `10+`. */
function Terms({ price }: { price: Price }) {
  const words = termsInWords(price)
  if (!words) return null
  return (
    <span
      role="img"
      aria-label={words}
      className="flex shrink-0 items-center gap-px text-ink-soft tabular-nums"
    >
      {price.party && <Users size={11} aria-hidden />}
      {price.party ?? `${price.fromCount}+`}
    </span>
  )
}

function KeyCap({ name, isMarked }: { name: string; isMarked: boolean }) {
  if (!isMarked) return <Kbd>{name}</Kbd>
  return (
    <kbd className="inline-flex h-4.5 min-w-5 items-center justify-center rounded-key border border-accent-fill bg-accent-fill px-1 font-sans text-key text-on-accent">
      {name}
    </kbd>
  )
}

function priceText(priceMinor: number | undefined, currency: string): string {
  if (priceMinor === undefined) return counterText.noPrice
  return priceMinor === 0 ? counterText.free : formatMoney(priceMinor, currency, 'short')
}

/** The basket's ticket count per price, either for the chosen ticket type or for all of the event's seats. */
function useCounts({ inventory, chosen }: EventSelection<InventoryFacts>): ReadonlyMap<string, number> {
  const picks = useTill(state => state.picks)
  const isChecking = useTill(state => state.sale.step === 'checking')
  const basket = useCurrentBasket()
  const pending = usePendingSeats().flatMap(({ eventId, ticketType, priceTypes }) =>
    priceTypes.map(priceType => ({ eventId, ticketType, priceType, count: 1 })),
  )
  if (!chosen || isChecking) return new Map()
  const { type, sells } = chosen.type
  return countByPriceType(
    basket?.lines ?? [],
    [...picks, ...pending],
    ticket =>
      ticket.eventId === inventory.event.eventId && (sells.by === 'zones' || ticket.ticketType === type),
  )
}
