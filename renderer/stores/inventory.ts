import { create } from 'zustand'
import { useShallow } from 'zustand/shallow'
import type { Inventory, InventoryChange } from '#shared/events/contract'
import { planOf, planOfInventory, type SeatPlan } from '../seat-plan/plan'
import { terminal } from '../transport'
import { followFeed } from './follow-feed'
import { changesTogether, withInventoryChange } from './inventory-change'
import { feedRefused } from './session'

/** The inventory of the event currently on screen. */
export type InventoryState =
  | { status: 'none' }
  | { status: 'loading'; eventId: string }
  | { status: 'shown'; eventId: string; inventory: PlannedInventory; revision: number }
  | { status: 'not-found'; eventId: string }

/** An inventory with its seat positions: `plan` is built from the sections of its areas. */
export type PlannedInventory = Inventory & { plan: SeatPlan }

export const useInventory = create<InventoryState>(() => ({ status: 'none' }))

/** The parts of an inventory that do not change when places are claimed or released. */
export type InventoryFacts = Pick<Inventory, 'event' | 'stages' | 'zones' | 'ticketTypes' | 'priceTypes'>

/** A hook that returns the displayed inventory without its places; undefined if none is displayed. */
export function useInventoryFacts(): InventoryFacts | undefined {
  return useInventory(
    useShallow(state => {
      if (state.status !== 'shown') return undefined
      const { event, stages, zones, ticketTypes, priceTypes } = state.inventory
      return { event, stages, zones, ticketTypes, priceTypes }
    }),
  )
}

const noAreas: Inventory['areas'] = []

/** The displayed inventory's current areas, with their slot states; empty if none is displayed. */
export function areasNow(): Inventory['areas'] {
  const state = useInventory.getState()
  return state.status === 'shown' ? state.inventory.areas : noAreas
}

const noPlan = planOf([], [])

/** A hook that returns the displayed inventory's seating plan. The object stays the same when seats are sold. */
export function useSeatPlan(): SeatPlan {
  return useInventory(state => (state.status === 'shown' ? state.inventory.plan : noPlan))
}

let stop: (() => void) | undefined

/** Changes that have not been applied to the store yet. */
let waiting: { change: InventoryChange; revision: number }[] = []
let takenInAt = 0
/** A change is applied immediately if it arrives more than this long (two frames) after the previous update. */
const alongMs = 33

/** Displays and follows the inventory of `eventId`, replacing the previous one. Pass undefined to show none. */
export function showInventory(eventId: string | undefined): void {
  const state = useInventory.getState()
  if (eventId === undefined ? state.status === 'none' : state.status !== 'none' && state.eventId === eventId)
    return
  stop?.()
  stop = undefined
  waiting = []
  if (eventId === undefined) {
    useInventory.setState({ status: 'none' }, true)
    return
  }
  useInventory.setState({ status: 'loading', eventId }, true)
  stop = followFeed<Inventory, InventoryChange>({
    open: (resume, signal) => terminal.events.inventory({ eventId, resume }, { signal }),
    onSnapshot: (inventory, revision) => {
      waiting = []
      const plan = planOfInventory(inventory)
      // Free the sections' JSON now that the plan has replaced it. The feed's reader would otherwise keep it in memory
      // until the next message arrives.
      for (const area of inventory.areas) area.sectionJson = undefined
      useInventory.setState({ status: 'shown', eventId, inventory: { ...inventory, plan }, revision }, true)
    },
    onChange: (change, revision) => {
      waiting.push({ change, revision })
      if (waiting.length > 1) return
      // Apply an isolated change immediately, and batch a burst once per frame.
      if (performance.now() - takenInAt > alongMs) takeIn()
      else nextFrame(takeIn)
    },
    onRefused: refusal => {
      if (refusal.code === 'NOT_FOUND') useInventory.setState({ status: 'not-found', eventId }, true)
      else feedRefused(refusal)
    },
  })
}

/** Applies all pending changes in one update, so a thousand changes a second cause only sixty redraws. */
function takeIn() {
  takenInAt = performance.now()
  const taken = waiting
  waiting = []
  const last = taken.at(-1)
  if (!last) return
  useInventory.setState(state => {
    if (state.status !== 'shown') throw new Error('A house changed before it was there')
    const change = changesTogether(taken.map(message => message.change))
    return { ...state, inventory: withInventoryChange(state.inventory, change), revision: last.revision }
  }, true)
}

/** Runs `work` before the next frame, or after `hiddenMs` if the window gets no frames. */
function nextFrame(work: () => void) {
  const run = () => {
    cancelAnimationFrame(frame)
    clearTimeout(late)
    work()
  }
  const frame = requestAnimationFrame(run)
  const late = setTimeout(run, hiddenMs)
}

/** A background window gets no frames, so it is updated at this interval. */
const hiddenMs = 100
