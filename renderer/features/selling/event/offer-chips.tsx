import { useCallback, useEffect, useRef } from 'react'
import { placesAvailability } from '../../../sale/rules/availability'
import { priceFor, type TicketOffer } from '../../../sale/rules/offers'
import { toggleFilter } from '../../../seat-map/occupancy/filter'
import { zoneColour } from '../../../seat-map/palette'
import { type InventoryFacts, useInventory } from '../../../stores/inventory'
import { classes } from '../../../ui/classes'
import { LiveText } from '../../../ui/live-text'
import { loadedLater, Nothing } from '../../../ui/loaded-later'
import { counterText, formatMoney, named } from '../../../ui/text'
import type { EventSelection } from '../choice'
import { useDesk } from '../desk'
import type { SeatOffer } from './seat-offers'
import { availabilityNow } from './use-availability'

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

export interface OfferChipsProps {
  choice: EventSelection<InventoryFacts>
  /** The offers, in the order of their colours. */
  seatOffers: readonly SeatOffer[]
}

/** A seated event's offers, each with its colour, price and remaining seats. The price keys sell the selected offer. */
export function OfferChips({ choice, seatOffers }: OfferChipsProps) {
  return (
    <fieldset
      className="relative flex min-h-11 min-w-0 shrink-0 items-start gap-1.5 px-3 py-1.5"
      aria-label={counterText.zones}
    >
      <div className="flex max-h-26 min-w-0 flex-wrap items-center gap-1.5 overflow-y-auto">
        {seatOffers.map(({ offer, zones }, order) => (
          <OfferChip
            key={offer.type.type}
            choice={choice}
            offer={offer}
            swatch={swatches[zoneColour(order)]}
            zones={zones}
          />
        ))}
        {choice.offers
          .filter(({ type }) => type.sells.by === 'area')
          .map(offer => (
            <OfferChip key={offer.type.type} choice={choice} offer={offer} />
          ))}
      </div>
      <BestSeats choice={choice} />
    </fieldset>
  )
}

function OfferChip({
  choice: { inventory, chosen },
  offer,
  swatch,
  zones,
}: {
  choice: EventSelection<InventoryFacts>
  offer: TicketOffer
  swatch?: string | undefined
  /** For numbered seats: the zones that a click highlights on the map. */
  zones?: readonly string[]
}) {
  const price = priceFor(offer.type)
  const isPressed = chosen?.type.type === offer.type.type
  const isLow = useInventory(() => placesAvailability(availabilityNow([offer.type])) === 'low')
  const left = useCallback(() => counterText.left(availabilityNow([offer.type])), [offer.type])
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
        'inline-flex h-9 any-pointer-coarse:h-11 items-center gap-1.5 whitespace-nowrap rounded-control border bg-surface px-2 text-left text-meta -outline-offset-2 hover:bg-hover',
        isPressed ? 'border-ink outline outline-ink' : 'border-line-strong',
      )}
    >
      {swatch && <span aria-hidden className={classes('size-3 rounded-[3px] border', swatch)} />}
      <span className="grid leading-4">
        <span className="font-[550]">
          {offer.whyNot
            ? named(offer.type.name)
            : counterText.nameAndPrice(
                named(offer.type.name),
                formatMoney(price.priceMinor, inventory.event.currency, 'short'),
              )}
        </span>
        <span className={isLow && !offer.whyNot ? 'font-semibold text-warn' : 'text-ink-faint'}>
          {offer.whyNot ? (
            counterText.whyNot[offer.whyNot]
          ) : (
            <LiveText follow={useInventory.subscribe} text={left} />
          )}
        </span>
      </span>
    </button>
  )
}
