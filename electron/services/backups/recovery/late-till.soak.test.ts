import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import { makeKey, programAt, serveApi } from '../../../tools/testing/api-venue'
import { closeWith, openShift, settlementAt } from '../../../tools/testing/drawer-venue'
import { firstOf } from '../../../tools/testing/foyer'
import {
  booksOf,
  filesUnder,
  reserveSeat,
  sellSeat,
  shopOrder,
  step,
} from '../../../tools/testing/restored-trade'
import {
  dayMs,
  missingAt,
  type RestoringVenue,
  startRestoringVenue,
  untilRecovered,
} from '../../../tools/testing/restoring-venue'
import { startAppProcess } from '../../../tools/testing/started-process'
import { cash } from '../../../tools/testing/terminal'

/** Restores a backup while the only running till has seen none of the later changes. */
async function restoreWithout(venue: RestoringVenue, backup: string) {
  await venue.replaceBy(backup)
  return venue.start('south')
}

const locked = (kind: string) => ({ code: 'LOCKED_AFTER_RESTORE', data: { kind } })
const erin = () => ({ username: newId(), name: 'Erin Quill', email: 'erin.quill@example.org' })

it('prefers newer changes when a till returns a week later, recovers the rest, and locks anything where money could move twice', async () => {
  await using venue = await startRestoringVenue()
  venue.moveClocks(-7 * dayMs)
  const away = await venue.start('away')
  const shift = await openShift(away.page, 1, 10_00)
  const { orderId, payments: paid } = await sellSeat(away, 0)
  await away.page.codes.issueGift({ ...step(), code: 'GIFT', amountMinor: 40_00, currency: 'EUR' })
  const revoked = await makeKey(away.page, 'customers')
  const person = erin()
  await away.page.customers.create(person)
  const backup = await venue.backUp()
  const untouched = await sellSeat(away, 1)
  const payments = [{ method: 'gift' as const, amountMinor: 40_00, code: 'GIFT' }]
  const clashing = await sellSeat(away, 2, { payments })
  await away.page.orders.void({ ...step(), orderId, reason: 'The wrong day' })
  await closeWith(away.page, shift, 50_00)
  await away.page.reports.settle({ ...(await settlementAt(away.page, 2)), paidBy: 'transfer' })
  await away.page.customerRecords.erase({ ...step(), username: person.username })
  await away.page.apiKeys.revoke({ keyId: revoked.keyId })
  await away.stop()

  let south = await restoreWithout(venue, backup)
  const since = await reserveSeat(venue, south, 2, { buyer: person.username, customerName: person.name })
  await south.page.orders.collect({ ...step(), orderId: since.orderId, payments: cash(40_00) })
  await south.page.orders.correctTendered({
    ...step(),
    orderId,
    paymentId: paid[0]?.paymentId ?? '',
    tenderedMinor: 50_00,
    reason: 'Mistyped',
  })
  await south.stop()
  venue.moveClocks(7 * dayMs)
  south = await venue.start('south')
  const back = await venue.start('away')

  const open = {
    sales: [{ orderId, action: 'void' }, { orderId: clashing.orderId }],
    conflicts: [{ topic: 'settlement' }, { topic: 'z-report', name: '1' }],
    tills: [],
  }
  await expect.poll(() => missingAt(south), untilRecovered).toMatchObject(open)
  // Cashiers do a blind count, so only admins see the cash that the Z report expected.
  expect((await missingAt(south)).conflicts[1]).not.toHaveProperty('money')
  expect((await firstOf(south.page.backups.state())).conflicts[1]?.money?.amountMinor).toBe(50_00)
  const owners = Object.values(await venue.stored('claim:')).map(text => JSON.parse(text).orderId)
  expect(owners).toEqual([orderId, untouched.orderId, since.orderId])
  expect(JSON.stringify(await venue.stored())).not.toMatch(/quill/i)
  expect(JSON.stringify(await venue.stored('config:api-keys'))).not.toContain(revoked.keyId)
  await expect(sellSeat(south, 3, { payments })).rejects.toMatchObject(locked('gift'))
  await expect(south.page.orders.void({ ...step(), orderId, reason: 'Again' })).rejects.toMatchObject(
    locked('order'),
  )
  await expect(closeWith(back.page, shift, 50_00)).rejects.toMatchObject(locked('drawer'))
  const settle = async () =>
    south.page.reports.settle({ ...(await settlementAt(south.page, 3)), paidBy: 'transfer' })
  await expect(settle()).rejects.toMatchObject(locked('settlement'))
  const reader = programAt(await serveApi(south.page), await makeKey(south.page, 'read-sales'))
  expect(await reader(`GET /orders/${clashing.orderId}`)).toMatchObject({ status: 503 })

  // Restore the same backup again with both tills running. The same changes win the conflict.
  const before = await booksOf(venue)
  await venue.restore(backup)
  await expect.poll(() => missingAt(south), untilRecovered).toMatchObject(open)
  expect(await booksOf(venue)).toEqual(before)

  for (const { changeId } of (await missingAt(south)).conflicts)
    await south.page.backups.settleConflict({ ...step(), changeId })
  await expect.poll(() => missingAt(back)).toMatchObject({ conflicts: [] })
  expect(await closeWith(back.page, shift, 90_00)).toMatchObject({ z: 2 })
})

