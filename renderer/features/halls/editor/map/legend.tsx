import { type ReactNode, useMemo } from 'react'
import { type HallPlan, type PlanSeat, seatsIn } from '#shared/halls/plan'
import { count, planText } from '../../../../ui/text'
import { editorText } from '../../../../ui/text/later'
import { colourOf } from './zone-colours'

const seat = <rect x="1.5" y="1.5" width="11" height="11" rx="3" />
const round = <circle cx="7" cy="7" r="6" />

/** The symbols that the map draws on seats. */
const seatIcons = {
  seat,
  wheelchair: (
    <>
      {round}
      <circle cx="7" cy="7" r="2.6" />
    </>
  ),
  companion: (
    <>
      {round}
      <circle cx="7" cy="7" r="1" fill="currentColor" />
    </>
  ),
  'restricted-view': (
    <>
      {seat}
      <path d="M4.5 9.5l5-5" />
    </>
  ),
  held: (
    <>
      {seat}
      <path d="M4.8 4.8l4.4 4.4m0-4.4l-4.4 4.4" />
    </>
  ),
  removable: <g strokeDasharray="2 2">{seat}</g>,
}
type SeatIconName = keyof typeof seatIcons

export function SeatIcon({ name, colour }: { name: SeatIconName; colour?: string }) {
  return (
    <svg
      width="14"
      height="14"
      aria-hidden="true"
      fill={colour ?? 'none'}
      stroke={colour ?? 'currentColor'}
      strokeWidth="1.2"
      className="shrink-0"
    >
      {seatIcons[name]}
    </svg>
  )
}

/** Counts the seats per zone and per symbol. */
export function tallyOf(plan: HallPlan) {
  const zones = new Map<string | undefined, number>()
  const marks = { seat: 0, wheelchair: 0, companion: 0, 'restricted-view': 0, held: 0, removable: 0 }
  for (const { seat } of seatsIn(plan)) {
    zones.set(seat.zone, (zones.get(seat.zone) ?? 0) + 1)
    marks[seat.kind]++
    if (seat.heldFor) marks.held++
    if (seat.isRemovable) marks.removable++
  }
  return { zones, marks }
}

export const markNames = {
  wheelchair: planText.kinds.wheelchair,
  companion: planText.kinds.companion,
  'restricted-view': planText.kinds['restricted-view'],
  held: editorText.marks.held,
  removable: editorText.marks.removable,
}
export const marks = Object.keys(markNames) as (keyof typeof markNames)[]

export const hasMark = (seat: PlanSeat, mark: (typeof marks)[number]): boolean =>
  mark === 'held'
    ? seat.heldFor !== undefined
    : mark === 'removable'
      ? seat.isRemovable === true
      : seat.kind === mark

/** The zones and symbols used in a plan, each with its seat count. */
export function Legend({ plan }: { plan: HallPlan }) {
  const tally = useMemo(() => tallyOf(plan), [plan])
  const entry = (key: string, icon: ReactNode, name: string, seats = 0) =>
    seats > 0 && (
      <li key={key} className="flex items-center gap-1.5">
        {icon}
        {name}
        <span className="figures text-ink-faint">{count(seats)}</span>
      </li>
    )
  return (
    <ul className="flex max-h-14 shrink-0 flex-wrap gap-x-4 gap-y-1 overflow-y-auto px-3 py-1.5 text-ink-soft text-meta empty:hidden">
      {plan.zones.map((zone, place) =>
        entry(
          `zone ${zone.zoneId}`,
          <SeatIcon name="seat" colour={colourOf(zone, place)} />,
          zone.name,
          tally.zones.get(zone.zoneId),
        ),
      )}
      {marks.map(mark => entry(mark, <SeatIcon name={mark} />, markNames[mark], tally.marks[mark]))}
    </ul>
  )
}
