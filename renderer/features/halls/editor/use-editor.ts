import { type RefObject, useMemo, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import {
  nothing,
  type PlanSelection,
  type PlanShape,
  selectedSeats,
  selectedShapes,
} from '#shared/halls/edits/selection'
import {
  areasAtMost,
  type FoundSeat,
  fixturesAtMost,
  type HallPlan,
  seatCountOf,
  seatsAtMost,
  zonesAtMost,
} from '#shared/halls/plan'
import type { ZoomActs } from '../../../seat-map/zoom-buttons'
import { editorText } from '../../../ui/text/later'
import { type DrawnPlan, drawnPlanOf } from './map/drawn-plan'
import { type Placing, type ToolOptions, usualOptions } from './tools/tools'

export type Tab = 'sell' | 'arrange' | 'labels' | 'section'

/** The keyboard cursor on the plan. A selection is extended from `anchor` to `seatId`. */
export interface Cursor {
  seatId: string
  anchor: string
}

/** The map methods available to commands. */
export interface MapHandle extends ZoomActs {
  focus(): void
  /** Scrolls the selection into view. */
  reveal(selection: PlanSelection): void
}

/** The editor's state and actions, shared by the commands, the map and the panel. */
export interface Editor {
  plan: HallPlan
  drawn: DrawnPlan
  isReadOnly: boolean
  selection: PlanSelection
  /** The selected items that still exist in the plan, since undo may have removed some. */
  seats: FoundSeat[]
  shapes: PlanShape[]
  cursor: Cursor | undefined
  /** The tool in use; undefined while selecting. */
  placing: Placing | undefined
  options: ToolOptions
  tab: Tab
  /** The index of the zone whose name and colour are being edited. */
  openZone: number | undefined
  /** Why the last command did nothing. */
  notice: string | undefined
  rootRef: RefObject<HTMLDivElement | null>
  mapRef: RefObject<MapHandle | null>
  select(selection: PlanSelection, cursor?: Cursor): void
  /** Pushes `plan` onto the undo history. */
  edit(plan: HallPlan, selection?: PlanSelection): void
  setPlacing(placing: Placing | undefined): void
  setOptions(options: Partial<ToolOptions>): void
  setTab(tab: Tab): void
  setOpenZone(place: number | undefined): void
  say(notice: string | undefined): void
  /**
   * Runs `change`, renders synchronously and focuses the panel field called `name`, so that the field receives the next
   * key press.
   */
  ask(name: string, change?: () => void): void
}

export function useEditor(plan: HallPlan, onPlan: ((plan: HallPlan) => void) | undefined): Editor {
  const [selection, setSelection] = useState(nothing)
  const [cursor, setCursor] = useState<Cursor>()
  const [placing, setPlacing] = useState<Placing>()
  const [options, setOptions] = useState(usualOptions)
  const [tab, setTab] = useState<Tab>('sell')
  const [openZone, setOpenZone] = useState<number>()
  const [notice, say] = useState<string>()
  const rootRef = useRef<HTMLDivElement>(null)
  const mapRef = useRef<MapHandle>(null)
  const drawn = useMemo(() => drawnPlanOf(plan), [plan])
  const seats = useMemo(() => selectedSeats(plan, selection), [plan, selection])
  const shapes = useMemo(() => selectedShapes(plan, selection), [plan, selection])

  function select(next: PlanSelection, at?: Cursor) {
    const [first] = next.seats
    setSelection(next)
    setCursor(at ?? (first === undefined ? cursor : { seatId: first, anchor: first }))
    setPlacing(undefined)
    say(undefined)
  }

  return {
    plan,
    drawn,
    selection,
    seats,
    shapes,
    cursor,
    options,
    tab,
    openZone,
    notice,
    rootRef,
    mapRef,
    select,
    setPlacing,
    setTab,
    setOpenZone,
    say,
    isReadOnly: !onPlan,
    placing: onPlan && placing,
    setOptions: changed => setOptions(before => ({ ...before, ...changed })),
    edit(next, selected) {
      if (outgrows(plan, next)) return say(editorText.notices.full)
      if (next !== plan) onPlan?.(next)
      if (selected) select(selected)
      else say(undefined)
    },
    ask(name, change) {
      if (change) flushSync(change)
      const field = rootRef.current?.querySelector<HTMLElement>(`[name="${name}"]`)
      field?.focus()
      if (field instanceof HTMLInputElement) field.select()
    },
  }
}

const limits: [count: (plan: HallPlan) => number, most: number][] = [
  [plan => plan.sections.reduce((sum, section) => sum + seatCountOf(section), 0), seatsAtMost],
  [plan => plan.sections.length + plan.standing.length, areasAtMost],
  [plan => plan.fixtures.length, fixturesAtMost],
  [plan => plan.zones.length, zonesAtMost],
]

/** Whether an edit exceeds the plan's size limits. An oversized imported plan can still be reduced. */
const outgrows = (before: HallPlan, after: HallPlan): boolean =>
  limits.some(([count, most]) => count(after) > Math.max(most, count(before)))
