import type { Movement } from '#shared/drawers/movement'
import { reportOf } from '#shared/drawers/report'
import { type Drawer, isSameShift, markOf, safe } from '#shared/drawers/shift'
import type { Connection } from '../../../cluster/etcd/model'
import { drawerKey, keyspace, type LateStep, movementKey, noSeries, seriesKey } from '../../../data/keyspace'
import { chainHash } from '../../../data/keyspace/audit-chain'
import { widened } from '../cash-book'
import { readRecords } from '../records'
import { takeNumber } from '../skipping'
import { contradictionOf, trayEndOf } from './contradiction'

/**
 * Fits a late till's drawer step to the two keys that all drawers share: the number series and the safe. With these
 * values, the step can be replayed with its audit record, so its Z report stays exactly as it was printed.
 * @returns the values to write instead of the journal's, by key; undefined if the step does not fit
 */
export async function mergedStep(
  connection: Connection,
  step: LateStep,
): Promise<Map<string, string> | undefined> {
  const { action, mark, movements } = step
  const drawerNow = async (number: number): Promise<Drawer | undefined> => {
    const kv = await connection.get(drawerKey(number))
    return kv && keyspace.drawer.edit(kv)
  }
  const kv = await connection.get(seriesKey)
  const series = { ...(kv ? keyspace.series.edit(kv) : noSeries) }
  const values = new Map<string, string>()
  if (action === 'shift-opened' && !takeNumber(series, 'lastShift', mark.number)) return undefined

  const [moved] = action === 'cash-moved' ? movements : []
  const tray = moved && trayEndOf(moved)
  if (tray && !isSameShift(tray, (await drawerNow(tray.drawer))?.shift)) return undefined
  if (moved && (await contradictionOf(connection, moved))) return undefined
  if (!movements.every(({ number }) => takeNumber(series, 'lastMovement', number))) return undefined

  const safeEnd = movements.flatMap(({ from, to }) => [from, to]).find(end => end?.drawer === safe)
  const safeNow = safeEnd && (await drawerNow(safe))
  if (safeEnd && safeNow?.shift) {
    const { shift } = safeNow
    // A manual movement's audit record names the safe's shift, so it cannot move to another.
    if (moved && !isSameShift(safeEnd, shift)) return undefined
    const movedOn = movements.reduce((days, { day }) => widened(days, day), shift.movedOn)
    values.set(
      drawerKey(safe),
      keyspace.drawer.encode({ ...safeNow, shift: { ...shift, state: 'open', movedOn } }),
    )
    const current = (end: Movement['to']) => (end?.drawer === safe ? markOf(shift) : end)
    for (const late of movements)
      values.set(
        movementKey(late),
        keyspace.movement.encode({ ...late, from: current(late.from), to: current(late.to) }),
      )
  } else if (safeEnd && !takeNumber(series, 'lastShift', safeEnd.number)) return undefined

  if (action === 'shift-closed' && step.closing) {
    const { z, shift, report, hash, previousHash } = step.closing
    if (z > series.lastZ && previousHash !== series.zHash) return undefined
    // A movement does not always write its drawer's key, so only the figures show that nothing was added.
    if (chainHash(reportOf(shift, await readRecords(connection, shift))) !== chainHash(report))
      return undefined
    if (!takeNumber(series, 'lastZ', z)) return undefined
    if (z === series.lastZ) series.zHash = hash
  }
  return values.set(seriesKey, keyspace.series.encode(series))
}
