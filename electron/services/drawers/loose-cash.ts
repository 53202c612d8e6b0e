import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { looseCashOf } from '#shared/drawers/loose-cash'
import { type Shift, tillsOf } from '#shared/drawers/shift'
import { coded } from '#shared/languages/coded'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { carryOut } from './carry-out'
import { movementDetail } from './movements'
import type { DrawerOperator, DrawerOptions } from './options'
import { readDays, readSince } from './records'
import { requireReach } from './shifts'

/** The postings that the shift's tills made on the shift's day while they had no tray. */
export const readPostedOutside = async (connection: Connection, shift: Shift) =>
  (await readSince(connection, tillsOf(shift), shift.day)).filter(
    ({ posting }) => !posting.shift && posting.day === shift.day,
  )

/** The cash that was posted without a tray and has not yet been assigned to a drawer. */
export async function readLooseCash(connection: Connection, shift: Shift, revision?: number) {
  const moved = await readDays(connection, keyspace.movement, [shift.day, shift.day], revision)
  return looseCashOf(await readPostedOutside(connection, shift), moved.map(keyspace.movement.read))
}

export const createLooseCash = (options: DrawerOptions): Service<'drawers', 'takeIn', DrawerOperator> => ({
  takeIn: (by, { operationId, shift: mark, till, currency, amountMinor }) =>
    carryOut(options, by, operationId, async (cash, revision) => {
      const shift = cash.shift(mark)
      requireReach(by, shift, options.terminalId)
      const loose = await readLooseCash(options.connection, shift, revision)
      if (loose.find(cash => cash.till === till && cash.currency === currency)?.amountMinor !== amountMinor)
        throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.drawers() })
      const { drawer, day } = shift
      const movement = cash.move(
        { kind: 'no-shift', drawer, currency, amountMinor: Math.abs(amountMinor), reason: '', takenAt: till },
        { [amountMinor > 0 ? 'to' : 'from']: shift, day },
      )
      return { action: 'cash-moved', drawer, detail: movementDetail(movement), result: undefined }
    }),
})
