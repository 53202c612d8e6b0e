import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { usualRegion } from '#shared/base/region'
import type { TerminalClient } from '#shared/contract/index'
import { giftsOf, totalMinorOf } from '#shared/donors/gifts'
import { allUnder } from '../../cluster/etcd/all-under'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { emptyState } from '../../data/replica/state'
import { systemClock } from '../../platform/clock'
import { createAuditLog } from '../../terminal/audit-log'
import { card, on, openBooks, placesOf } from '../../tools/testing/books-venue'
import { openShift, startDrawerVenue } from '../../tools/testing/drawer-venue'
import { aGift } from '../../tools/testing/goods-venue'
import { quietLog } from '../../tools/testing/log'
import { enrolOlderTill } from '../../tools/testing/older-till'
import { untilReportsStart } from '../../tools/testing/patience'
import { printedPages } from '../../tools/testing/printed-pdf'
import { cash } from '../../tools/testing/terminal'
import { createCustomers } from '../customers/service'
import { createPasswordKeeper } from '../users/password-keeper'

const idOf = ({ orderId }: { orderId: string }) => ({ orderId })
const donation = (priceMinor: number) => [{ kind: 'donation' as const, priceMinor }]

async function give(page: TerminalClient, minor: number, buyer?: string, currency = 'EUR') {
  const sale = { orderId: newId(), currency, goods: donation(minor), payments: cash(minor) }
  return (await page.selling.sellGoods({ ...sale, ...(buyer && { buyer }) })).order
}

async function moveTo(page: TerminalClient, country: string) {
  await page.settings.setRegion({ wanted: usualRegion(country) })
  await expect.poll(async () => (await page.system.welcome()).region?.country).toBe(country)
}

const pagesOf = async (pdf: Promise<{ base64: string }>) =>
  printedPages(Buffer.from((await pdf).base64, 'base64'))
const declared = {
  covers: 'all',
  title: '',
  first: 'Zoë',
  last: 'Quist',
  house: '4',
  address: 'Tallow Hill',
  postalCode: 'sy81tp',
} as const

it('acknowledges and lists what donors have paid and not been refunded', async () => {
  await using venue = await openBooks()
  const { page } = venue
  const year = Number(venue.day().slice(0, 4))
  expect((await page.donors.wording({})).text).toBe('')
  await moveTo(page, 'US')
  for (const username of ['klara', 'clara', 'gone']) await page.customers.create({ username, name: username })
  await page.customerRecords.change({
    username: 'clara',
    wanted: { address: '4 Elm St', city: 'Amherst', postalCode: '01002' },
  })
  const first = await give(page, 250_00, 'klara')
  await give(page, 7_00, 'clara', 'USD')
  const anonymous = await give(page, 3_00)
  const erased = await give(page, 4_00, 'gone')
  const [refunded, voided] = [await give(page, 11_00, 'clara'), await give(page, 13_00, 'clara')]
  await page.orders.refund({ ...on(refunded), places: [], amountMinor: 0, goods: [0] })
  await page.orders.void({ ...on(voided), reason: 'Mistake' })
  const { order: tickets } = await page.selling.commit({
    ...(await venue.basket(1)),
    buyer: 'clara',
    payments: card(15_00),
  })
  await page.orders.refund({
    ...on(tickets),
    places: placesOf(tickets),
    amountMinor: 15_00,
    to: { method: 'donation' },
  })
  const { order: unpaid } = await page.selling.reserve({
    ...(await venue.basket(1)),
    buyer: 'clara',
    goods: donation(17_00),
    until: `${venue.day(1)}T12:00:00.000Z`,
  })
  await page.customerRecords.merge({ username: 'klara', into: 'clara' })
  await page.customerRecords.erase({ username: 'gone', operationId: newId() })

  const { donors } = await page.donors.list({ year })
  expect(donors.map(({ person, currency, amountMinor }) => [person?.name, currency, amountMinor])).toEqual([
    [undefined, 'EUR', 7_00],
    ['clara', 'EUR', 265_00],
    ['clara', 'USD', 7_00],
  ])
  const reported = await venue.books(read => read('donors', 0))
  expect(totalMinorOf(donors.filter(({ currency }) => currency === 'EUR'))).toBe(
    reported.reduce((sum, row) => sum + Number(row.at(-1)), 0),
  )

  const letters = await pagesOf(page.donors.letters({ year }))
  expect(letters).toMatchObject([{ sizeMm: [216, 279] }])
  expect(letters[0]?.text).toMatch(
    /clara4ElmStAmherst01002.*€250\.00.*\$7\.00.*donatedrefund€15\.00Total€265\.00Total\$7\.00.*nogoodsorservices/,
  )
  expect(await pagesOf(page.donors.letter({ username: 'klara', year }))).toEqual(letters)
  expect((await pagesOf(page.donors.letter(idOf(anonymous))))[0]?.text).toContain('Total€3.00')
  for (const order of [refunded, voided, unpaid, erased])
    await expect(page.donors.letter(idOf(order))).rejects.toMatchObject({ code: 'NOT_FOUND' })

  const seen = await page.donors.wording({})
  const wanted = { text: 'We are grateful.\n'.repeat(40), signer: 'Ada Byrne, Director' }
  await page.donors.setWording({ seen, wanted })
  await expect(page.donors.setWording({ seen, wanted: { ...seen, text: 'Other' } })).rejects.toMatchObject({
    code: 'EDITED_MEANWHILE',
  })
  const long = (await pagesOf(page.donors.letter(idOf(first)))).map(({ text }) => text)
  expect(long).toHaveLength(2)
  expect(long.join().match(/Wearegrateful|AdaByrne/g)).toHaveLength(41)
  await expect(
    page.donors.declare({ username: 'clara', operationId: newId(), day: venue.day(), ...declared }),
  ).rejects.toMatchObject({ code: 'BAD_REQUEST' })
})

