import { highest, type LastDrawerNumbers } from '#shared/drawers/last-numbers'
import { safe } from '#shared/drawers/shift'
import { allUnder } from '../../cluster/etcd/all-under'
import { put } from '../../cluster/etcd/txn'
import { type DrawerNumberSeries, keyspace, seriesKey } from '../../data/keyspace'
import type { AuditLogEntry } from '../../terminal/audit-log'
import type { Uses } from '../../terminal/uses'
import { venueToday } from '../../terminal/venue-day'

type NumberSkipDependencies = Uses<'connection' | 'replica' | 'clock'>

/** Where each series lists its skipped numbers that are still unused. */
const gapLists = { lastShift: 'skippedShifts', lastMovement: 'skippedMovements', lastZ: 'skippedZ' } as const
export type DrawerSeriesName = keyof typeof gapLists

/** Marks a number from a till's journal as used. @returns false unless it is the next number or an unused skipped one */
export function takeNumber(series: DrawerNumberSeries, name: DrawerSeriesName, number: number): boolean {
  const gaps = series[gapLists[name]] ?? []
  const gap = gaps.find(({ from, to }) => from <= number && number <= to)
  if (gap) {
    const rest = [
      { ...gap, to: number - 1 },
      { ...gap, from: number + 1 },
    ].filter(({ from, to }) => from <= to)
    series[gapLists[name]] = gaps.flatMap(other => (other === gap ? rest : other))
  } else if (number === series[name] + 1) series[name] = number
  else return false
  return true
}

/** The write that advances the venue's series past `given`, and the audit record that explains the gap. */
export async function skipping(
  options: NumberSkipDependencies,
  actor: string,
  series: DrawerNumberSeries,
  given: LastDrawerNumbers,
) {
  const detail = { from: highest(series), to: highest(series, given) }
  const next: DrawerNumberSeries = { ...series, ...detail.to }
  for (const last of Object.keys(gapLists) as DrawerSeriesName[]) {
    if (next[last] === series[last]) continue
    const lost = { from: series[last] + 1, to: next[last], days: await daysInDoubt(options) }
    next[gapLists[last]] = [...(series[gapLists[last]] ?? []), lost]
  }
  const entry: AuditLogEntry = { actor, action: 'drawer-numbers-skipped', subject: seriesKey, detail }
  return { write: put(seriesKey, keyspace.series.encode(next)), entry }
}

/** The lost records belong either to a shift that is open again, or to one that began after the last known shift. */
export async function daysInDoubt({
  connection,
  replica: { state },
  clock,
}: NumberSkipDependencies): Promise<[string, string]> {
  const today = venueToday(state, clock)
  const [open] = [...state.drawers.values()]
    .flatMap(({ number, shift }) => (shift && number !== safe ? shift.day : []))
    .sort()
  if (open) return [open, today]
  const closed = (await allUnder(connection, keyspace.closing.prefix(), { keysOnly: true })).at(-1)
  return [(closed && keyspace.closing.parts(closed.key)?.[0]) ?? today, today]
}
