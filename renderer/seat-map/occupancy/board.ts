import { type HoldRules, usualHoldRules } from '#shared/house-seats/rules'
import { type Availability, countedAs } from '#shared/selling/availability'
import type { BlockWhy } from '#shared/selling/block'
import { countedSeat, rowOf, type SeatPlan, seatAt } from '../../seat-plan/plan'
import { type AreaView, look, lookOfState, type OccupancyView } from './looks'

/**
 * The current appearance of every seat on a plan. The cost of an update depends on the size of the change, not the size
 * of the plan. Listeners are called after every change, and the painter then fetches the seats that have changed since it
 * last asked.
 */
export interface Board {
  readonly plan: SeatPlan
  /** Each seat's look, by seat index. See `look`. */
  readonly looks: Uint8Array
  /** The total and available seat counts, by area index. */
  readonly areas: readonly Readonly<Availability & { capacity: number }>[]
  /** Each area's slot states and holders, by area index; undefined for an area without data. */
  readonly views: readonly (AreaView | undefined)[]
  /** The seats in the selection that the user is making. They are drawn as if they had already been requested. */
  readonly picked: ReadonlySet<number>
  /** The rules that give blocked seats their letters and colours. */
  readonly holdRules: HoldRules
  pick(seats: ReadonlySet<number>): void
  update(view: OccupancyView): void
  /** The seats whose appearance has changed since the last call. */
  takeChanged(): number[]
  /** Calls `listener` after every change. @returns a function that unsubscribes */
  onChange(listener: () => void): () => void
}

/** A fingerprint of `count` seats, starting at `first`. It changes whenever their looks or descriptions might have changed. */
export function standingOf(board: Board, first: number, count = 1): string {
  const { plan, looks } = board
  const view = board.views[rowOf(plan, first).area]
  let text = ''
  for (let index = first; index < first + count; index++) {
    const slot = plan.slot[index] ?? -1
    const why = view?.blocks?.[slot]
    text += `${looks[index]}${view?.states[slot] ?? ''}${view?.holders[slot] ?? ''}${why ? JSON.stringify(why) : ''} `
  }
  return text
}

/** Why a seat is blocked. Undefined if the seat is not blocked or the reason is unknown. */
export const blockOf = ({ plan, views }: Board, index: number): BlockWhy | undefined =>
  views[rowOf(plan, index).area]?.blocks?.[plan.slot[index] ?? -1]

/** Areas are compared in chunks of this many slots. An unchanged chunk takes almost no time to compare. */
const pieceLength = 512

