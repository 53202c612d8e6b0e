import { folded } from '../../base/folded'
import { type HallPlan, seatsIn } from '../plan'
import { lineReader } from './lines'
import { readHall, type UsualNames } from './reading'
import type { Vocabulary } from './rules'

/** Returns a function that completes typed lines with the `earlier` ones of the plan's other areas. */
export function lineKeeper(vocabularies: readonly Vocabulary[], names: UsualNames) {
  const readLine = lineReader(vocabularies)

  /** The lines of each area, beginning with its name. */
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

  return (earlier: string, typed: string, { sections, standing }: HallPlan): string => {
    const drawn = new Set([...sections, ...standing].map(({ name }) => folded(name)))
    const kept = [...byArea(earlier)].filter(([name]) => drawn.has(name))
    const retyped = byArea(typed)
    if (kept.every(([name]) => retyped.has(name))) return typed
    return [...new Map([...kept, ...retyped]).values()].flat().join('\n')
  }
}

/** The sections that lose seats from one plan to the next, and how many. */
export function seatsLost(before: HallPlan, after: HallPlan): { name: string; count: number }[] {
  const staying = new Set([...seatsIn(after)].map(({ seat }) => seat.seatId))
  return before.sections.flatMap(({ name, rows }) => {
    const count = rows.flatMap(row => row.seats).filter(({ seatId }) => !staying.has(seatId)).length
    return count > 0 ? { name, count } : []
  })
}
