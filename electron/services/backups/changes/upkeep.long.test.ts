import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { sellSeat } from '../../../tools/testing/restored-trade'
import { dayMs, startRestoringVenue, untilRecovered } from '../../../tools/testing/restoring-venue'

it('drops the days covered by the oldest retained backup, but keeps the last eight weeks', async () => {
  await using venue = await startRestoringVenue()
  const days: string[] = []
  for (const [slot, daysAgo] of [100, 70, 40].entries()) {
    venue.moveClocks(-daysAgo * dayMs)
    const till = await venue.start('north')
    await sellSeat(till, slot)
    days.push(new Date(venue.clock.now()).toISOString().slice(0, 10))
    await till.stop()
    venue.moveClocks(daysAgo * dayMs)
  }

  async function expectKept(oldestBackupDaysAgo: number, kept: string[]) {
    const oldestAt = new Date(venue.clock.now() - oldestBackupDaysAgo * dayMs).toISOString()
    const { backup } = keyspace.config
    const last = { takenAt: oldestAt, terminalId: 'T09', folder: '/backups', revision: 1, bytes: 1, keys: 1 }
    await venue.keys.txn({ compare: [], success: [put(backup.key(), backup.encode({ ...last, oldestAt }))] })
    const till = await venue.start('north')
    async function journaled() {
      const names = await readdir(join(till.dataDir, 'changes'))
      return days.filter(day => names.some(name => name.startsWith(day)))
    }
    await expect.poll(journaled, untilRecovered).toEqual(kept)
    await till.stop()
    expect(await journaled()).toEqual(kept)
  }
  await expectKept(80, days.slice(1))
  await expectKept(1, days.slice(2))
}, 180_000)
