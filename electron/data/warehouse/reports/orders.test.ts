import { expect, it } from 'vitest'
import { goods } from '../schema/books'
import { orders, tickets } from '../schema/tables'
import { openStore } from '../store'
import { readReport } from './read'

it('lists the latest orders and totals the rest when there are many', async () => {
  const store = await openStore(':memory:', 'UTC')
  const own = Array.from({ length: 6_000 }, (_, n) => ({
    order_id: `order-${n}`,
    number: `T01-${n}`,
    currency: 'EUR',
    status: 'sold',
    happened_at: n * 1_000,
    day: 0,
    quantity: 1,
    paid_minor: 10,
  }))
  await store.clear()
  await store.write([orders, tickets].map(table => ({ table, gone: [], rows: own })))
  const rows = await readReport(store, 'orders', { from: '1970-01-01', until: '1970-01-01' })
  store.close()
  expect(rows[0]?.slice(0, 2)).toEqual(['order-5999', 'T01-5999'])
  expect(rows).toHaveLength(5_001)
  expect(rows.at(-1)).toEqual([null, 'Earlier orders', null, null, null, 1_000, 10_000, 0, 0, 10_000])
})

it('lists the orders behind an extra, with its amount', async () => {
  const store = await openStore(':memory:', 'UTC')
  const rows = ['gift', 'article'].map((kind, n) => ({
    order_id: kind,
    kind,
    name: 'Poster',
    currency: 'EUR',
    day: 0,
    paid_minor: n + 1,
  }))
  await store.clear()
  await store.write([orders, goods].map(table => ({ table, gone: [], rows })))
  const behind = async (extra: string) =>
    (await readReport(store, 'orders', { from: '1970-01-01', until: '1970-01-01', extra })).map(row => [
      row[0],
      row.at(-1),
    ])
  expect([await behind('gift-cards'), await behind('Poster')]).toEqual([[['gift', 1]], [['article', 2]]])
  store.close()
})
