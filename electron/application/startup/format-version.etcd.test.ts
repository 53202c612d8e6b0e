import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import type { Connection } from '../../cluster/etcd/model'
import { nested, put, remove } from '../../cluster/etcd/txn'
import { keyspace, prefixEnd, releaseFormatVersion, versionOf } from '../../data/keyspace'
import { systemClock as clock } from '../../platform/clock'
import { createAuditLog } from '../../terminal/audit-log'
import { readFormatVersion, withinFormatVersion } from '../../terminal/format-version'
import { raiseFormatVersion } from '../../terminal/raise-format-version'
import { startApp } from '../../tools/testing/app'
import { admin, sellSeats } from '../../tools/testing/printing-till'
import { newSale, seats } from '../../tools/testing/terminal'
import { asUpdatedVenue } from '../../tools/testing/updated-venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const venue = venueForEachTest({ audited: false })
const { level } = keyspace.config
const valuesOf = async (prefix: string) =>
  (await venue.keys.range(prefix, prefixEnd(prefix))).kvs.map(kv => kv.value)
const versionsOf = async (prefix: string) => (await valuesOf(prefix)).map(versionOf)
const write = (key: string, text: string) => venue.keys.txn({ compare: [], success: [put(key, text)] })
const startTill = () => startApp(venue.cluster, { namespace: venue.namespace })
/** Writes a presence key as release 0.3.0 does. */
const olderTillStarts = () =>
  write('presence:T09', '{"v":1,"terminalId":"T09","folder":"x","clock":"2026-12-01T19:00:00Z","beat":0}')

it('writes version 1 until the venue is upgraded, after which every till uses the new version and keeps selling', async () => {
  await using first = await startTill()
  await using second = await startTill()
  const [one, two] = [first.page(), second.page()]
  await asUpdatedVenue(venue.keys, one, () => one.session.setUp({ ...admin, operationId: newId() }))
  await two.session.signIn({ username: admin.username, password: admin.password })
  await sellSeats(two, 0)
  expect([await versionsOf('terminal:'), await versionsOf('ledger:')].flat()).toEqual([1, 1, 1, 1])

  await olderTillStarts()
  await expect(one.settings.raiseFormatVersion({})).rejects.toMatchObject({
    code: 'OLDER_TILLS',
    data: { terminalIds: ['T09'] },
  })
  await venue.keys.txn({ compare: [], success: [remove('presence:T09')] })
  await Promise.all([
    one.settings.raiseFormatVersion({}),
    one.settings.raiseFormatVersion({}),
    sellSeats(two, 1),
  ])

  await sellSeats(one, 2)
  expect((await sellSeats(two, 3)).order.number).toBe('T02-000003')
  expect(await versionsOf('ledger:')).toEqual([releaseFormatVersion, releaseFormatVersion])
  await using _third = await startTill()
  expect(await versionsOf('terminal:')).toEqual([
    releaseFormatVersion,
    releaseFormatVersion,
    releaseFormatVersion,
  ])
  expect(await auditKeyspace(venue.keys)).toMatchObject({ orders: 4, violations: [] })

  const sale = newSale()
  await two.selling.hold({ ...sale, wanted: seats(4) })
  const basketId = newId()
  await two.baskets.putAside({ basketId: sale.basketId, newBasketId: basketId, customerName: 'Ms Okafor' })
  await one.baskets.recall({ terminalId: 'T02', basketId, newBasketId: newId(), orderId: newId() })
  await expect
    .poll(() => two.selling.quote({ basketId, vouchers: [] }).catch(error => error.data))
    .toMatchObject({ byName: admin.name })
  const trail = await valuesOf('audit:')
  expect(trail.filter(text => text.includes('house-raised'))).toHaveLength(1)
  expect(trail.join()).not.toContain(admin.name)
})

it('starts a new venue at this release’s format version', async () => {
  await using till = await startTill()
  await till.page().session.setUp({ ...admin, operationId: newId() })
  expect(await readFormatVersion(venue.keys)).toBe(releaseFormatVersion)
})

it('does not upgrade the venue if an older till starts between the check and the commit', async () => {
  const txn: Connection['txn'] = sent => olderTillStarts().then(() => venue.keys.txn(sent))
  const connection = { ...venue.keys, txn }
  const auditLog = createAuditLog({ connection, terminalId: 'T01', clock })
  await expect(raiseFormatVersion({ connection, auditLog }, admin)).rejects.toMatchObject({
    code: 'OLDER_TILLS',
  })
  expect(await readFormatVersion(venue.keys)).toBe(1)
})

it('writes no value newer than the venue’s format version', async () => {
  const till = await venue.start()
  const guarded = withinFormatVersion(till.connection, till.replica)
  const txn = {
    compare: [],
    success: [nested({ compare: [], success: [put('gift:A', '{"v":2,"new":true}')] })],
  }
  await expect(guarded.txn(txn)).rejects.toMatchObject({ reason: 'house-older' })
  await raiseFormatVersion(till, admin)
  await till.caughtUp()
  expect(await guarded.txn(txn)).toMatchObject({ succeeded: true })
})

it('neither starts nor holds a seat in a venue that a later release has upgraded', async () => {
  await using running = await startTill()
  const page = running.page()
  await page.session.setUp({ ...admin, operationId: newId() })
  await write(level.key(), level.encode({ level: releaseFormatVersion + 1 }))
  for await (const state of await page.invitations.state())
    if (state.level.house > releaseFormatVersion) break

  await expect(sellSeats(page, 0)).rejects.toMatchObject({ code: 'UPDATE_NEEDED' })
  await expect(startTill()).rejects.toThrow(/needs a newer version.*do not change the data folder/)
  expect(await valuesOf('claim:')).toEqual([])
  expect(await valuesOf('terminal:')).toHaveLength(1)
})
