import { expect, it } from 'vitest'
import { put } from '../cluster/txn'
import { keyspace } from '../keyspace'
import { houseForEachTest } from '../testing/house-for-each-test'
import { readHouseInBackup } from './house-marks'

const house = houseForEachTest({ audited: false })
const manager = { username: 'mira', name: 'Mira', role: 'manager' as const }

it('does not take a record that is dated in the future for a backup’s last change', async () => {
  for (const id of ['T01', 'T02'])
    await (await house.start(id)).customers.create(manager, { username: `of-${id}`, name: 'Somebody' })
  const { kvs } = await house.keys.range('audit:', 'audit;')
  const [right, ahead] = kvs.map(kv => keyspace.audit.read(kv))
  if (!ahead || !kvs[1]) throw new Error('Two records were expected')
  const value = keyspace.audit.encode({ ...ahead, at: '2999-01-01T00:00:00.000Z' })
  await house.keys.txn({ compare: [], success: [put(kvs[1].key, value)] })
  expect(await readHouseInBackup(house.keys)).toMatchObject({ lastAt: right?.at })
})
