import { useEffect, useMemo, useState } from 'react'
import type { Inventory, InventoryChange } from '#shared/events/contract'
import type { Availability } from '#shared/selling/availability'
import { availabilityIn } from '../../../sale/rules/area-counts'
import { offerForZone, offersOf, type TicketOffer } from '../../../sale/rules/offers'
import { gridIndexOf } from '../../../seat-map/grid-index'
import { createBoard } from '../../../seat-map/occupancy/board'
import { useBoard } from '../../../seat-map/occupancy/use-board'
import { zoneColour } from '../../../seat-map/palette'
import { planOfInventory } from '../../../seat-plan/plan'
import { followFeed } from '../../../stores/follow-feed'
import type { PlannedInventory } from '../../../stores/inventory'
import { withInventoryChange } from '../../../stores/inventory-change'
import { useNow } from '../../../ui/use-now'
import { boxOffice, useVisit, useWelcome } from '../state/visit'

/** One event's live inventory, or `gone` if the event is not published. */
export function useInventory(eventId: string): PlannedInventory | 'gone' | undefined {
  const [inventory, setInventory] = useState<PlannedInventory | 'gone'>()
  useEffect(
    () =>
      followFeed<Inventory, InventoryChange>({
        open: (resume, signal) => boxOffice.inventory({ eventId, resume }, { signal }),
        onSnapshot: now => setInventory({ ...now, plan: planOfInventory(now) }),
        onChange: change =>
          setInventory(now => (typeof now === 'object' ? withInventoryChange(now, change) : now)),
        onRefused: () => setInventory('gone'),
      }),
    [eventId],
  )
  return inventory
}

/** A ticket type with the number of places available and, if it has seats, their colour. */
export interface Stock extends TicketOffer, Availability {
  colour: number | undefined
}

export type KioskSale = ReturnType<typeof useSale>

/** What is currently on sale for an event, and how each seat appears to this customer. */
export function useSale(inventory: PlannedInventory) {
  const { event, ticketTypes, areas, plan } = inventory
  const { timeZone } = useWelcome()
  const now = useNow(60_000)
  const basket = useVisit(state => state.basket)
  const lines = useMemo(
    () => basket?.lines.filter(line => line.eventId === event.eventId) ?? [],
    [basket, event],
  )
  const { grid, board } = useMemo(() => ({ grid: gridIndexOf(plan), board: createBoard(plan) }), [plan])
  const offers = useMemo(
    () => offersOf({ event, ticketTypes }, now, timeZone).filter(({ type }) => type.prices.length > 0),
    [event, ticketTypes, now, timeZone],
  )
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
  return { event, plan, grid, board, lines, stocks, soldAs, zoneColours }
}
