import { ChevronDown, ChevronUp, Clock, CreditCard, X } from 'lucide-react'
import { type ReactNode, useLayoutEffect, useState } from 'react'
import type { CustomerBasket, CustomerTicket } from '#shared/audience/contract'
import { reservedUntilMs } from '#shared/audience/reserved-until'
import type { TicketType } from '#shared/events/event'
import { isForOne } from '#shared/events/price-terms'
import { classes } from '../../../ui/classes'
import { catalogue } from '../../../ui/text/language'
import { useNow } from '../../../ui/use-now'
import { Key, Picker } from '../parts/controls'
import { ByEvent, firstsOf, placeOf } from '../parts/tickets'
import { choose } from '../state/basket'
import { buy, reserve } from '../state/service'
import { go, useVisit, useWelcome } from '../state/visit'
import { reservationLimit } from '../troubles'
import { momentOf, money, named, text } from '../words'
import { repriced, without } from './requests'

interface WithBasketProps {
  /** Rendered above the basket. Keeps the panel open even when the basket is empty. */
  top?: ReactNode
  /** The ticket types of the event on screen. Tickets for this event can be switched to another price in the basket. */
  types?: readonly TicketType[]
  /** A warning to show the customer before they pay. */
  warning?: string | false
  /** Whether the screen needs the full height of a phone. If so, the ticket list collapses. */
  needsRoom?: boolean
  children: ReactNode
}

/** A screen with the basket beside it, or below it in portrait orientation. */
export function WithBasket({ top, types = [], warning, needsRoom = true, children }: WithBasketProps) {
  const basket = useVisit(state => state.basket)
  const [isFolded, setFolded] = useState(needsRoom)
  useLayoutEffect(() => setFolded(needsRoom), [needsRoom])
  return (
    <div className="flex min-h-0 grow flex-col md:landscape:flex-row">
      {children}
      {(top || basket) && (
        <section
          aria-label={text.basket.title}
          className="flex max-h-[52%] shrink-0 flex-col gap-2 overflow-y-auto border-line border-t bg-surface p-3 shadow-floating sm:gap-3 sm:p-4 md:landscape:max-h-none md:landscape:w-84 md:landscape:border-t-0 md:landscape:border-l"
        >
          <div className={basket ? 'empty:hidden max-sm:hidden' : ''}>{top}</div>
          {basket && (
            <>
              <div
                className={classes(
                  '-m-1.5 grid min-h-20 grow content-start gap-3 overflow-y-auto p-1.5',
                  isFolded && 'max-sm:hidden',
                )}
              >
                <ByEvent lines={basket.lines}>
                  {line => <Ticket line={line} types={types} currency={basket.currency} />}
                </ByEvent>
              </div>
              {isFolded && (
                <div className="shrink-0 text-meta sm:hidden">
                  {firstsOf(basket.lines).map(({ eventId, eventName, eventStart }) => (
                    <p key={eventId} className="flex gap-2 font-semibold">
                      <bdi className="truncate">{named(eventName)}</bdi>{' '}
                      <span className="shrink-0">{momentOf(eventStart)}</span>
                    </p>
                  ))}
                  <p className="line-clamp-2">{inShort(basket.lines)}</p>
                </div>
              )}
              <p role="status" className="font-semibold text-warn empty:sr-only">
                {warning}
              </p>
              <Checkout basket={basket}>
                <Key
                  kind="quiet"
                  icon={isFolded ? ChevronUp : ChevronDown}
                  aria-label={text.basket.title}
                  aria-expanded={!isFolded}
                  className="sm:hidden"
                  onClick={() => setFolded(!isFolded)}
                />
              </Checkout>
            </>
          )}
        </section>
      )}
    </div>
  )
}

/** The ticket types and places, without duplicates. */
const inShort = (lines: readonly CustomerTicket[]) =>
  [...new Set([...lines.map(line => named(line.ticketName)), ...lines.map(placeOf)])].join('; ')

