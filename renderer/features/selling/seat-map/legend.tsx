import { Shapes, X } from 'lucide-react'
import { memo, type ReactNode, useState } from 'react'
import { ruleOf } from '#shared/house-seats/rules'
import type { Board } from '../../../seat-map/occupancy/board'
import {
  clearFilter,
  isSame,
  type LegendEntry,
  markedKindsIn,
  toggleFilter,
  useMapFilter,
} from '../../../seat-map/occupancy/filter'
import { look } from '../../../seat-map/occupancy/looks'
import { marks } from '../../../seat-map/occupancy/marks'
import { useBoard } from '../../../seat-map/occupancy/use-board'
import { classes } from '../../../ui/classes'
import { counterText, mapText } from '../../../ui/text'
import { HoldLetter } from '../house-seats/hold-letter'
import type { LegendPlace } from './legend-place'

const text = counterText.legendEntries

const list = 'pointer-events-none absolute z-1 grid justify-items-start text-ink-soft text-meta'
const places: Record<LegendPlace, string> = {
  corners: 'bottom-2 left-2 rounded-control bg-ground/85',
  // The style used when the legend is opened from the strip.
  strip: 'bottom-full left-2 mb-1 rounded-control border border-line-strong bg-surface p-1 shadow-floating',
}

interface MapLegendProps {
  board: Board
  hasUnknown: boolean
}

/** Explains the symbols on the map. Clicking an entry highlights its seats. The zones have their own row above the map. */
export const Legend = memo(function Legend({
  place,
  hasUnknown,
  board,
}: MapLegendProps & { place: LegendPlace }) {
  const kinds = markedKindsIn(board.plan).map(kind => (
    <Entry key={kind} entry={kind}>
      {marks[kind]}
    </Entry>
  ))
  const hasOverdue = useBoard(board, () => board.looks.includes(look.overdue))
  const fitting = place === 'corners' ? 1 : kinds.length
  return (
    <>
      <ul aria-label={counterText.legend} className={classes(list, places[place])}>
        {hasUnknown && (
          <Entry entry="unknown">
            <rect
              x="1.5"
              y="1.5"
              width="11"
              height="11"
              rx="3"
              className="fill-surface stroke-danger"
              strokeWidth="1.5"
              strokeDasharray="3 2"
            />
          </Entry>
        )}
        <Entry entry="ours">
          <rect
            x="1"
            y="1"
            width="12"
            height="12"
            rx="3.5"
            className="fill-seat-ours stroke-seat-ours-ring"
            strokeWidth="1.5"
          />
        </Entry>
        <Entry entry="asked">
          <rect
            x="2"
            y="2"
            width="10"
            height="10"
            rx="3"
            className="fill-surface stroke-accent-fill"
            strokeWidth="2"
          />
        </Entry>
        <Entry entry="other">
          <rect
            x="2"
            y="2"
            width="10"
            height="10"
            rx="3"
            className="fill-seat-other stroke-seat-other-ring"
            strokeWidth="2"
          />
          <circle cx="7" cy="7" r="1.6" className="fill-seat-other-ring" />
        </Entry>
        <Entry entry="blocked" after={<HoldLetters board={board} />}>
          <rect
            x="2"
            y="2"
            width="10"
            height="10"
            rx="3"
            className="fill-seat-block stroke-seat-block-line"
          />
          <path d="M4.5 4.5l5 5m0-5l-5 5" className="stroke-seat-block-line" strokeWidth="1.2" />
        </Entry>
        <Entry entry="reserved">
          <rect x="2" y="2" width="10" height="10" rx="3" className="fill-seat-sold stroke-ink-faint" />
          <path d="M10.5 3.5v7h-7z" className="fill-ink-faint" />
        </Entry>
        {hasOverdue && (
          <Entry entry="overdue">
            <rect x="2" y="2" width="10" height="10" rx="3" className="fill-seat-sold stroke-ink-soft" />
            <path d="M7 4v3h3" fill="none" className="stroke-ink-soft" strokeWidth="1.4" />
          </Entry>
        )}
        <Entry entry="gone">
          <rect x="2.5" y="2.5" width="9" height="9" rx="3" className="fill-seat-sold" />
        </Entry>
        {kinds.slice(0, fitting)}
      </ul>
      {kinds.length > fitting && (
        <ul className={classes(list, 'right-2 bottom-32 rounded-control bg-ground/85')}>
          {kinds.slice(fitting)}
        </ul>
      )}
    </>
  )
})

/** The strip shown below a plan that has no empty corner. It contains `children` and a button that opens the legend. */
export function LegendStrip({ children, ...legend }: MapLegendProps & { children: ReactNode }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <div className="absolute inset-x-0 bottom-0 z-1 flex h-9 any-pointer-coarse:h-13 items-center justify-between border-line border-t bg-ground px-2">
      <button
        type="button"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
        className="inline-flex h-7 any-pointer-coarse:h-11 items-center gap-1.5 rounded-control px-2 text-label text-ink-soft hover:bg-hover aria-expanded:bg-hover"
      >
        <Shapes size={15} aria-hidden />
        {counterText.legend}
      </button>
      {isOpen && <Legend place="strip" {...legend} />}
      {children}
    </div>
  )
}

/** The letters for the holds shown on the map. The corner has room for four letters per line. */
function HoldLetters({ board }: { board: Board }) {
  const rules = () => {
    const blocks = board.views.flatMap(view => Object.values(view?.blocks ?? {}))
    return [...new Set(blocks.flatMap(block => ruleOf(board.holdRules, block) ?? []))]
  }
  useBoard(board, () => JSON.stringify(rules()))
  return (
    <span aria-hidden className="grid grid-cols-[repeat(4,auto)] gap-0.5 [zoom:0.7]">
      {rules().map(rule => (
        <HoldLetter key={rule.letter} rule={rule} />
      ))}
    </span>
  )
}

function Entry({ entry, after, children }: { entry: LegendEntry; after?: ReactNode; children: ReactNode }) {
  const name = text[entry]
  const filter = useMapFilter(state => state.filter)
  const own = { by: 'entry', entry } as const
  return (
    <li className="pointer-events-auto">
      <button
        type="button"
        aria-pressed={isSame(filter, own)}
        title={mapText.bringOut(name)}
        onClick={() => toggleFilter(own)}
        className="flex min-h-6 any-pointer-coarse:min-h-11 items-center gap-1.5 whitespace-nowrap rounded-key px-2 hover:bg-hover aria-pressed:bg-ink aria-pressed:text-surface"
      >
        <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true" className="shrink-0">
          {children}
        </svg>
        {name}
        {after}
      </button>
    </li>
  )
}

/** The button that clears the highlight. It is shown only while seats are highlighted. */
export function ShowAll() {
  const isFiltered = useMapFilter(state => state.filter !== undefined)
  if (!isFiltered) return null
  return (
    <button
      type="button"
      onClick={clearFilter}
      className="absolute top-2 left-3 z-1 flex h-7 any-pointer-coarse:h-11 items-center gap-1.5 rounded-control border border-line-strong bg-surface px-2 text-meta hover:bg-hover"
    >
      <X size={14} strokeWidth={2} aria-hidden />
      {mapText.showAll}
    </button>
  )
}
