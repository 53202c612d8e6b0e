import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { scannedPaper } from '#shared/moves/moved-tickets'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { put } from '../../cluster/etcd/txn'
import { formatVersions, keyspace } from '../../data/keyspace'
import { systemClock as clock } from '../../platform/clock'
import { begun } from '../../tools/testing/begun'
import { forgetfulFromNow } from '../../tools/testing/forgetting'
import { keptInMemory } from '../../tools/testing/kept'
import { quietLog as log } from '../../tools/testing/log'
import { at, grid, movingVenue, only, sell, withoutRows } from '../../tools/testing/moving-venue'
import { refusedWith } from '../../tools/testing/refused'
import { createLostSales } from '../backups/lost-sales'
import { journalName } from '../selling/journal'
import { keepLostSales } from '../selling/journal/lost-sales'

const { venue, open, orderOf, slotsOf } = movingVenue()

describe('a sale that the cluster has lost', () => {
  async function lose(after = grid(withoutRows(1))) {
    const opened = await open(after)
    const { cashier } = opened
    const own = { terminalId: 'T02', name: 'T02', enrolledAt: new Date().toISOString(), folder: '' }
    await venue.keys.txn({
      compare: [],
      success: [put(keyspace.terminal.key('T02'), keyspace.terminal.encode(own))],
    })
    const forget = await forgetfulFromNow(venue.keys)
    const lostId = await sell(cashier, 0)
    await forget()
    await cashier.caughtUp()
    const parts = { ...cashier, terminalId: 'T02', clock, log }
    const report = async () => {
      const keeping = begun(
        keepLostSales({
          ...parts,
          journalPath: join(cashier.dataDir, journalName),
          seen: keptInMemory(),
        }),
      )
      await expect.poll(() => cashier.replica.state.lostSales.size).toBe(1)
      await keeping.close()
    }
    const bringBack = () =>
      createLostSales(parts).bringBack(cashier.seller, { operationId: newId(), terminalId: 'T02', lostId })
    return { ...opened, lostId, report, bringBack }
  }

  it('prevents its seat from being removed until it is recovered', async () => {
    const { move, report, bringBack, lostId } = await lose()
    await report()
    expect(await refusedWith('NOT_MOVED', move())).toMatchObject({ kind: 'missing-sale' })
    await bringBack()
    await move()
    expect(await slotsOf(lostId)).toEqual([10])
  })

  it('is not recovered onto a seat that has since been removed', async () => {
    const { move, report, bringBack } = await lose()
    await move()
    await report()
    expect(await refusedWith('NOT_BROUGHT_BACK', bringBack())).toMatchObject({ why: 'event' })
  })

  it('is recovered at its original price onto a seat whose zone, label and door have since changed', async () => {
    const { move, report, bringBack, lostId } = await lose(
      grid(only({ 's1-1-1': { zone: 'b', label: '1a', door: '7' } })),
    )
    await move()
    const { level } = keyspace.config
    await venue.keys.txn({
      compare: [],
      success: [put(level.key(), level.encode({ level: formatVersions.changes }))],
    })
    await report()
    await bringBack()
    expect(scannedPaper(await orderOf(lostId), { place: at(0), issue: 1 })).toMatchObject({
      is: 'valid',
      was: { placeLabel: 'Row 1, seat 1' },
      line: { placeLabel: 'Row 1, seat 1a', door: '7' },
    })
    expect((await auditKeyspace(venue.keys)).violations).toEqual([])
  })
})
