import type { SeatPlan } from '../../../seat-plan/plan'
import type { ReportRow } from '../rules/table'

/** A seat's sales over all the dates for which it was on sale. `average` is 0 if the seat was only ever given away. */
interface SeatFigures {
  dates: number
  sold: number
  full: number
  average: number
}

export const seatFigures = ['full', 'average'] as const
export type SeatFigure = (typeof seatFigures)[number]

/** The dates of a run that share a plan. `eventId` and `starts` refer to the last of them. */
export interface RunPlan {
  eventId: string
  starts: string
  dates: number
  /** The packed seats of each area. */
  areas: Map<string, string>
}

/** @param rows the rows of the `run-seats` report */
export function plansOf(rows: readonly ReportRow[]): RunPlan[] {
  const plans = new Map<string, RunPlan>()
  for (const row of rows) {
    const [eventId = '', starts = '', dates, areaId = '', seats = ''] = row.map(String)
    const plan = plans.get(eventId) ?? { eventId, starts, dates: Number(dates), areas: new Map() }
    plan.areas.set(areaId, seats)
    plans.set(eventId, plan)
  }
  return [...plans.values()]
}

/** The figures for each seat, in the order of the plan's seat indexes. */
export function figuresOn(plan: SeatPlan, run: RunPlan): SeatFigures[] {
  const seats = Array<SeatFigures>(plan.count).fill({ dates: run.dates, sold: 0, full: 0, average: 0 })
  for (const { areaId, indexOfSlot } of plan.areas) {
    const packed: [number, number, number, number, number][] = JSON.parse(run.areas.get(areaId) ?? '[]')
    for (const [slot, dates, sold, comps, sales] of packed) {
      const index = indexOfSlot[slot] ?? -1
      const average = sold > comps ? Math.round(sales / (sold - comps)) : 0
      if (index >= 0) seats[index] = { dates, sold, full: sold / (dates || 1), average }
    }
  }
  return seats
}

const shades = 5

/**
 * Divides the sold seats into five equal bands, from the highest value (shade 0) to the lowest.
 * @returns `steps`: the shades in use, each with its range of values
 */
export function shadesOf(seats: readonly SeatFigures[], figure: SeatFigure) {
  const values = seats
    .filter(({ sold }) => sold > 0)
    .map(seat => seat[figure])
    .sort((one, other) => other - one)
  const [most = 0, least = 0] = [values[0], values.at(-1)]
  const shadeOf = (value: number) =>
    Math.min(shades - 1, Math.floor(((most - value) / (most - least || 1)) * shades))
  const steps = [...new Set(values.map(shadeOf))].map(shade => {
    const own = values.filter(value => shadeOf(value) === shade)
    return { shade, seats: own.length, range: [own.at(-1) ?? 0, own[0] ?? 0] }
  })
  return { shadeOf, steps }
}
