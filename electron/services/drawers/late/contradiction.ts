import type { ConflictReason } from '#shared/backups/recovery'
import { isReversible, type Movement } from '#shared/drawers/movement'
import { isSameShift, safe } from '#shared/drawers/shift'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace, prefixEnd } from '../../../data/keyspace'
import { readRange } from '../records'

/** A movement's end at a tray. Undefined if it involves only the safe. */
export const trayEndOf = ({ from, to }: Movement) => [from, to].find(end => end && end.drawer !== safe)

/** Why a late till's manual movement must not be recovered, even if its shift is open. */
export async function contradictionOf(
  connection: Connection,
  late: Movement,
): Promise<ConflictReason | undefined> {
  const { movement } = keyspace
  const since = (await readRange(connection, movement.prefix(late.day), prefixEnd(movement.prefix()))).map(
    movement.read,
  )
  const tray = trayEndOf(late)
  const alike = since.filter(
    other =>
      (['kind', 'drawer', 'currency', 'amountMinor'] as const).every(field => other[field] === late[field]) &&
      (!tray || isSameShift(tray, trayEndOf(other))),
  )
  if (late.reverses)
    return alike.some(other => other.number === late.reverses && isReversible(other, since))
      ? undefined
      : { why: 'missing' }
  // Someone has probably re-entered the movement from its slip.
  const again = alike.find(
    ({ at, terminalId }) => Date.parse(at) > Date.parse(late.at) && terminalId !== late.terminalId,
  )
  return again && { why: 'repeated', terminalId: again.terminalId, number: again.number }
}