it('creates no second order for a retried call, and restores no name that was erased while the till was offline', async () => {
  await using venue = await startRestoringVenue()
  const away = await venue.start('away')
  const key = await makeKey(away.page, 'sell')
  const shop = programAt(await serveApi(away.page), key)
  await shop('POST /orders', shopOrder)
  const person = erin()
  await away.page.customers.create(person)
  const backup = await venue.backUp()
  const first = await shop('POST /orders', shopOrder, 'once')
  const hers = await reserveSeat(venue, away, 0, { buyer: person.username, customerName: person.name })
  await away.stop()

  const south = await restoreWithout(venue, backup)
  const again = await programAt(await serveApi(south.page), key)('POST /orders', shopOrder, 'once')
  expect([again.status, again.body.orderId]).toEqual([200, first.body.orderId])
  await south.page.customerRecords.erase({ ...step(), username: person.username })
  const back = await venue.start('away')
  await expect.poll(() => filesUnder([back, south], /\.ndjson$/), untilRecovered).not.toMatch(/quill/i)
  const orders = Object.keys(await venue.stored('order:'))
  expect(orders).toHaveLength(3)
  expect(orders).toContain(`order:${hers.orderId}`)
  expect(JSON.stringify(await venue.stored())).not.toMatch(/quill/i)
})

// This test measures real elapsed time.
it('resumes selling within 30 seconds when a running till does not respond, and names that till', async () => {
  await using venue = await startRestoringVenue()
  const north = await venue.start('north')
  const { endpoints, keys, folder } = venue
  const silent = await startAppProcess({
    dataDir: join(folder, 'silent'),
    endpoints,
    namespace: keys.namespace,
  })
  onTestFinished(async () => void (await silent.kill()))
  // Recovery waits only for tills that have compared their journal, which they do just after starting.
  await expect
    .poll(async () => (await keys.get('terminal:T02'))?.value, untilRecovered)
    .toContain('comparedWith')
  const backup = await venue.backUp()
  await sellSeat(north, 0)
  silent.freeze()

  await venue.replaceBy(backup)
  const restoredAt = performance.now()
  await venue.recovered()
  expect(await sellSeat(north, 1)).toMatchObject({ number: 'T01-000002' })
  const pauseMs = performance.now() - restoredAt
  expect(pauseMs).toBeGreaterThan(15_000)
  expect(pauseMs).toBeLessThan(30_000)
  await expect.poll(() => missingAt(north)).toMatchObject({ sales: [], tills: [{ terminalId: 'T02' }] })
}, 180_000)
