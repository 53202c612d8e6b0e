import { useEffect, useMemo, useState } from 'react'
import type { Inventory, InventoryChange } from '#shared/events/contract'
import { offersOf } from '../../../sale/rules/offers'
import { planOfInventory } from '../../../seat-plan/plan'
import { followFeed } from '../../../stores/follow-feed'
import type { PlannedInventory } from '../../../stores/inventory'
import { withInventoryChange } from '../../../stores/inventory-change'
import { useNow } from '../../../ui/use-now'
import { boxOffice, useVisit, useWelcome } from '../state/visit'
import { useSeating } from './seating'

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

export type KioskSale = ReturnType<typeof useSale>

/** What is currently on sale for an event, and how each seat appears to this customer. */
export function useSale(inventory: PlannedInventory) {
  const { event, ticketTypes } = inventory
  const { timeZone } = useWelcome()
  const now = useNow(60_000)
  const basket = useVisit(state => state.basket)
  const lines = useMemo(
    () => basket?.lines.filter(line => line.eventId === event.eventId) ?? [],
    [basket, event],
  )
  const offers = useMemo(
    () => offersOf({ event, ticketTypes }, now, timeZone).filter(({ type }) => type.prices.length > 0),
    [event, ticketTypes, now, timeZone],
  )
  return { ...useSeating(inventory, offers, lines), event, lines }
}
