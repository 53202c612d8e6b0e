import { useLayoutEffect, useMemo } from 'react'
import { create } from 'zustand'
import type { InventoryArea } from '#shared/events/contract'
import { isSamePlace } from '#shared/orders/order-rules'
import type { OverduePlace } from '#shared/selling/contract'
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
import { terminal } from '../../../transport'

/** The places at the displayed event whose reservations have expired. */
const useOverdue = create<{ places: readonly OverduePlace[] }>(() => ({ places: [] }))

/** No feed reports that a reservation has expired, so the page polls the terminal at this interval. */
const askEveryMs = 15_000

/** Keeps `useOverdue` up to date for an event. @returns a function that stops the updates */
function followOverdue(eventId: string): () => void {
  let isOver = false
  const ask = async () => {
    // On failure, keep the last known places. Another part of the screen reports why the till is unreachable.
    const answer = await terminal.selling.overdue({ eventId }).catch(() => undefined)
    if (answer && !isOver) useOverdue.setState({ places: answer.places })
  }
  void ask()
  const timer = setInterval(() => void ask(), askEveryMs)
  return () => {
    isOver = true
    clearInterval(timer)
    useOverdue.setState({ places: [] })
  }
}

/**
 * Keeps `board` in sync with the inventory, and overlays the seats that this page holds, has requested or is waiting for.
 * It subscribes to the stores directly, so that changes go from the feed to the canvas without involving React.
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
 * Places that this terminal holds outside any basket while a basket is opening or closing. If they were drawn as held by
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
