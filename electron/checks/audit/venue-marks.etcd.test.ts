import { expect, it } from 'vitest'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import { readVenueInBackup } from './venue-marks'

const venue = venueForEachTest({ audited: false })
const manager = { username: 'mira', name: 'Mira', role: 'manager' as const }

it('does not treat a future-dated record as a backup’s last change', async () => {
  for (const id of ['T01', 'T02'])
    await (await venue.start(id)).customers.create(manager, { username: `of-${id}`, name: 'Somebody' })
  const { kvs } = await venue.keys.range('audit:', 'audit;')
  const [right, ahead] = kvs.map(kv => keyspace.audit.read(kv))
  if (!ahead || !kvs[1]) throw new Error('Two records were expected')
  const value = keyspace.audit.encode({ ...ahead, at: '2999-01-01T00:00:00.000Z' })
  await venue.keys.txn({ compare: [], success: [put(kvs[1].key, value)] })
  expect(await readVenueInBackup(venue.keys)).toMatchObject({ lastAt: right?.at })
})