it('reports a donated refund even if a refunded donation cancels it out', async () => {
  await using venue = await openBooks()
  const { selling, orders } = venue.page
  const { order } = await selling.commit({
    ...(await venue.basket(1)),
    goods: donation(15_00),
    payments: card(30_00),
  })
  venue.passDays(1)
  await orders.refund({ ...on(order), places: [], amountMinor: 0, goods: [0], to: { method: 'cash' } })
  await orders.refund({
    ...on(order),
    places: placesOf(order),
    amountMinor: 15_00,
    to: { method: 'donation' },
  })
  expect((await venue.books(read => read('donors', 1))).map(row => row.slice(-2))).toEqual([[15_00, 0]])
})

it('ends a year at midnight at the venue, within the business day', async () => {
  await using venue = await startDrawerVenue()
  const year = Number(venue.day().slice(0, 4))
  // The clock starts at noon, and the venue keeps UTC in winter.
  venue.passDays((Date.parse(`${year}-12-31T23:30Z`) - Date.parse(`${venue.day()}T12:00Z`)) / 86_400_000)
  const { manager } = await venue.start()
  await openShift(manager, 1, 0)
  await give(manager, 5_00)
  venue.passDays(1 / 24)
  const late = await give(manager, 6_00)
  const totalIn = async (year: number) => totalMinorOf((await manager.donors.list({ year })).donors)
  expect([await totalIn(year), await totalIn(year + 1)]).toEqual([5_00, 6_00])
  expect(giftsOf(late, 'America/Chicago')).toMatchObject([{ day: `${year}-12-31` }])
})

it('stores no wording until every till has been updated', async () => {
  await using venue = await startDrawerVenue({ isRaised: false })
  const { manager } = await venue.start()
  await enrolOlderTill(venue.keys)
  await expect.poll(async () => (await manager.system.welcome()).awaitedFormats).toContain('entries')
  const seen = await manager.donors.wording({})
  await expect(
    manager.donors.setWording({ seen, wanted: { ...seen, text: 'Thanks' } }),
  ).rejects.toMatchObject({ code: 'HOUSE_NOT_RAISED' })
})

