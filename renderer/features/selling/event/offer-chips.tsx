import { type ReactNode, useCallback, useEffect, useRef } from 'react'
import { placesAvailability } from '../../../sale/rules/availability'
import { priceFor, type TicketOffer } from '../../../sale/rules/offers'
import type { Board } from '../../../seat-map/occupancy/board'
import { toggleFilter } from '../../../seat-map/occupancy/filter'
import { useBoard } from '../../../seat-map/occupancy/use-board'
import { zoneColour } from '../../../seat-map/palette'
import type { InventoryFacts } from '../../../stores/inventory'
import { classes } from '../../../ui/classes'
import { LiveText } from '../../../ui/live-text'
import { loadedLater, Nothing } from '../../../ui/loaded-later'
import { counterText, formatMoney, named } from '../../../ui/text'
import type { EventSelection } from '../choice'
import { useDesk } from '../desk'
import type { SeatOffer } from './seat-offers'
import { usePlacesOf } from './use-places-of'

const BestSeats = loadedLater('BestSeats', () => import('./best-seats'), Nothing)

const swatches = [
  'bg-zone-a border-zone-a-line',
  'bg-zone-b border-zone-b-line',
  'bg-zone-c border-zone-c-line',
  'bg-zone-d border-zone-d-line',
  'bg-zone-e border-zone-e-line',
  'bg-zone-f border-zone-f-line',
  'bg-zone-g border-zone-g-line',
  'bg-zone-h border-zone-h-line',
]

interface OfferAvailability {
  capacity: number
  left: number
}

export interface OfferChipsProps {
  choice: EventSelection<InventoryFacts>
  board: Board
  /** The offers, in the order of their colours. */
  seatOffers: readonly SeatOffer[]
}

/** A seated event's offers, each with its colour, price and remaining seats. The price keys sell the selected offer. */
export function OfferChips({ choice, board, seatOffers }: OfferChipsProps) {
  return (
    <fieldset
      className="relative flex min-h-11 min-w-0 shrink-0 items-start gap-1.5 px-3 py-2"
      aria-label={counterText.zones}
    >
      <div className="flex max-h-26 min-w-0 flex-wrap items-center gap-1.5 overflow-y-auto">
        {seatOffers.map(({ offer, zones }, order) => (
          <SeatsChip
            key={offer.type.type}
            choice={choice}
            board={board}
            offer={offer}
            swatch={swatches[zoneColour(order)]}
            zones={zones}
          />
        ))}
        {choice.offers.map(offer => (
          <PlacesChip key={offer.type.type} choice={choice} offer={offer} />
        ))}
      </div>
      <BestSeats choice={choice} />
    </fieldset>
  )
}

/** The chip for an offer of numbered seats. */
function SeatsChip(props: {
  choice: EventSelection<InventoryFacts>
  board: Board
  offer: TicketOffer
  swatch: string | undefined
  zones: readonly string[]
}) {
  const { board, zones, ...own } = props
  const now = useCallback((): OfferAvailability => {
    const all = zones.flatMap(zone => board.zones[board.plan.zones.indexOf(zone)] ?? [])
    const sum = (of: 'capacity' | 'left') => all.reduce((total, places) => total + places[of], 0)
    return { capacity: sum('capacity'), left: sum('left') }
  }, [board, zones])
  const status = useBoard(board, () => placesAvailability(now()))
  // The board reports zero seats left until its seats have loaded.
  const text = useCallback(
    () => (board.views.some(Boolean) ? counterText.left(now().left) : ''),
    [board, now],
  )
  return (
    <OfferChip
      {...own}
      zones={zones}
      standing={status}
      left={<LiveText follow={board.onChange} text={text} />}
    />
  )
}

/** The chip for an offer of unnumbered places at a seated event. */
function PlacesChip({ choice, offer }: { choice: EventSelection<InventoryFacts>; offer: TicketOffer }) {
  const places = usePlacesOf(offer.type)
  if (!places) return null
  const left = counterText.left(places.left)
  return <OfferChip choice={choice} offer={offer} standing={placesAvailability(places)} left={left} />
}

function OfferChip({
  choice: { inventory, chosen },
  offer,
  swatch,
  standing: status,
  left,
  zones,
}: {
  choice: EventSelection<InventoryFacts>
  offer: TicketOffer
  swatch?: string | undefined
  standing: ReturnType<typeof placesAvailability>
  /** A label showing how many places are left. */
  left: ReactNode
  /** For numbered seats: the zones that a click highlights on the map. */
  zones?: readonly string[]
}) {
  const price = priceFor(offer.type)
  const isPressed = chosen?.type.type === offer.type.type
  const isLow = status === 'low'
  const chip = useRef<HTMLButtonElement>(null)
  // With many zones, only a few rows of chips are visible, so scroll the selected chip into view.
  useEffect(() => {
    if (isPressed) chip.current?.scrollIntoView({ block: 'nearest' })
  }, [isPressed])
  return (
    <button
      ref={chip}
      type="button"
      aria-pressed={isPressed}
      onClick={() => {
        useDesk.setState({ ticketType: offer.type.type })
        if (zones) toggleFilter({ by: 'zones', zones })
      }}
      className={classes(
        'inline-flex h-7 any-pointer-coarse:h-11 items-center gap-1.5 whitespace-nowrap rounded-control border bg-surface px-2 text-meta -outline-offset-2 hover:bg-hover',
        isPressed ? 'border-ink outline outline-ink' : 'border-line-strong',
      )}
    >
      {swatch && <span aria-hidden className={classes('size-3 rounded-[3px] border', swatch)} />}
      <span className="font-[550]">
        {offer.whyNot
          ? named(offer.type.name)
          : counterText.nameAndPrice(
              named(offer.type.name),
              formatMoney(price.priceMinor, inventory.event.currency, 'short'),
            )}
      </span>
      <span className={isLow && !offer.whyNot ? 'font-semibold text-warn' : 'text-ink-faint'}>
        {offer.whyNot ? counterText.whyNot[offer.whyNot] : left}
      </span>
    </button>
  )
}
