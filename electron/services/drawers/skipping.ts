import { highest, type LastDrawerNumbers } from '#shared/drawers/last-numbers'
import { safe } from '#shared/drawers/shift'
import { allUnder } from '../../cluster/etcd/all-under'
import { put } from '../../cluster/etcd/txn'
import { type DrawerNumberSeries, keyspace, seriesKey } from '../../data/keyspace'
import type { AuditLogEntry } from '../../terminal/audit-log'
import type { Uses } from '../../terminal/uses'
import { venueToday } from '../../terminal/venue-day'

type NumberSkipDependencies = Uses<'connection' | 'replica' | 'clock'>

/** The write that advances the venue's series past `given`, and the audit record that explains the gap. */
export async function skipping(
  options: NumberSkipDependencies,
  actor: string,
  series: DrawerNumberSeries,
  given: LastDrawerNumbers,
) {
  const detail = { from: highest(series), to: highest(series, given) }
  const next: DrawerNumberSeries = { ...series, ...detail.to }
  for (const [last, list] of [
    ['lastZ', 'skippedZ'],
    ['lastMovement', 'skippedMovements'],
  ] as const) {
    if (next[last] === series[last]) continue
    const lost = { from: series[last] + 1, to: next[last], days: await daysInDoubt(options) }
    next[list] = [...(series[list] ?? []), lost]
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