function Ticket(props: { line: CustomerTicket; types: readonly TicketType[]; currency: string }) {
  const { line, types, currency } = props
  const type = types.find(type => type.eventId === line.eventId && type.type === line.ticketType)
  const prices = line.party || line.fromCount ? [] : (type?.prices.filter(isForOne) ?? [])
  const kind = line.seatKind && catalogue.counterText.seatKind[line.seatKind]
  const priced = (name: string, minor: number) => `${money(minor, currency)} ${named(name)}`
  return (
    <div className="grid grid-cols-[1fr_1.45fr_auto] items-center gap-x-1">
      <bdi className="text-left text-meta">{placeOf(line)}</bdi>
      {prices.length > 1 ? (
        <Picker
          label={text.basket.priceOf(placeOf(line))}
          value={line.priceType}
          options={prices.map(({ priceType, name, priceMinor }) => [priceType, priced(name, priceMinor)])}
          onValue={priceType => choose(lines => repriced(lines, line, priceType))}
          className="text-meta"
        />
      ) : (
        <span className="text-right">{priced(line.priceName, line.priceMinor)}</span>
      )}
      <Key
        kind="quiet"
        icon={X}
        aria-label={text.basket.remove(placeOf(line))}
        onClick={() => choose(lines => without(lines, line))}
      />
      {kind && (
        <p className="col-span-3 font-medium text-meta text-warn">
          {[kind, named(line.viewNote ?? '')].filter(Boolean).join(': ')}
        </p>
      )}
    </div>
  )
}

function Checkout({ basket, children }: { basket: CustomerBasket; children: ReactNode }) {
  const { lines, totalMinor, feeMinor, addedTaxes, currency } = basket
  const welcome = useWelcome()
  const { pays, rules } = welcome
  const nowMs = useNow(60_000)
  const untilMs = reservedUntilMs(welcome, lines, nowMs)
  const kept =
    untilMs > nowMs + rules.reserveForMs
      ? text.basket.keptUntil(momentOf(untilMs))
      : text.basket.keptFor(catalogue.format.duration(rules.reserveForMs))
  const reserves = rules.reservedAtMost > 0
  const { customer, reserved = 0 } = useVisit()
  const isOverLimit = reserved + lines.length > rules.reservedAtMost
  return (
    <div className="grid gap-2 border-line sm:border-t sm:pt-2">
      {addedTaxes.map(({ name, amountMinor }) => (
        <p key={`${name} ${amountMinor}`} className="flex justify-between gap-2 text-ink-soft text-meta">
          <bdi>{named(name)}</bdi> <span className="figures">{money(amountMinor, currency)}</span>
        </p>
      ))}
      <p className="flex items-center gap-2">
        {children}
        <span className="grow">
          <strong className="text-tender">{text.tickets(lines.length)}</strong>{' '}
          {feeMinor > 0 && (
            <span className="block text-ink-soft text-meta">
              {text.basket.withFees(money(feeMinor, currency))}
            </span>
          )}
        </span>
        <strong className="figures shrink-0 text-figure">{money(totalMinor, currency)}</strong>
      </p>
      {reserves && isOverLimit && (
        <p className="font-medium text-meta text-warn">
          {reservationLimit(rules.reservedAtMost, reserved).what}
        </p>
      )}
      <div className="flex gap-2 whitespace-nowrap">
        {reserves && (
          <Key
            {...(pays
              ? { className: 'shrink-0' }
              : { kind: 'primary', icon: Clock, isLarge: true, className: 'grow' })}
            onClick={() => (customer ? reserve() : go({ is: 'reserve' }))}
          >
            {text.basket.reserve}
          </Key>
        )}
        {pays && (
          <Key kind="primary" isLarge icon={CreditCard} className="grow" onClick={buy}>
            {totalMinor > 0 ? text.basket.pay : text.basket.take}
          </Key>
        )}
      </div>
      {!pays && <p className="text-ink-soft text-meta">{reserves ? kept : text.basket.counterOnly}</p>}
    </div>
  )
}

/** Announces each basket change to screen readers. */
export function BasketStatus() {
  const basket = useVisit(state => state.basket)
  return (
    <p role="status" className="sr-only">
      {basket &&
        text.basket.holds(
          basket.lines.length,
          money(basket.totalMinor, basket.currency),
          basket.lines.map(placeOf).join('; '),
        )}
    </p>
  )
}
