import { deflateRawSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { allUnder } from '../../../cluster/etcd/all-under'
import { keyspace } from '../../../data/keyspace'
import { startFoyer } from '../../../tools/testing/foyer'

const file = JSON.stringify({
  'user:ida': { name: 'Ida Varga', email: 'ida@example.org', password: 'a long secret', role: 'user' },
  'event:1': { name: 'Fado', description: '', location: 'Porto', type: 'concert', date: '04/05/2099 20:00' },
  'ticket:1:pink': { total_quantity: 5, current_quantity: 3, price: 10 },
  'purchase:ida:1': [{ date: '2024-03-14 13:45:00', tickets: [{ type: 'pink', quantity: 2 }] }],
  'favourite:nobody': ['1'],
})
const packedOf = (text: string) => deflateRawSync(text).toString('base64')

it('previews, imports and undoes TickETCD’s data for the page', async () => {
  await using foyer = await startFoyer(async () => {})
  const { imports } = foyer.staff
  const orders = async () => (await allUnder(foyer.keys, keyspace.order.prefix())).length
  const packed = packedOf(file)
  for (const bad of [packedOf(file.slice(0, 200)), 'AAAA'])
    expect(await imports.bringShop({ packed: bad, isTrial: false })).toMatchObject({ state: 'unreadable' })
  expect(await imports.bringShop({ packed, isTrial: true })).toMatchObject({
    state: 'tried',
    users: 1,
    purchases: 1,
    questions: [{ id: 'date-order' }, { id: 'unknown-user' }],
  })
  expect(await orders()).toBe(0)

  const bring = () => imports.bringShop({ packed, isTrial: false, dates: 'month-first' })
  expect(await bring()).toMatchObject({
    state: 'written',
    events: [{ start: expect.stringMatching(/^2099-04-05/) }],
  })
  expect([(await bring()).state, await orders()]).toEqual(['known', 1])
  expect((await imports.list({})).shops).toMatchObject([{ importId: 'TCD1', state: 'done' }])
  expect([await imports.takeShopBack({ importId: 'TCD1' }), await orders()]).toEqual([
    { isBuiltOn: false },
    0,
  ])
})
