import { useLayoutEffect, useMemo } from 'react'
import type { InventoryArea } from '#shared/events/contract'
import { isSamePlace } from '#shared/orders/order-rules'
import { slotState } from '#shared/selling/occupancy'
import { exchangeInForce } from '../../../sale/exchange/exchange-store'
import { currentBasket, useExchange, useTill } from '../../../sale/page-till'
import type { TicketOffer } from '../../../sale/rules/offers'
import type { PlaceId } from '../../../sale/rules/places'
import type { Board } from '../../../seat-map/occupancy/board'
import type { AreaPlace, OccupancyView } from '../../../seat-map/occupancy/looks'
import { useBaskets } from '../../../stores/baskets'
import { useInventory } from '../../../stores/inventory'
import { useTerminal } from '../../../stores/terminal'
import { followOverdue, useOverdue } from './overdue'

/**
 * Keeps `board` in sync with the inventory, overlaid with the seats that this page holds, has requested or is waiting
 * for. Subscribes to the stores directly, so changes go from the feed to the canvas without React.
 */
export function useLiveBoard(board: Board, eventId: string, offers: readonly TicketOffer[]): void {
  const zonesOnSale = useMemo(
    () =>
      new Set(
        offers.flatMap(({ type: { sells }, whyNot }) => (sells.by === 'zones' && !whyNot ? sells.zones : [])),
      ),
    [offers],
  )
  useLayoutEffect(() => follow(board, eventId, zonesOnSale), [board, eventId, zonesOnSale])
}

function follow(board: Board, eventId: string, zonesOnSale: ReadonlySet<string>): () => void {
  const look = () => {
    const view = viewOf(eventId, zonesOnSale)
    if (view) board.update(view)
  }
  look()
  const stops = [
    followOverdue(eventId),
    useOverdue.subscribe(look),
    useInventory.subscribe(look),
    useExchange.subscribe(look),
    useBaskets.subscribe(look),
    useTerminal.subscribe((now, before) => now.welcome !== before.welcome && look()),
    useTill.subscribe((now, before) => {
      if (now.basketId !== before.basketId || now.asked !== before.asked || now.sale !== before.sale) look()
    }),
  ]
  return () => {
    for (const stop of stops) stop()
  }
}

/** The board's current view, or undefined if another event is already displayed. */
function viewOf(eventId: string, zonesOnSale: ReadonlySet<string>): OccupancyView | undefined {
  const state = useInventory.getState()
  if (state.status !== 'shown' || state.eventId !== eventId) return undefined
  const { areas, holdRules } = state.inventory
  const { asked, sale } = useTill.getState()
  const here = (places: readonly PlaceId[]) => places.filter(place => place.eventId === eventId)
  const isReserved = ({ areaId, slot }: AreaPlace) =>
    areas.find(({ area }) => area.areaId === areaId)?.states[slot] === slotState.reserved
  return {
    areas,
    holdRules,
    overdue: useOverdue.getState().places.filter(isReserved),
    returning: here(exchangeInForce(useExchange.getState())?.places ?? []),
    ours: here(currentBasket()?.lines ?? []),
    asked: [...here(asked), ...betweenBaskets(eventId, areas)],
    unknown: sale.step === 'checking' ? here(sale.attempt.places) : [],
    zonesOnSale,
  }
}

/**
 * Places that this terminal holds outside any basket, because a basket is just opening or closing. If drawn as held by
 * another till, they would flicker on every click.
 */
function betweenBaskets(eventId: string, areas: readonly InventoryArea[]): PlaceId[] {
  const terminalId = useTerminal.getState().welcome?.terminalId
  const known = [...useBaskets.getState().byId.values()].flatMap(basket => basket.lines)
  const between: PlaceId[] = []
  for (const area of areas) {
    for (const slot of heldBy(area, terminalId)) {
      const place = { eventId, areaId: area.area.areaId, slot }
      if (!known.some(line => isSamePlace(line, place))) between.push(place)
    }
  }
  return between
}

const heldSlots = new WeakMap<InventoryArea, readonly number[]>()

/** The slots of an area that `terminalId` holds. Cached until the area changes. */
function heldBy(area: InventoryArea, terminalId: string | undefined): readonly number[] {
  const known = heldSlots.get(area)
  if (known) return known
  const slots: number[] = []
  for (const slot in area.holders) if (area.holders[slot] === terminalId) slots.push(Number(slot))
  // Do not cache before the terminal's id is known.
  if (terminalId !== undefined) heldSlots.set(area, slots)
  return slots
}
