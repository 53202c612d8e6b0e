import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { makeKey, newEvent, programAt, serveApi } from '../../../tools/testing/api-venue'
import { closeWith, openShift, sellFor, settlementAt } from '../../../tools/testing/drawer-venue'
import {
  booksOf,
  filesUnder,
  reserveSeat,
  sellSeat,
  shopOrder,
  step,
} from '../../../tools/testing/restored-trade'
import { missingAt, startRestoringVenue, untilRecovered } from '../../../tools/testing/restoring-venue'
import { cash } from '../../../tools/testing/terminal'

it('recovers every kind of change automatically, so that nothing can happen twice', async () => {
  await using venue = await startRestoringVenue()
  const [north, south] = [await venue.start('north'), await venue.start('south')]
  const api = await serveApi(north.page)
  const shop = programAt(api, await makeKey(north.page, 'sell'))
  const planner = programAt(api, await makeKey(north.page, 'make-events'))
  const revoked = await makeKey(north.page, 'customers')
  const shift = await openShift(north.page, 1, 100_00)
  const reserved = await reserveSeat(venue, south, 0)
  const refunded = await sellSeat(north, 1)
  await north.page.codes.issueGift({ ...step(), code: 'GIFT', amountMinor: 40_00, currency: 'EUR' })
  const erin = { username: newId(), name: 'Erin Quill', email: 'erin.quill@example.org' }
  await south.page.customers.create(erin)
  const backup = await venue.backUp()

  await north.page.orders.collect({ ...step(), orderId: reserved.orderId, payments: cash(40_00) })
  await north.page.orders.void({ ...step(), orderId: refunded.orderId, reason: 'The wrong day' })
  const byGift = [{ method: 'gift' as const, amountMinor: 40_00, code: 'GIFT' }]
  await sellSeat(south, 2, { payments: byGift })
  const ordered = await shop('POST /orders', shopOrder, 'first')
  expect(ordered).toMatchObject({ status: 200 })
  expect(await planner('POST /events', newEvent('A Talk'))).toMatchObject({ status: 200 })
  await north.page.drawers.move({
    ...step(),
    shift,
    kind: 'drop',
    amountMinor: 50_00,
    currency: 'EUR',
    reason: '',
  })
  await closeWith(north.page, shift, 90_00)
  await openShift(north.page, 1, 20_00)
  await sellFor(north.page, 'cash')
  await north.page.reports.settle({ ...(await settlementAt(north.page, 4)), paidBy: 'transfer' })
  const hers = await reserveSeat(venue, south, 3, { buyer: erin.username, customerName: erin.name })
  await north.page.orders.collect({ ...step(), orderId: hers.orderId, payments: cash(40_00) })
  const journals = () => filesUnder([north, south], /\.ndjson$/)
  await expect.poll(journals).toContain('Quill')
  await north.page.customerRecords.erase({ ...step(), username: erin.username })
  await expect.poll(journals, untilRecovered).not.toMatch(/quill/i)
  await north.page.apiKeys.revoke({ keyId: revoked.keyId })
  const { position } = (await shop('GET /orders/changes')).body
  const before = await booksOf(venue)
  const trail = await venue.stored('audit:')

  await venue.replaceBy(backup)
  // The backup contains the API key and the person. They must not reappear, even briefly.
  const answers = new Set<number>()
  const spy = async () => answers.add((await programAt(api, revoked)('GET /customers?text=Erin')).status)
  let isOver = false
  const over = venue.recovered().finally(() => {
    isOver = true
  })
  while (!isOver) await spy()
  await over
  expect([...answers].filter(status => status !== 401 && status !== 503)).toEqual([])

  const nothing = { sales: [], conflicts: [], locks: [], tills: [] }
  for (const till of [north, south]) await expect.poll(() => missingAt(till), untilRecovered).toEqual(nothing)
  expect(await booksOf(venue)).toEqual(before)
  expect(await venue.stored('audit:')).toMatchObject(trail)
  expect(JSON.stringify(await venue.stored())).not.toMatch(/quill/i)
  await expect(sellSeat(south, 0)).rejects.toMatchObject({ code: 'SEAT_TAKEN' })
  await expect(sellSeat(south, 5, { payments: byGift })).rejects.toMatchObject({ code: 'GIFT_TOO_LOW' })
  const again = await shop('POST /orders', shopOrder, 'first')
  expect([again.body, again.headers.get('idempotent-replayed')]).toEqual([ordered.body, 'true'])
  expect((await shop(`GET /orders/changes?after=${position}`)).body).toMatchObject({
    isFromStart: true,
    orders: [ordered.body],
  })
  expect((await sellSeat(north, 6)).number).toBe('T01-000003')
}, 180_000)
