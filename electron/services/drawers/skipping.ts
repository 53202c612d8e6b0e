import { highest, type LastNumbers } from '#shared/drawers/last-numbers'
import { safe } from '#shared/drawers/shift'
import { allUnder } from '../../cluster/etcd/all-under'
import { put } from '../../cluster/etcd/txn'
import { keyspace, type Series, seriesKey } from '../../data/keyspace'
import type { Entry } from '../../terminal/audit-log'
import type { Uses } from '../../terminal/uses'
import { venueToday } from '../../terminal/venue-day'

type Options = Uses<'connection' | 'replica' | 'clock'>

/** The write that moves the venue's series past `given`, and the audit record that explains the gap. */
export async function skipping(options: Options, actor: string, series: Series, given: LastNumbers) {
  const detail = { from: highest(series), to: highest(series, given) }
  const next: Series = { ...series, ...detail.to }
  for (const [last, list] of [
    ['lastZ', 'skippedZ'],
    ['lastMovement', 'skippedMovements'],
  ] as const) {
    if (next[last] === series[last]) continue
    const lost = { from: series[last] + 1, to: next[last], days: await daysInDoubt(options) }
    next[list] = [...(series[list] ?? []), lost]
  }
  const entry: Entry = { actor, action: 'drawer-numbers-skipped', subject: seriesKey, detail }
  return { write: put(seriesKey, keyspace.series.encode(next)), entry }
}

/** What was lost belongs to a shift that is open again, or to one that began after the last that is known. */
export async function daysInDoubt({
  connection,
  replica: { state },
  clock,
}: Options): Promise<[string, string]> {
  const today = venueToday(state, clock)
  const [open] = [...state.drawers.values()]
    .flatMap(({ number, shift }) => (shift && number !== safe ? shift.day : []))
    .sort()
  if (open) return [open, today]
  const closed = (await allUnder(connection, keyspace.closing.prefix(), { keysOnly: true })).at(-1)
  return [(closed && keyspace.closing.parts(closed.key)?.[0]) ?? today, today]
}
