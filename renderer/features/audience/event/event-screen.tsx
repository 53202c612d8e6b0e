import { ArrowLeft } from 'lucide-react'
import { useState } from 'react'
import { seatAt } from '../../../seat-plan/plan'
import type { PlannedInventory } from '../../../stores/inventory'
import { WithBasket } from '../basket/basket-panel'
import { Choices, Empty, Heading, Key } from '../parts/controls'
import { Sheet } from '../parts/sheet'
import { usePoster } from '../state/pictures'
import { go } from '../state/visit'
import { dayOf, momentOf, named, text, timeOf } from '../words'
import { Follow } from './follow'
import { FullScreenPlan, useIsPhone } from './full-screen-plan'
import { HowMany } from './how-many'
import { OtherDate } from './other-date'
import { Prices } from './prices'
import { SeatList } from './seat-list'
import { SeatMap } from './seat-map'
import { areSideBySide } from './side-by-side'
import { toggleSeat } from './toggle-seat'
import { useInventory, useSale } from './use-inventory'
import { useSeatingWords } from './use-seating-words'
import { WaitingList } from './waiting-list'

export function EventScreen({ eventId }: { eventId: string }) {
  const inventory = useInventory(eventId)
  if (typeof inventory === 'object') return <Event inventory={inventory} />
  return (
    inventory && (
      <Sheet>
        <Title name={text.event.gone} />
        <Empty>{text.event.goneNext}</Empty>
      </Sheet>
    )
  )
}

/** In the large font, a longer name would push the seats off a small screen. */
const longName = 40

function Title({ name, facts }: { name: string; facts?: string }) {
  return (
    <div className="flex items-start gap-3">
      <Key icon={ArrowLeft} aria-label={text.event.back} onClick={() => go({ is: 'programme' })} />
      <div className="min-w-0">
        <Heading className="text-left">
          {name.length > longName ? <span className="block text-title">{name}</span> : name}
        </Heading>
        <p className="font-medium text-ink-soft">{facts}</p>
      </div>
    </div>
  )
}

const parts = ['tickets', 'map', 'list'] as const

/** An event's page, with its details and prices, its seats as a plan or a list, and the basket. */
function Event({ inventory }: { inventory: PlannedInventory }) {
  const sale = useSale(inventory)
  const words = useSeatingWords(inventory.event.currency)
  const isPhone = useIsPhone()
  const { name, presenter, description, location, start, end, doors, status } = inventory.event
  const [part, setPart] = useState<(typeof parts)[number]>('tickets')
  const [isPicked, setPicked] = useState(false)
  const [wantsBoth, setWantsBoth] = useState(sale.lines.length > 0)
  const otherDate = !wantsBoth && <OtherDate sale={sale} onAsWell={() => setWantsBoth(true)} />
  const poster = usePoster(inventory.event)
  const facts = [
    `${dayOf(start, 'long')}, ${timeOf(start)}`,
    end && text.programme.until(momentOf(end)),
    doors && text.event.doors(timeOf(doors)),
    named(location),
  ]
  const seats = sale.lines.flatMap(line => seatAt(inventory.plan, line) ?? [])
  const isSplit = !isPicked && !areSideBySide(inventory.plan, seats)
  const onSeat = (index: number) => {
    setPicked(true)
    toggleSeat(sale, index)
  }
  const onBest = (isSeated: boolean) => {
    setPicked(false)
    if (isSeated && part === 'tickets' && !isPhone) setPart('map')
  }
  if (isPhone && part === 'map')
    return (
      <FullScreenPlan
        event={inventory.event}
        warning={isSplit && text.event.split}
        onClose={() => setPart('tickets')}
      >
        {otherDate}
        <SeatMap sale={sale} words={words} onSeat={onSeat} />
      </FullScreenPlan>
    )
  return (
    <WithBasket
      top={<HowMany sale={sale} onBest={onBest} />}
      types={inventory.ticketTypes}
      needsRoom={part !== 'tickets'}
      warning={isSplit && text.event.split}
    >
      <Sheet needsRoom={part !== 'tickets'}>
        <Title name={named(name)} facts={facts.filter(Boolean).join(' · ')} />
        {otherDate}
        {status === 'cancelled' && <p className="text-danger text-title">{text.whyNot.cancelled}</p>}
        {inventory.plan.count > 0 && (
          <Choices
            label={text.event.show}
            value={part}
            options={parts.map(part => [part, text.event.parts[part]])}
            onValue={setPart}
          />
        )}
        {part === 'map' && <SeatMap sale={sale} words={words} onSeat={onSeat} />}
        {part === 'list' && <SeatList sale={sale} words={words} onSeat={onSeat} />}
        {part === 'tickets' && (
          <>
            <WaitingList eventId={inventory.event.eventId} />
            <div className="flow-root max-w-[95ch] shrink-0 space-y-1">
              {/* The picture's space is reserved, so that the buttons below do not move when it arrives. */}
              {poster.hasPoster && (
                <div className="mb-3 aspect-40/21 w-full overflow-hidden rounded-card sm:float-left sm:mr-4 sm:mb-0 sm:w-56">
                  {poster.url && <img src={poster.url} alt="" className="size-full" />}
                </div>
              )}
              <p dir="auto" className="text-tender empty:hidden">
                {presenter}
              </p>
              <p dir="auto" className="whitespace-pre-line font-normal text-tender leading-normal">
                {description}
              </p>
            </div>
            {status !== 'cancelled' && <Follow eventId={inventory.event.eventId} />}
            <Prices sale={sale} isPicked={isPicked} />
          </>
        )}
      </Sheet>
    </WithBasket>
  )
}
