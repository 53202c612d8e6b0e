import { expect, it, onTestFinished } from 'vitest'
import type { Connection } from '../../../cluster/etcd/model'
import { readKeys } from '../../../cluster/etcd/read-keys'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { createReplica } from '../../../data/replica'
import { quietLog as log } from '../../../tools/testing/log'
import { booksOf, sellSeat } from '../../../tools/testing/restored-trade'
import { startRestoringVenue } from '../../../tools/testing/restoring-venue'
import { openChangeJournal } from '../changes/journal'
import { gated } from './gate'
import { handIn, lackedBy } from './hand-in'
import { replay } from './replay'
import { nextRestoreEpoch, readRestoreEpoch, writeRestoreEpoch } from './restore-epoch'

it('writes nothing into a cluster that was restored again between two changes', async () => {
  await using venue = await startRestoringVenue()
  const { keys, clock } = venue
  const till = await venue.start('north')
  const backup = await venue.backUp()
  const ofBackup = await booksOf(venue)
  for (const slot of [0, 1]) await sellSeat(till, slot)
  const sold = await booksOf(venue)
  await till.stop()
  await venue.replaceBy(backup)
  const restored = await readRestoreEpoch(keys)
  const restoreEpoch = await nextRestoreEpoch(keys, restored.era ?? expect.unreachable(), restored)
  await writeRestoreEpoch(keys, restored, restoreEpoch)
  const reading = { ...(await readRestoreEpoch(keys)), era: restoreEpoch }
  const journal = openChangeJournal(till.dataDir, 'command', log)
  await handIn(keys, reading, (await lackedBy(keys, restoreEpoch, journal)).changes)
  const replica = createReplica({ connection: keys, log, now: clock.now })
  onTestFinished(() => replica.close())

  let restoring: Promise<unknown> | undefined
  const txn: Connection['txn'] = async (...asked) => {
    await restoring
    return keys.txn(...asked)
  }
  const connection = Object.create(keys, { txn: { value: txn } })
  const isDone = await replay({ connection, replica, clock, log }, reading, ({ action }) => {
    if (action === 'sale') restoring ??= venue.replaceBy(backup).then(() => readRestoreEpoch(keys))
  })
  expect([isDone, await booksOf(venue)]).toEqual([false, ofBackup])
  await venue.start('north')
  expect(await booksOf(venue)).toEqual(sold)
})

it('rereads a large set of keys if the gate closed while they were being read', async () => {
  await using venue = await startRestoringVenue()
  const key = keyspace.recovered.key('late')
  let passes = 0
  const connection = gated(venue.keys, {
    isClosed: () => passes === 1,
    async pass() {
      if (++passes === 2)
        await venue.keys.txn({ compare: [], success: [put(key, keyspace.recovered.encode({}))] })
    },
  })
  expect([...(await readKeys(connection, [key])).keys()]).toEqual([key])
})
