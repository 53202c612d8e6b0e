/* What the seating plan and the seat list show. The online shop uses them too, so they know nothing of the kiosk's visit. */
import { useEffect, useMemo } from 'react'
import type { Inventory } from '#shared/events/contract'
import type { Catalogue } from '#shared/languages/index'
import type { Availability } from '#shared/selling/availability'
import { availabilityIn } from '../../../sale/rules/area-counts'
import { offerForZone, priceFor, type TicketOffer } from '../../../sale/rules/offers'
import { gridIndexOf } from '../../../seat-map/grid-index'
import { createBoard } from '../../../seat-map/occupancy/board'
import { type AreaPlace, look } from '../../../seat-map/occupancy/looks'
import { useBoard } from '../../../seat-map/occupancy/use-board'
import { zoneColour } from '../../../seat-map/palette'
import type { MapWords } from '../../../seat-map/section-names'
import { marksOf, type SeatPlan, seatKinds } from '../../../seat-plan/plan'

/** A ticket type with the number of places available and, if it has seats, their colour. */
export interface Stock extends TicketOffer, Availability {
  colour: number | undefined
}

export type Seating = ReturnType<typeof useSeating>

/** How each seat appears to the customer who has chosen `lines`. */
export function useSeating(
  inventory: Pick<Inventory, 'areas'> & { plan: SeatPlan },
  offers: readonly TicketOffer[],
  lines: readonly AreaPlace[],
) {
  const { areas, plan } = inventory
  const { grid, board } = useMemo(() => ({ grid: gridIndexOf(plan), board: createBoard(plan) }), [plan])
  const { soldAs, seated, zoneColours } = useMemo(() => {
    const soldAs = plan.zones.map(zone => offerForZone(offers, zone))
    const seated = offers.filter(offer => soldAs.includes(offer))
    return { soldAs, seated, zoneColours: soldAs.map(offer => zoneColour(offer ? seated.indexOf(offer) : 0)) }
  }, [plan, offers])

  useEffect(() => {
    const zonesOnSale = new Set(plan.zones.filter((_, zone) => soldAs[zone] && !soldAs[zone].whyNot))
    board.update({ areas, ours: lines, asked: [], unknown: [], zonesOnSale })
  }, [board, plan, areas, lines, soldAs])
  useBoard(board, () => board.areas.map(({ left, access }) => [left, access]).join())

  const stocks = offers.map(
    (offer): Stock => ({
      ...offer,
      ...availabilityIn(inventory, [offer.type]),
      colour: seated.includes(offer) ? zoneColour(seated.indexOf(offer)) : undefined,
    }),
  )
  return { plan, grid, board, lines, stocks, soldAs, zoneColours }
}

export interface SeatingWords extends MapWords, Pick<Catalogue, 'zoomText'> {
  seats: Catalogue['guestText']['seats']
  kinds: Partial<Record<(typeof seatKinds)[number], string | undefined>>
  money(minor: number): string
  placesLeft(places: Availability): string
}

export interface SeatsProps {
  sale: Seating
  /** The plan is redrawn whenever this is a new object. */
  words: SeatingWords
  onSeat(index: number): void
}

/** Whether a seat is available or in this customer's basket. */
export const isOpen = ({ board }: Seating, index: number): boolean =>
  board.looks[index] === look.free || board.looks[index] === look.ours

/** The ticket type that sells a seat, and its standard price. */
export function ticketFor({ plan, soldAs }: Seating, index: number) {
  const type = soldAs[plan.zone[index] ?? -1]?.type
  return type && { type, price: priceFor(type) }
}

/** A note about a seat, such as a restricted view. Empty for most seats. */
export function noteOn({ plan }: Seating, index: number, { kinds, named }: SeatingWords): string {
  const kind = kinds[seatKinds[plan.kind[index] ?? 0] ?? 'seat']
  return [kind, named(marksOf(plan, index).viewNote ?? '')].filter(Boolean).join(': ')
}
