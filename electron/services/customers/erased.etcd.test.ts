import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { allUnder } from '../../cluster/etcd/all-under'
import type { Connection } from '../../cluster/etcd/model'
import { systemClock as clock } from '../../platform/clock'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { mailWrites } from '../mail/outbox'
import { finishErasures } from './erased'
import { momentOf } from './erasure'

const venue = venueForEachTest()

it('leaves no outbox entry behind when a till changes an email while a recovery is erasing it', async () => {
  const { keys } = venue
  const [about, at] = [newId(), new Date().toISOString()]
  const message = { about, mailId: 'news', kind: 'news', data: {}, queuedAt: at, changedAt: at, dueAt: at }
  const waiting = { ...message, state: 'waiting', tries: 0 } as const
  await keys.txn({ compare: [], success: mailWrites(undefined, waiting) })
  let doubting: Promise<unknown> | undefined
  const overtaken: Connection = {
    ...keys,
    async txn(...sent) {
      if (sent[0].success.some(({ op }) => op !== 'get')) {
        doubting ??= keys.txn({
          compare: [],
          success: mailWrites(waiting, { ...waiting, state: 'uncertain' }),
        })
        await doubting
      }
      return keys.txn(...sent)
    },
  }
  const moment = await momentOf({ connection: keys, clock })
  await finishErasures(overtaken, { moment, usernames: new Set([about]), orderIds: new Set() })
  expect([...(await allUnder(keys, 'mail:')), ...(await allUnder(keys, 'outbox:'))]).toEqual([])
})