it('claims each gift once, and keeps the claim beyond an erasure for as long as HMRC requires', async () => {
  await using venue = await startDrawerVenue()
  const { keys } = venue
  const page = (await venue.start()).manager
  await openShift(page, 1, 0)
  await moveTo(page, 'GB')
  const other = (await venue.start()).manager
  const [username, day] = ['zoe', venue.day()]
  for (const name of ['zoe', 'double']) await page.customers.create({ username: name, name })
  const [kept, refunded] = [
    await give(page, 20_00, username, 'GBP'),
    await give(page, 30_00, 'double', 'GBP'),
  ]
  await page.selling.sellGoods({
    orderId: newId(),
    currency: 'GBP',
    goods: [aGift('GIFT-CARD-1', 9_00)],
    payments: cash(9_00),
  })
  const withCard = [{ method: 'gift' as const, code: 'GIFT-CARD-1', amountMinor: 9_00 }]
  await page.selling.sellGoods({
    orderId: newId(),
    currency: 'GBP',
    buyer: username,
    goods: donation(9_00),
    payments: withCard,
  })
  const declare = (changes = {}) =>
    page.donors.declare({ username: 'double', operationId: newId(), day, ...declared, ...changes })
  const reasons = async () => (await page.donors.giftAid({})).blocked.map(({ why }) => why).sort()

  for (const bad of [{ day: venue.day(1) }, { postalCode: 'SY8' }])
    await expect(declare(bad)).rejects.toMatchObject({ code: 'BAD_REQUEST' })
  await declare({ last: '' })
  expect(await reasons()).toEqual(['credit', 'incomplete', 'undeclared'])
  const retried = { operationId: newId() }
  await Promise.all([declare(retried), declare(retried)])
  await page.customerRecords.merge({ username: 'double', into: username })
  expect((await page.donors.of({ username })).declarations.map(({ last }) => last)).toEqual(['', 'Quist'])

  const { ready } = await other.donors.giftAid({})
  expect(ready).toMatchObject(
    [kept, refunded].map(({ orderId }) => ({ orderId, declaration: { postalCode: 'SY8 1TP' } })),
  )
  const gifts = ready.map(({ orderId, amountMinor }) => ({ orderId, amountMinor }))
  const attempts = [page, other].map(till => ({ till, claim: { operationId: newId(), gifts } }))
  const race = () => Promise.allSettled(attempts.map(({ till, claim }) => till.donors.claim(claim)))
  const outcomes = await race()
  expect(outcomes.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
  expect(await race()).toMatchObject(outcomes.map(({ status }) => ({ status })))

  await page.orders.refund({ ...on(refunded), places: [], amountMinor: 0, goods: [0] })
  await page.donors.cancel({ username, day })
  await give(page, 40_00, username, 'GBP')
  await expect.poll(reasons, untilReportsStart).toEqual(['credit', 'undeclared'])
  const claims = [{ lines: ready, refunded: [{ number: refunded.number, amountMinor: 30_00 }] }]
  expect(await page.donors.giftAid({})).toMatchObject({ ready: [], claims })

  const { others } = await page.customerRecords.exportOf({ username })
  // The notification of the refund may or may not have arrived by now.
  const kinds = others.map(({ kind }) => kind).filter(kind => kind !== 'inbox')
  expect(new Set(kinds)).toEqual(new Set(['declaration', 'gift-aid-claim']))
  const { giftAidKeptUntil } = await page.customerRecords.erase({ username, operationId: newId() })
  const lastYear = Number(day.slice(0, 4)) + 7
  expect(giftAidKeptUntil).toBe(`${lastYear}-12-31`)
  expect(await allUnder(keys, keyspace.declaration.prefix())).toEqual([])
  const trail = (await allUnder(keys, keyspace.audit.prefix())).filter(kv => kv.value.includes('gift-aid'))
  expect(trail).toHaveLength(4)
  expect(JSON.stringify(trail)).not.toMatch(/Quist|Tallow|zoe|double/)
  expect(await page.donors.giftAid({})).toMatchObject({ blocked: [], claims })
})

it('deletes a claim only after its last day', async () => {
  await using venue = await startDrawerVenue()
  const { keys: connection } = venue
  const { giftAidClaim } = keyspace
  const claim = giftAidClaim.encode({ at: '2026-01-01T00:00:00.000Z', by: 'mira', lines: [] })
  await connection.txn({ compare: [], success: [put(giftAidClaim.key('2033-12-31', 'a'), claim)] })
  async function leftOn(day: string) {
    const clock = { ...systemClock, now: () => Date.parse(`${day}T12:00:00Z`) }
    const auditLog = createAuditLog({ connection, terminalId: 'T01', clock })
    const passwords = createPasswordKeeper(clock)
    const replica = { state: emptyState() }
    await createCustomers({ connection, replica, auditLog, clock, passwords, log: quietLog }).eraseDue({
      username: 'T01',
    })
    return (await allUnder(connection, giftAidClaim.prefix())).length
  }
  expect([await leftOn('2033-12-31'), await leftOn('2034-01-01')]).toEqual([1, 0])
})
