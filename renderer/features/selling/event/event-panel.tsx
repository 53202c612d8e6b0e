import { CalendarDays } from 'lucide-react'
import { type ReactNode, useEffect } from 'react'
import { useNotice } from '../../../sale/page-till'
import { type InventoryFacts, useInventory, useInventoryFacts, useSeatPlan } from '../../../stores/inventory'
import { Kbd } from '../../../ui/kbd'
import { loadedBeside } from '../../../ui/loaded-later'
import { counterText, named } from '../../../ui/text'
import { chooseUsual, useChoice } from '../choice'
import { useDesk } from '../desk'
import { KeyLine } from '../prices/key-line'
import { NoticeLine } from '../prices/notice-line'
import { PriceKeys } from '../prices/price-keys'
import { EventHead } from './event-head'
import { SeatedEvent } from './seated-event'

const TicketTypeCard = loadedBeside('TicketTypeCard', () => import('./ticket-type-card'))

/** The middle of the counter: the chosen event, its seats or ticket types, and the keys that sell them. */
export function EventPanel() {
  const status = useInventory(state => state.status)
  const inventory = useInventoryFacts()
  switch (status) {
    case 'none':
      return <Empty title={counterText.chooseEvent}>{counterText.chooseEventHint}</Empty>
    case 'not-found':
      return <Empty title={counterText.eventGone}>{counterText.eventGoneHint}</Empty>
    case 'loading':
      return <Loading />
    case 'shown':
      return inventory && <Shown key={inventory.event.eventId} inventory={inventory} />
  }
}

function Shown({ inventory }: { inventory: InventoryFacts }) {
  usePinnedChoice(inventory)
  const hasSeats = useSeatPlan().count > 0
  return (
    <>
      <section aria-label={named(inventory.event.name)} className="flex min-h-0 min-w-0 flex-col">
        <EventHead inventory={inventory} />
        {hasSeats ? <SeatedEvent inventory={inventory} /> : <TicketTypes inventory={inventory} />}
      </section>
      {/* In a narrow window, the keys extend below the event list so that they fit in one row. */}
      <div className="col-start-2 narrow:col-start-1 col-end-3 row-start-3 min-w-0">
        <KeyLine inventory={inventory} />
        <PriceKeys inventory={inventory} />
      </div>
    </>
  )
}

/**
 * Pins the price keys' ticket type when the event appears. If that type closes later, the keys must not switch to the
 * next type while the cashier is typing.
 */
function usePinnedChoice(inventory: InventoryFacts) {
  const { chosen } = useChoice(inventory)
  const type = chosen?.type.type
  useEffect(() => {
    if (type !== undefined && useDesk.getState().ticketType === undefined) chooseUsual()
  }, [type])
}

function Empty({ title, children }: { title: string; children: ReactNode }) {
  const notice = useNotice(state => state.notice)
  return (
    <section aria-label={title} className="flex min-w-0 flex-col">
      <div className="grid grow place-content-center justify-items-center gap-1 p-6 text-center">
        <CalendarDays size={32} strokeWidth={1.5} aria-hidden className="mb-2 text-ink-off" />
        <h1 className="text-title">{title}</h1>
        <p className="text-ink-soft">{children}</p>
      </div>
      {notice && <NoticeLine notice={notice} />}
    </section>
  )
}

/** A skeleton of the panel, shown after 200 ms of waiting. */
function Loading() {
  const bar = 'rounded-key bg-hover'
  return (
    <section aria-label={counterText.loading} aria-busy className="min-w-0 animate-appear">
      <div className="flex h-15 flex-col justify-center gap-2 border-line border-b bg-surface px-4">
        <span className={`h-4 w-56 ${bar}`} />
        <span className={`h-3 w-80 ${bar}`} />
      </div>
    </section>
  )
}

/** A general admission event's ticket types, with the availability of each. */
function TicketTypes({ inventory }: { inventory: InventoryFacts }) {
  const { offers, chosen } = useChoice(inventory)
  return (
    <>
      <div className="mx-auto flex h-11 w-full max-w-306 shrink-0 items-center justify-between px-4">
        <h2 className="text-ink-soft text-label">{counterText.ticketTypes}</h2>
        <p className="key-tip flex items-center gap-1 text-ink-faint text-meta">
          <Kbd>{counterText.keys.up}</Kbd>
          <Kbd>{counterText.keys.down}</Kbd>
          {counterText.chooseRow}
        </p>
      </div>
      <div className="min-h-0 grow overflow-y-auto px-3 pb-3">
        <ul className="mx-auto grid max-w-300 gap-2">
          {offers.map(offer => (
            <TicketTypeCard
              key={offer.type.type}
              inventory={inventory}
              offer={offer}
              isChosen={offer.type.type === chosen?.type.type}
            />
          ))}
        </ul>
      </div>
    </>
  )
}
