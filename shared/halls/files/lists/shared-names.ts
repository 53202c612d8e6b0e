import { type DraftSeat, groupsOf, sectionsOf } from '../draft'
import { pairsOf } from '../geometry'
import type { Reading } from '../reading'

type DraftSection = readonly DraftSeat[]

/** Venues reuse a name, such as `Left`, on several levels or in several categories. These may be different sections. */
export function partSharedNames(seats: DraftSection, reading: Reading): void {
  const shared = sectionsOf(seats).flatMap(section => {
    const by = hasLevels(section) ? ('level' as const) : ('zone' as const)
    const isSure = by === 'level' || countsAnew(section)
    return isSure || skipsRows(section) ? { section, by, isSure } : []
  })
  const names = shared.map(({ section }) => section[0].section)
  const usual = shared.some(({ isSure }) => isSure) ? 'apart' : 'together'
  if (reading.ask('shared-name', names, usual) === 'together') return
  for (const { section, by } of shared)
    for (const seat of section) if (seat[by]) seat.section = `${seat[by]} ${seat.section}`
}

const hasLevels = (section: DraftSection) =>
  section.every(seat => seat.level) && section.some(seat => seat.level !== section[0]?.level)

/** One seat listed in two zones is a mistake, but if half a zone's seats repeat, it is a separate section. */
function countsAnew(section: DraftSection): boolean {
  const smallest = groupsOf(section, seat => seat.zone).reduce(
    (least, part) => Math.min(least, part.length),
    Infinity,
  )
  const repeated = groupsOf(section, seat => `${seat.row}\n${seat.label}`).filter(same =>
    same.some(seat => seat.zone !== same[0].zone),
  )
  return repeated.length >= Math.max(2, smallest / 2)
}

/** Whether the row numbers jump where the zone changes, such as from 19 to 31. */
const skipsRows = (section: DraftSection) =>
  pairsOf(section).some(([a, b]) => a.zone !== b.zone && Number(b.row) - Number(a.row) > 2)
