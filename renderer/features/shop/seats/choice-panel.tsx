import { ChevronDown, ChevronUp, X } from 'lucide-react'
import { useState } from 'react'
import { classes } from '../../../ui/classes'
import { noteOn, type SeatingWords } from '../../audience/event/seating'
import { areSideBySide } from '../../audience/event/side-by-side'
import { Picker } from '../../audience/parts/controls'
import { Timer } from '../basket/timer'
import { Button, Notice } from '../parts/controls'
import { useVenue } from '../state/venue'
import { named, words } from '../words'
import { type DraftTicket, kindAt, needsSeat, totalOf, without } from './draft'
import type { Choice } from './use-choice'

interface PanelProps {
  choice: Choice
  seating: SeatingWords
}

/** The chosen tickets: a column beside the plan, or on a phone one line that unfolds. */
export function ChoicePanel({ choice, seating, onHold }: PanelProps & { onHold(): void }) {
  const { draft, chosen, problem, hint, isBusy } = choice
  const { guestText, shopSeatsText: say } = words
  const { placesAtMost } = useVenue()
  const [isOpen, setOpen] = useState(false)
  const isSplit = choice.isHeld && !areSideBySide(choice.sale.plan, chosen)
  return (
    <section
      aria-label={guestText.basket.title}
      className="flex max-h-[65%] shrink-0 flex-col border-line border-t bg-surface md:max-h-none md:w-88 md:border-t-0 md:border-l"
    >
      <h2 className="px-4 pt-4 text-title max-md:sr-only">{guestText.basket.title}</h2>
      <ul
        className={classes(
          'min-h-0 grow divide-y divide-line overflow-y-auto px-4',
          !isOpen && 'max-md:hidden',
        )}
      >
        {draft.map((ticket, n) => (
          <Ticket key={ticket.seat ?? `ticket ${n}`} choice={choice} seating={seating} ticket={ticket} />
        ))}
      </ul>
      <div role="alert" className="px-3 not-empty:pt-3">
        {problem ? <Notice tone="warn" {...problem} /> : hint && <Notice {...hint} />}
        {isSplit && !hint && <p className="px-1 font-medium text-warn">{guestText.event.split}</p>}
      </div>
      <div className="flex items-center gap-x-1 gap-y-3 px-4 py-2.5 md:flex-wrap md:py-4">
        {draft.length > 0 && (
          <Button
            kind="quiet"
            icon={isOpen ? ChevronDown : ChevronUp}
            aria-label={say.showTickets}
            aria-expanded={isOpen}
            className="-ml-3 md:hidden"
            onClick={() => setOpen(!isOpen)}
          />
        )}
        <div className="grow">
          <p role="status" className="figures text-tender">
            {draft.length > 0
              ? `${guestText.tickets(draft.length)} · ${seating.money(totalOf(draft))}`
              : say.nothingChosen}
          </p>
          {choice.isHeld && <Timer />}
          {draft.length === 0 && <p className="text-ink-soft text-meta">{say.limit(placesAtMost)}</p>}
        </div>
        {choice.isUnderWay && (
          <Button kind="primary" aria-busy={isBusy} className="shrink-0 md:w-full" onClick={onHold}>
            {draft.some(needsSeat) ? say.findSeats : draft.length > 0 ? guestText.seats.onward : say.release}
          </Button>
        )}
      </div>
    </section>
  )
}

function Ticket({ choice, seating, ticket }: PanelProps & { ticket: DraftTicket }) {
  const { draft, change, sale } = choice
  const { type, price, seat } = ticket
  const say = words.guestText.basket
  const name = seat === undefined ? named(type.name) : choice.nameOf(seat)
  const companion =
    seat !== undefined && kindAt(sale.plan, seat) === 'companion' && choice.companionPrices[type.type]
  const forOne = [...new Set([...type.prices, companion || price])].filter(
    one => !one.party && !one.fromCount,
  )
  const prices = forOne.includes(price) ? forOne : []
  const label = (one = price) => `${named(one.name)} · ${seating.money(one.priceMinor)}`
  return (
    <li className="grid grid-cols-[1fr_auto] items-center gap-1 py-2.5">
      <p className="col-span-2">
        <bdi className="font-semibold">{name}</bdi>
        <bdi className="block text-ink-soft">{seat !== undefined && noteOn(sale, seat, seating)}</bdi>
      </p>
      {prices.length > 1 ? (
        <Picker
          label={say.priceOf(name)}
          value={price.priceType}
          options={prices.map(one => [one.priceType, label(one)])}
          onValue={priceType =>
            change(
              draft.with(draft.indexOf(ticket), {
                ...ticket,
                price: prices.find(one => one.priceType === priceType) ?? price,
              }),
            )
          }
        />
      ) : (
        <p>
          {label()} {price.party && words.guestText.event.party(price.party)}
        </p>
      )}
      <Button
        kind="quiet"
        icon={X}
        aria-label={say.remove(name)}
        onClick={() => change(without(sale.plan, draft, ticket))}
      />
    </li>
  )
}
