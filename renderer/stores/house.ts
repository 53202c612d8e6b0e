import { create } from 'zustand'
import { useShallow } from 'zustand/shallow'
import type { House, HouseChange } from '#shared/events/contract'
import { type Plan, planOf, planOfHouse } from '../seat-plan/plan'
import { terminal } from '../transport'
import { followFeed } from './follow-feed'
import { changesTogether, withHouseChange } from './house-change'
import { feedRefused } from './session'

/** The house of the one event that is on the screen. */
export type HouseState =
  | { status: 'none' }
  | { status: 'loading'; eventId: string }
  | { status: 'shown'; eventId: string; house: PlannedHouse; revision: number }
  | { status: 'not-found'; eventId: string }

/** A house with its seat positions: `plan` is built from the sections of its areas. */
export type PlannedHouse = House & { plan: Plan }

export const useHouse = create<HouseState>(() => ({ status: 'none' }))

/** The parts of a house that do not change when places are taken or freed. */
export type HouseFacts = Pick<House, 'event' | 'stages' | 'zones' | 'ticketTypes' | 'priceTypes'>

/** The house on the screen without its places, as a hook; undefined while there is none. */
export function useHouseFacts(): HouseFacts | undefined {
  return useHouse(
    useShallow(state => {
      if (state.status !== 'shown') return undefined
      const { event, stages, zones, ticketTypes, priceTypes } = state.house
      return { event, stages, zones, ticketTypes, priceTypes }
    }),
  )
}

const noAreas: House['areas'] = []

/** The current areas of the house on the screen, with their slot states; empty while there is no house. */
export function areasNow(): House['areas'] {
  const state = useHouse.getState()
  return state.status === 'shown' ? state.house.areas : noAreas
}

const noPlan = planOf([], [])

/** The seat plan of the house on the screen, as a hook. Sales do not change the object. */
export function useSeatPlan(): Plan {
  return useHouse(state => (state.status === 'shown' ? state.house.plan : noPlan))
}

let stop: (() => void) | undefined

/** Changes that have not been applied to the store yet. */
let waiting: { change: HouseChange; revision: number }[] = []
let takenInAt = 0
/** A change that arrives this long (two frames) after the previous update is applied at once. */
const alongMs = 33

/** Puts the house of `eventId` on the screen and follows it, instead of the one before; undefined: none. */
export function showHouse(eventId: string | undefined): void {
  const state = useHouse.getState()
  if (eventId === undefined ? state.status === 'none' : state.status !== 'none' && state.eventId === eventId)
    return
  stop?.()
  stop = undefined
  waiting = []
  if (eventId === undefined) {
    useHouse.setState({ status: 'none' }, true)
    return
  }
  useHouse.setState({ status: 'loading', eventId }, true)
  stop = followFeed<House, HouseChange>({
    open: (resume, signal) => terminal.events.house({ eventId, resume }, { signal }),
    onSnapshot: (house, revision) => {
      waiting = []
      const plan = planOfHouse(house)
      // Free the sections' JSON, which the plan replaces: the feed's reader keeps this message until the next one.
      for (const area of house.areas) area.sectionJson = undefined
      useHouse.setState({ status: 'shown', eventId, house: { ...house, plan }, revision }, true)
    },
    onChange: (change, revision) => {
      waiting.push({ change, revision })
      if (waiting.length > 1) return
      // Apply an isolated change at once, and batch a burst once per frame.
      if (performance.now() - takenInAt > alongMs) takeIn()
      else nextFrame(takeIn)
    },
    onRefused: refusal => {
      if (refusal.code === 'NOT_FOUND') useHouse.setState({ status: 'not-found', eventId }, true)
      else feedRefused(refusal)
    },
  })
}

/** Applies all waiting changes in one update, so a thousand changes a second cause only sixty redraws. */
function takeIn() {
  takenInAt = performance.now()
  const taken = waiting
  waiting = []
  const last = taken.at(-1)
  if (!last) return
  useHouse.setState(state => {
    if (state.status !== 'shown') throw new Error('A house changed before it was there')
    const change = changesTogether(taken.map(own => own.change))
    return { ...state, house: withHouseChange(state.house, change), revision: last.revision }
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