export function createBoard(plan: SeatPlan): Board {
  const looks = new Uint8Array(plan.count).fill(look.gone)
  /** The looks from the inventory feed alone, without the seats that this page holds, has requested or is waiting for. */
  const venue = new Uint8Array(plan.count).fill(look.gone)
  const views: (AreaView | undefined)[] = plan.areas.map(() => undefined)
  const areas = plan.areas.map(() => ({ capacity: 0, left: 0, access: 0 }))
  const areaOfRow = plan.rows.map(row => row.area)
  const indexOfArea = new Map(plan.areas.map(({ areaId }, index) => [areaId, index]))
  let marks = new Map<number, number>()
  let zonesOnSale: ReadonlySet<string> = new Set()
  let holdRules = usualHoldRules
  let changed = new Set<number>()
  let picked: ReadonlySet<number> = new Set()
  const listeners = new Set<() => void>()

  for (let index = 0; index < plan.count; index++) count(index, 1, 'capacity')

  function count(index: number, more: number, figure?: 'capacity') {
    const area = areas[areaOfRow[plan.row[index] ?? -1] ?? -1]
    const kind = countedAs(countedSeat(plan, index))
    if (area && kind !== 'spare') area[figure ?? kind] += more
  }

  function show(index: number, next: number) {
    const before = looks[index]
    if (before === next) return
    looks[index] = next
    changed.add(index)
    const more = Number(next === look.free) - Number(before === look.free)
    if (more !== 0) count(index, more)
  }

  function setVenue(index: number, code: number) {
    const own = lookOfState(code)
    const isClosed = own === look.free && !zonesOnSale.has(plan.zones[plan.zone[index] ?? -1] ?? '')
    venue[index] = isClosed ? look.notOnSale : own
    if (!marks.has(index)) show(index, venue[index] ?? look.gone)
  }

  /** When a block changes kind, its look stays the same but its letter changes. */
  function noteNewKinds(slots: Int32Array, before: AreaView['blocks'], now: AreaView['blocks']) {
    if (before === now) return
    for (const slot in before) {
      const index = slots[Number(slot)] ?? -1
      if (index >= 0 && before[slot]?.kind !== now?.[slot]?.kind) changed.add(index)
    }
  }

  function setArea(area: number, view: AreaView | undefined, isAnew: boolean) {
    const [before, now] = [views[area]?.states ?? '', view?.states ?? '']
    const slots = plan.areas[area]?.indexOfSlot ?? new Int32Array()
    noteNewKinds(slots, views[area]?.blocks, view?.blocks)
    views[area] = view
    if (before === now && !isAnew) return
    for (let from = 0; from < slots.length; from += pieceLength) {
      const until = Math.min(slots.length, from + pieceLength)
      if (!isAnew && before.slice(from, until) === now.slice(from, until)) continue
      for (let slot = from; slot < until; slot++) {
        const index = slots[slot] ?? -1
        const code = now.charCodeAt(slot)
        if (index >= 0 && (isAnew || code !== before.charCodeAt(slot))) setVenue(index, code)
      }
    }
  }

  /** An area with the same object identity is unchanged, so it is skipped in constant time. */
  function setAreas(now: readonly AreaView[], isAnew: boolean) {
    let told = 0
    for (const view of now) {
      const area = indexOfArea.get(view.area.areaId)
      if (area === undefined) continue
      told++
      if (isAnew || views[area] !== view) setArea(area, view, isAnew)
    }
    if (told === plan.areas.length) return
    const known = new Set(now.map(view => view.area.areaId))
    for (const [area, { areaId }] of plan.areas.entries())
      if (!known.has(areaId)) setArea(area, undefined, isAnew)
  }

  function setMarks(now: Map<number, number>) {
    const before = marks
    marks = now
    for (const index of before.keys()) if (!now.has(index)) show(index, venue[index] ?? look.gone)
    for (const [index, own] of now) show(index, own)
  }

  function tell() {
    for (const listener of listeners) listener()
  }

  return {
    plan,
    looks,
    areas,
    views,
    get holdRules() {
      return holdRules
    },
    get picked() {
      return picked
    },
    pick(seats) {
      for (const index of picked) if (!seats.has(index)) changed.add(index)
      for (const index of seats) if (!picked.has(index)) changed.add(index)
      picked = seats
      tell()
    },
    update(view) {
      const isAnew = !sameSet(zonesOnSale, view.zonesOnSale)
      zonesOnSale = view.zonesOnSale
      holdRules = view.holdRules ?? usualHoldRules
      setAreas(view.areas, isAnew)
      setMarks(overridesOf(plan, view))
      tell()
    },
    takeChanged() {
      const taken = [...changed]
      changed = new Set()
      return taken
    },
    onChange(listener) {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
  }
}

/** The looks that override the looks from the inventory feed. Later layers take precedence. */
function overridesOf(
  plan: SeatPlan,
  { overdue = [], returning = [], ours, asked, unknown }: OccupancyView,
): Map<number, number> {
  const marks = new Map<number, number>()
  const layers = [
    [overdue, look.overdue],
    [returning, look.returning],
    [ours, look.ours],
    [asked, look.asked],
    [unknown, look.unknown],
  ] as const
  for (const [places, own] of layers)
    for (const place of places) {
      const index = seatAt(plan, place)
      if (index !== undefined) marks.set(index, own)
    }
  return marks
}

function sameSet(a: ReadonlySet<string>, b: ReadonlySet<string>): boolean {
  return a === b || (a.size === b.size && [...a].every(item => b.has(item)))
}
