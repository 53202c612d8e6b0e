import { folded } from '../../base/folded'
import { type HallPlan, type PlanSeat, seatsIn } from '../plan'
import { lineReader } from './lines'
import { readHall, type UsualNames } from './reading'
import type { Vocabulary } from './rules'

/** Compares typed lines with the `earlier` lines from which a plan was drawn. */
export function lineKeeper(vocabularies: readonly Vocabulary[], names: UsualNames) {
  const readLine = lineReader(vocabularies)

  /** The lines of each area, beginning with the area's name. */
  function byArea(text: string): Map<string, string[]> {
    const lines = text.split(/\r\n?|\n/).filter(line => line.trim())
    const readings = lines.map(readLine)
    const areas = new Map<string, string[]>()
    for (const [n, name] of readHall(readings, names).areaNames.entries()) {
      const lacksName = name !== '' && readings[n]?.usual[0]?.heading === undefined
      const before = areas.get(folded(name)) ?? (lacksName ? [`${name}:`] : [])
      areas.set(folded(name), [...before, lines[n] ?? ''])
    }
    return areas
  }

  function stillDrawn(earlier: string, { sections, standing }: HallPlan) {
    const drawn = new Set([...sections, ...standing].map(({ name }) => folded(name)))
    return [...byArea(earlier)].filter(([name]) => drawn.has(name))
  }

  return {
    /** The typed lines, plus the earlier lines for the plan's other areas. */
    completed(earlier: string, typed: string, plan: HallPlan): string {
      const kept = stillDrawn(earlier, plan)
      const retyped = byArea(typed)
      if (kept.every(([name]) => retyped.has(name))) return typed
      return [...new Map([...kept, ...retyped]).values()].flat().join('\n')
    },
    /** The folded names of the plan's areas whose lines are unchanged. */
    unchanged(earlier: string, typed: string, plan: HallPlan): Set<string> {
      const retyped = byArea(typed)
      const textOf = (lines: string[] = []) => lines.map(line => line.trim()).join('\n')
      return new Set(
        stillDrawn(earlier, plan).flatMap(([name, lines]) =>
          textOf(lines) === textOf(retyped.get(name)) ? name : [],
        ),
      )
    },
  }
}

const losses =
  (loses: (seat: PlanSeat, next: PlanSeat | undefined) => boolean) =>
  (before: HallPlan, after: HallPlan): { name: string; count: number }[] => {
    const staying = new Map([...seatsIn(after)].map(({ seat }) => [seat.seatId, seat]))
    return before.sections.flatMap(({ name, rows }) => {
      const count = rows
        .flatMap(row => row.seats)
        .filter(seat => loses(seat, staying.get(seat.seatId))).length
      return count > 0 ? { name, count } : []
    })
  }

/** The sections that lose seats from one plan to the next, and how many. */
export const seatsLost = losses((_, next) => !next)

const marks = ['kind', 'zone', 'heldFor', 'viewNote', 'door', 'grade', 'isRemovable'] as const

/** The sections in which remaining seats lose a mark or their price zone, with the number of seats affected. */
export const marksLost = losses(
  (seat, next) =>
    next !== undefined &&
    marks.some(mark => seat[mark] && seat[mark] !== 'seat' && seat[mark] !== next[mark]),
)
