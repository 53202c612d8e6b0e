import { beforeAll, expect, it } from 'vitest'
import type { ApiOrder } from '#shared/api/http/order'
import { openShop, paid } from '../../../tools/testing/api-shop'
import { apiVenue } from '../../../tools/testing/api-tills'
import { makeKey, programAt } from '../../../tools/testing/api-venue'

const venue = apiVenue()
let shop: Awaited<ReturnType<typeof openShop>>
let books: typeof shop.call
let session: string
const made: string[] = []
const idsOf = (orders: Pick<ApiOrder, 'orderId'>[]) => orders.map(({ orderId }) => orderId)
const sell = async () => made.push((await shop.order(1, { ...paid(1), session })).orderId)

beforeAll(async () => {
  shop = await openShop(venue.till, 200)
  books = programAt(venue.till.api, await makeKey(venue.till.admin, 'read-sales'))
  const person = { name: 'Eve', email: 'eve@example.test', password: 'correct horse' }
  session = (await shop.call('POST /auth/sign-up', person)).body.session
  while (made.length < 41) await sell()
}, 60_000)

it('never skips or repeats a row in any list while orders are being sold and voided', async () => {
  for (const [call, path] of [
    [books, `/orders?eventId=${shop.eventId}&`],
    [books, '/orders?'],
    [shop.call, '/orders?'],
    [shop.call, `/orders/mine?session=${session}&`],
  ] as const) {
    const [expected, listed] = [made.toReversed(), [] as string[]]
    for (let after: string | undefined = ''; after !== undefined; ) {
      const page: { orders: ApiOrder[]; next?: string } = (
        await call(`GET ${path}after=${encodeURIComponent(after)}`)
      ).body
      listed.push(...idsOf(page.orders))
      after = page.next
      await shop.call(`POST /orders/${listed.at(-1)}/cancel`)
      await sell()
    }
    expect(listed, path).toEqual(expected)
  }
})

it('keeps the counter’s position in an event’s orders when an order on the previous page is voided', async () => {
  const find = (after?: string) =>
    venue.till.admin.orders.find({ of: { by: 'event', eventId: shop.eventId }, after })
  const { rows, next } = await find()
  const second = idsOf((await find(next)).rows)
  for (const row of [rows[0], rows.at(-1)]) {
    await shop.call(`POST /orders/${row?.orderId}/cancel`)
    expect(idsOf((await find(next)).rows)).toEqual(second)
  }
})

it('shows a key only its own orders, even when searching by number', async () => {
  const other = await openShop(venue.till)
  const order = await other.order(1)
  const byNumber = `GET /orders?number=${order.number.toLowerCase()}`
  for (const list of [byNumber, 'GET /orders', 'GET /orders/changes'])
    expect((await other.call(list)).body.orders).toEqual([order])
  expect((await shop.call(byNumber)).body.orders).toEqual([])
})

it('rejects an unknown event, and a cursor that it did not issue', async () => {
  expect((await books('GET /orders?eventId=nothing')).status).toBe(404)
  for (const list of ['/orders?', '/orders/changes?', `/orders?eventId=${shop.eventId}&`])
    expect((await books(`GET ${list}after=20`)).body.message).toContain('after: is not from an answer')
})

it('delivers each change once, even after a compaction and at a till that started later', async () => {
  await Promise.all(Array.from({ length: 103 - made.length }, sell))
  const first = (await shop.call('GET /orders/changes')).body
  expect(first).toMatchObject({ isFromStart: true, hasMore: true })
  const { orderId } = first.orders.find(({ status }: ApiOrder) => status === 'sold')
  await shop.call(`POST /orders/${orderId}/cancel`)
  await venue.keys.compact((await venue.keys.range('a', 'b', { countOnly: true })).revision)

  const there = programAt((await venue.start()).api, shop.key)
  const second = (await there(`GET /orders/changes?after=${first.position}`)).body
  expect(second).toMatchObject({ isFromStart: false, hasMore: false })
  expect(second.orders.pop()).toMatchObject({ orderId, status: 'void' })
  expect(idsOf([...first.orders, ...second.orders]).sort()).toEqual(made.toSorted())
  expect((await shop.call(`GET /orders/changes?after=${second.position}`)).body.orders).toEqual([])

  const { holdId } = (await shop.call('POST /holds', shop.tickets(1))).body
  expect((await there(`PUT /holds/${holdId}`, shop.tickets(3))).body.totalMinor).toBe(27_00)
  expect((await shop.call(`POST /holds/${holdId}/extend`)).body.totalMinor).toBe(27_00)
  await there('POST /orders', { holdId })
  expect(idsOf((await shop.call(`GET /orders/changes?after=${second.position}`)).body.orders)).toEqual([
    holdId,
  ])
}, 60_000)
