import { Minus, Plus } from 'lucide-react'
import { useId } from 'react'
import type { TicketType } from '#shared/events/event'
import { useCurrentBasket, useTill } from '../../../sale/page-till'
import { fullness, placesAvailability } from '../../../sale/rules/availability'
import type { TicketOffer } from '../../../sale/rules/offers'
import { sameKind } from '../../../sale/rules/picks'
import type { InventoryFacts } from '../../../stores/inventory'
import { timeZoneNow, useTimeZone } from '../../../stores/terminal'
import { useSelling } from '../../../stores/use-selling'
import { classes } from '../../../ui/classes'
import { shortDay, timeOfDay } from '../../../ui/dates'
import { Meter } from '../../../ui/meter'
import { Money } from '../../../ui/money'
import { count, counterText, formatMoney, named } from '../../../ui/text'
import { add, takeAway } from '../acts'
import { useDesk } from '../desk'
import { behindKeys } from '../keys/in-turn'
import { priceInWords } from '../prices/price-words'
import { useAvailability } from './use-availability'

/** The number of prices shown on a collapsed card. The selected card shows all its prices, each with a stepper. */
const pricesShown = 3

const buttonLook =
  'grid size-11 place-items-center text-ink-soft enabled:hover:bg-hover disabled:cursor-not-allowed disabled:text-ink-off -outline-offset-2'

interface TicketTypeCardProps {
  inventory: InventoryFacts
  offer: TicketOffer
  isChosen: boolean
}

/** One ticket type, with its prices and availability. When selected, it shows a stepper for each price. */
export function TicketTypeCard({ inventory, offer, isChosen }: TicketTypeCardProps) {
  const { type, whyNot } = offer
  const places = useAvailability(type)
  const status = placesAvailability(places)
  if (whyNot) return <ClosedCard offer={offer} isChosen={isChosen} />
  return (
    <li
      className={classes(
        'relative overflow-hidden rounded-card border bg-surface shadow-raised',
        isChosen ? 'border-accent-fill outline outline-accent-fill -outline-offset-2' : 'border-line',
      )}
    >
      <Stripe type={type} />
      <button
        type="button"
        aria-pressed={isChosen}
        onClick={() => useDesk.setState({ ticketType: type.type })}
        className={classes(
          'flex min-h-18 w-full items-center gap-x-4 py-2 pr-4 pl-5 text-left -outline-offset-2',
          !isChosen && 'hover:bg-hover',
        )}
      >
        <span className="min-w-0 grow">
          <span className="block truncate text-tender">{named(type.name)}</span>
          <span className="block truncate text-ink-faint text-meta">{notes(type)}</span>
        </span>
        {!isChosen && <Prices type={type} currency={inventory.event.currency} />}
        <span className="w-26 shrink-0 text-right">
          {status === 'sold-out' ? (
            <span className="block text-ink-soft text-panel">{counterText.standing['sold-out']}</span>
          ) : (
            <span className={classes('block text-figure', status === 'low' && 'text-warn')}>
              {count(places.left)}
            </span>
          )}
          <span className="block text-ink-faint text-meta">
            {status === 'sold-out'
              ? counterText.placesInAll(places.capacity)
              : counterText.ofLeft(places.capacity)}
          </span>
          <Meter
            share={fullness(places)}
            tone={status === 'low' ? 'warn' : isChosen ? 'accent' : 'calm'}
            className="mt-1"
          />
        </span>
      </button>
      {isChosen && <PriceSteppers inventory={inventory} offer={offer} left={places.left} />}
    </li>
  )
}

function notes(type: TicketType): string {
  const { perOrder } = type.limits
  return [
    type.validOn?.map(day => shortDay(day, timeZoneNow())).join(', '),
    type.note && named(type.note),
    perOrder && counterText.perOrder(perOrder),
  ]
    .filter(Boolean)
    .join(' · ')
}

function Prices({ type, currency }: { type: TicketType; currency: string }) {
  const more = type.prices.length - pricesShown
  return (
    <span className="grid w-37.5 shrink-0 grid-cols-[minmax(0,1fr)_auto] gap-x-2 text-meta narrow:hidden">
      {type.prices.slice(0, pricesShown).map(({ priceType, priceMinor, ...price }) => (
        <span key={priceType} className="contents">
          <span className="truncate text-ink-soft">{priceInWords(price)}</span>
          <span className="text-right font-semibold tabular-nums">
            <Money minor={priceMinor} currency={currency} />
          </span>
        </span>
      ))}
      {more > 0 && <span className="text-ink-faint">{counterText.morePrices(more)}</span>}
    </span>
  )
}

/** A ticket type that is not on sale, with the reason. */
function ClosedCard({ offer: { type, whyNot }, isChosen }: { offer: TicketOffer; isChosen: boolean }) {
  const timeZone = useTimeZone()
  const at = (instant: string) => [shortDay(instant, timeZone), timeOfDay(instant, timeZone)] as const
  return (
    <li
      aria-current={isChosen || undefined}
      className={classes(
        'flex min-h-14 items-center justify-between gap-4 rounded-card border px-5 py-2',
        isChosen ? 'border-accent-fill outline outline-accent-fill -outline-offset-2' : 'border-line',
      )}
    >
      <span className="min-w-0">
        <span className="block truncate text-ink-soft text-panel">{named(type.name)}</span>
        <span className="block truncate text-ink-faint text-meta">
          {whyNot === 'ended' && type.salesUntil
            ? counterText.saleEnded(...at(type.salesUntil))
            : whyNot === 'not-yet' && type.salesFrom
              ? counterText.saleBegins(...at(type.salesFrom))
              : notes(type)}
        </span>
      </span>
      {whyNot && <span className="shrink-0 text-ink-soft text-panel">{counterText.whyNot[whyNot]}</span>}
    </li>
  )
}

const stripes: Record<string, string> = { pink: 'bg-type-pink', blue: 'bg-type-blue', green: 'bg-type-green' }

/** A stripe in the colour that the ticket type is named after. The name is always shown beside it. */
function Stripe({ type }: { type: TicketType }) {
  return (
    <span
      aria-hidden
      className={classes('absolute inset-y-0 left-0 w-1.5', stripes[type.type] ?? 'bg-line-strong')}
    />
  )
}

/** Shows the ticket count for each price, with touch-sized plus and minus buttons. Clicking the price adds a ticket. */
function PriceSteppers({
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
