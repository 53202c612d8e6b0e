import { emptyPlan, type HallPlan, type PlanSeat } from '../halls/plan'

interface GridPlanOptions {
  sections?: number
  rows: number
  seats: number
  /** Overrides a seat's fields, or omits the seat by returning `null`. `seatId` is `s<section>-<row>-<seat>`, counting from 1. */
  change?(seat: PlanSeat): Partial<PlanSeat> | null | undefined
}

/** A plan of straight rows facing a stage. Its sections are `s1`, `s2`…, laid out ten across, and its zones are `a` and `b`. */
export function gridPlan({ sections = 1, rows, seats, change }: GridPlanOptions): HallPlan {
  const from1 = (length: number) => Array.from({ length }, (_, n) => n + 1)
  const seatOf = (section: number, row: number, number: number): PlanSeat[] => {
    const seat: PlanSeat = {
      seatId: `s${section}-${row}-${number}`,
      label: String(number),
      x: ((section - 1) % 10) * (seats + 3) + number,
      y: Math.floor((section - 1) / 10) * (rows + 3) * 1.25 + row * 1.25,
      zone: 'a',
      kind: 'seat',
    }
    const changed = change?.(seat)
    return changed === null ? [] : [{ ...seat, ...changed }]
  }
  const points: [number, number][] = [
    [1, -6],
    [seats, -6],
    [seats, -2],
    [1, -2],
  ]
  return {
    ...emptyPlan,
    zones: [
      { zoneId: 'a', name: 'Front' },
      { zoneId: 'b', name: 'Back' },
    ],
    fixtures: [{ fixtureId: 'stage', kind: 'stage', label: 'Stage', points }],
    sections: from1(sections).map(section => ({
      areaId: `s${section}`,
      name: `Section ${section}`,
      rows: from1(rows).map(row => ({
        label: String(row),
        seats: from1(seats).flatMap(number => seatOf(section, row, number)),
      })),
    })),
  }
}
