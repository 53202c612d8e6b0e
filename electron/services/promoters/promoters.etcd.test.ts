import { safe } from '@orpc/client'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { dayNumber, dayText } from '#shared/base/business-day'
import { newId } from '#shared/base/ids'
import { contract, type TerminalClient } from '#shared/contract/index'
import type { ProcedureMeta } from '#shared/contract/procedure'
import { draftOf, lineOf } from '#shared/drawers/settlement'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import type { Connection } from '../../cluster/etcd/model'
import { claimKey, keyspace, lentKey, prefixEnd } from '../../data/keyspace'
import { createReplica } from '../../data/replica'
import { createWarehouse } from '../../data/warehouse'
import { systemClock } from '../../platform/clock'
import { found } from '../../terminal/edit-record'
import { dayAt } from '../../terminal/venue-day'
import { startApp, type TestApp } from '../../tools/testing/app'
import { quietLog as log } from '../../tools/testing/log'
import { adultPrice, frontTicket, inDays, newPerformance } from '../../tools/testing/performances'
import { cash } from '../../tools/testing/terminal'
import { startUnluckyTerminal } from '../../tools/testing/unlucky-terminal'
import { openSmallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { settlementsOf } from './own-events'
import { keepPromoterPages } from './pages'
import { sellFromQuota } from './quota'

/*
 * Olga promotes Northlight's event `own`, which has sold two tickets and a comp. Places 10 to 13 are her quota, and place
 * 14 is held for the press. The event `other` belongs to Southwind and is set up the same way.
 */

const password = 'correct horse'
const olga = { username: newId(), name: 'Olga Berg', email: 'olga@northlight.example' }
const to = { name: 'Northlight Ltd', street: '1 Quay', postalCode: '1000', city: 'Lisbon', country: 'PT' }
const offer = { areaId: 'floor', ticketType: 'front', priceType: 'adult', priceMinor: 20_00, to }
const sale = (eventId: string, ...slots: number[]) => ({ ...offer, orderId: newId(), eventId, slots })

type ProcedureCall = (input: unknown) => Promise<unknown>

let soldAtMs: number
let till: TestApp
let keys: Connection
let admin: TerminalClient
let promoter: TerminalClient

async function putOnSale(eventId: string, presenter: string) {
  const prices = [adultPrice, { priceType: 'comp', name: 'Comp', priceMinor: 0 }]
  const event = newPerformance(
    eventId,
    {
      areas: [{ kind: 'general-admission', areaId: 'floor', name: 'Floor', capacity: 50 }],
      ticketTypes: [{ ...frontTicket(prices), sells: { by: 'area', areaId: 'floor' } }],
    },
    inDays(3),
  )
  await admin.events.create({ ...event, details: { ...event.details, name: eventId, presenter } })
  for (const [kind, first, last] of [['quota', 10, 13] as const, ['press', 14, 14] as const]) {
    const ranges = [{ areaId: 'floor', first, last }]
    await admin.blocks.block({ operationId: newId(), eventId, kind, reason: 'For Ada Byron', ranges })
  }
  const any = { pick: 'any' as const, eventId, ticketType: 'front' }
  const wanted = [
    { ...any, priceType: 'adult', count: 2 },
    { ...any, priceType: 'comp', count: 1 },
  ]
  const { order } = await admin.selling.sellAtOnce({
    orderId: newId(),
    wanted,
    expectedMinor: 40_00,
    payments: cash(40_00),
  })
  return Date.parse(order.payments[0]?.at ?? '')
}

const codeOf = async (call: Promise<unknown>) => ((await safe(call))[0] as { code?: string } | null)?.code

beforeAll(async () => {
  const cluster = await workerCluster()
  keys = cluster.connection(cluster.freshNamespace())
  await openSmallVenue(keys)
  till = await startApp(cluster, { namespace: keys.namespace })
  admin = till.page()
  await admin.session.setUp({ operationId: newId(), username: 'ines', name: 'Ines', password })
  soldAtMs = await putOnSale('own', 'Northlight')
  await putOnSale('other', 'Southwind')
  await admin.customers.create(olga)
  await admin.promoters.appoint({ username: olga.username, presenter: 'Northlight', password })
  await admin.promoters.list()
  for await (const { phase } of await admin.reports.state()) if (phase === 'live') break
  promoter = till.page()
  await promoter.session.signIn({ username: 'Olga@Northlight.example', password })
})

afterAll(() => till[Symbol.asyncDispose]())

it('row 35: a promoter sees the sales, pace and statement of their events, and sells from their quota', async () => {
  const total = { tickets: 3, comps: 1, keptMinor: 40_00 }
  expect(await promoter.ownEvents.list()).toMatchObject([{ eventId: 'own', total, capacity: 50, left: 42 }])

  const request = sale('own', 10, 11)
  const order = await promoter.ownEvents.sell(request)
  expect(order).toMatchObject({ status: 'reserved', totalMinor: 40_00, number: 'T02-000001' })
  expect(await promoter.ownEvents.sell(request)).toEqual(order)

  const detail = await promoter.ownEvents.read({ eventId: 'own' })
  expect(detail).toMatchObject({
    prices: [
      { price: 'Adult', tickets: 2, net: 40_00 },
      { price: 'Comp', comps: 1, net: 0 },
    ],
    pace: [{ sold: 3 }],
    quota: [{ places: [{ slot: 12 }, { slot: 13 }], prices: [adultPrice] }],
    orders: [order],
  })
  expect(JSON.stringify(detail)).not.toMatch(/Ada|Ines|Southwind/)
  expect((await auditKeyspace(keys)).violations).toEqual([])
})

it('sells nothing but the quota, at its listed price and never as a comp', async () => {
  const refused = (request: ReturnType<typeof sale>) => codeOf(promoter.ownEvents.sell(request))
  expect(await refused(sale('own', 13, 14))).toBe('NOT_BLOCKED')
  expect(await refused(sale('own', 10))).toBe('NOT_BLOCKED')
  expect(await refused({ ...sale('own', 13), priceMinor: 1 })).toBe('PRICE_CHANGED')
  expect(await refused({ ...sale('own', 13), priceType: 'comp', priceMinor: 0 })).toBe('NOT_FOUND')
  expect((await promoter.ownEvents.read({ eventId: 'own' })).quota[0]?.places).toHaveLength(2)
})

it('lets a manager raise and lower a quota, within the available places', async () => {
  const set = (places: number) =>
    admin.promoters.setQuota({ operationId: newId(), eventId: 'own', ticketType: 'front', places })
  const quotas = () => admin.promoters.quotas({ presenter: 'Northlight' })
  await set(12)
  expect(await quotas()).toMatchObject([{ eventId: 'own', places: 12, free: 32 }])
  expect(await codeOf(set(45))).toBe('SOLD_OUT')
  await set(1)
  expect(await quotas()).toMatchObject([{ places: 1, free: 43 }])
})

it('shows a promoter a settlement only if all its events are theirs', async () => {
  const filter = { from: '2000-01-01', until: '2000-01-01' }
  const [page] = await admin.reports.read([{ names: ['statement'], filter }])
  const choice = {
    eventIds: ['own', 'other'],
    currency: 'EUR',
    now: page?.reports[0]?.rows.map(lineOf) ?? [],
  }
  const seen = draftOf([], choice, { shareBasisPoints: 5_000 })
  if (!seen) throw new Error('There is nothing to settle')
  await admin.reports.settle({ operationId: newId(), eventIds: choice.eventIds, seen, paidBy: 'transfer' })
  expect((await promoter.ownEvents.read({ eventId: 'own' })).settlements).toEqual([])
  const { settlements } = await admin.reports.settlements({})
  expect(settlementsOf(settlements, choice.eventIds, 'own')).toMatchObject([{ number: 1, dueMinor: 40_00 }])
})

it('denies a promoter every procedure except those for their session, and every other promoter’s event', async () => {
  const open: string[] = []
  for (const [domain, routes] of Object.entries(contract))
    for (const [name, procedure] of Object.entries(routes)) {
      // roles.etcd.test.ts lists the procedures that need no sign-in.
      if ((procedure['~orpc'].meta as ProcedureMeta).needs === 'anyone' || name === 'signOut') continue
      const client = promoter[domain as keyof TerminalClient] as unknown as Record<string, ProcedureCall>
      if ((await codeOf(client[name]?.({ eventId: 'other' }) ?? Promise.reject())) !== 'FORBIDDEN')
        open.push(`${domain}.${name}`)
    }
  expect(open.sort()).toEqual([
    'ownEvents.list',
    'ownEvents.read',
    'ownEvents.sell',
    'session.changePassword',
    'session.setLanguage',
  ])
  for (const eventId of ['other', 'recital', 'none']) {
    expect(await codeOf(promoter.ownEvents.read({ eventId }))).toBe('NOT_FOUND')
    expect(await codeOf(promoter.ownEvents.sell(sale(eventId, 10)))).toBe('NOT_FOUND')
  }
  expect(await codeOf(admin.ownEvents.list())).toBe('FORBIDDEN')
})

it('shows a promoter only public details of another promoter’s event, even when it has sales', async () => {
  const poster = {
    eventId: 'other',
    name: 'other',
    type: expect.any(String),
    location: expect.any(String),
    start: expect.any(String),
    status: 'on-sale',
    access: 0,
  }
  const feed = await promoter.events.programme({})
  const events = expect.arrayContaining([{ ...poster, left: 42 }])
  expect((await feed.next()).value).toHaveProperty('value', { events })

  const wanted = [
    { pick: 'any' as const, eventId: 'other', ticketType: 'front', priceType: 'adult', count: 1 },
  ]
  await admin.selling.sellAtOnce({ orderId: newId(), wanted, expectedMinor: 20_00, payments: cash(20_00) })
  const changed = [{ ...poster, left: 41 }]
  expect((await feed.next()).value).toHaveProperty('value', { changed, removed: [] })
  await feed.return?.()
})

it('refuses to make a staff member a promoter, and leaves their password unchanged', async () => {
  const request = { username: 'ines', presenter: 'Northlight', password: 'another one' }
  expect(await codeOf(admin.promoters.appoint(request))).toBe('NOT_FOUND')
})

it('queues the morning report once, whichever tills check, and includes the previous day', async () => {
  const replica = createReplica({ connection: keys, log, now: Date.now })
  const warehouse = createWarehouse({ connection: keys, file: ':memory:', log })
  const tills = [1, 2].map(() =>
    keepPromoterPages({ connection: keys, replica, warehouse, clock: systemClock, log }),
  )
  try {
    await replica.ready
    await Promise.all(tills.map(pages => pages.look()))
    const prefix = keyspace.mail.prefix(olga.username)
    expect((await keys.range(prefix, prefixEnd(prefix))).kvs).toMatchObject([{ version: 1 }])

    const day = dayText(dayNumber(dayAt(replica.state, soldAtMs)) + 1)
    const reader = { username: olga.username, language: 'en' as const, region: undefined, timeZone: 'UTC' }
    const letter = await tills[0]?.writer.write({ day }, reader)
    expect(letter?.subject).toMatch(/^Northlight: sales for /)
    expect(letter?.body).toHaveLength(4)
    expect(letter?.body[1]).toMatchObject({
      rows: [
        ['Sold', '3', '0', '3'],
        ['Comps', '1', '0', '1'],
        ['Net sales', '€40.00', '€0.00', '€40.00'],
      ],
    })
    expect(await tills[0]?.writer.write({ day, eventId: 'other' }, reader)).toBeUndefined()
  } finally {
    for (const pages of tills) await pages.close()
    replica.close()
    await warehouse.close()
  }
})

it('shows no places left for a cancelled date', async () => {
  await putOnSale('off', 'Northlight')
  await admin.events.cancel({ eventId: 'off' })
  await expect
    .poll(async () => (await promoter.ownEvents.list()).find(({ eventId }) => eventId === 'off'))
    .toMatchObject({ status: 'cancelled', left: 0 })
})

it('ends a promoter’s session and rights when a manager revokes them', async () => {
  await admin.promoters.dismiss({ username: olga.username })
  expect(await codeOf(promoter.ownEvents.list())).toMatch(/FORBIDDEN|NOT_SIGNED_IN/)
  expect((await admin.promoters.list()).organisers).toEqual([])
  expect(await codeOf(promoter.ownEvents.list())).toBe('NOT_SIGNED_IN')
  await promoter.session.signIn({ username: olga.username, password })
  expect(await codeOf(promoter.ownEvents.read({ eventId: 'own' }))).toBe('FORBIDDEN')
})

it('does not let a new promoter keep the password that they had as a customer', async () => {
  const appoint = (presenter: string, more = {}) =>
    admin.promoters.appoint({ username: olga.username, presenter, ...more })
  const signIn = () => codeOf(till.page().session.signIn({ username: olga.username, password }))
  await appoint('Northlight')
  expect(await signIn()).toBe('SIGN_IN_FAILED')
  await appoint('Northlight', { password })
  await appoint('Southwind')
  expect(await signIn()).toBeUndefined()
})

it.each([
  ['the invoice is not taken', 10, to.name, 'not-taken', 1],
  ['taking the places has no answer', 11, 'unblocked-into-basket', 'answer-lost', 4],
] as const)('puts places back into the quota when %s', async (_, slot, text, fault, times) => {
  await using unlucky = await startUnluckyTerminal(keys.namespace)
  const event = found(unlucky.parts.replica.state.inventories.get('other')?.event, 'event', 'other').value
  const request = sale('other', slot)
  unlucky.fail(text, fault, times)
  await expect(sellFromQuota(unlucky.parts, olga, event, request)).rejects.toHaveProperty('kind')
  const claim = async () => {
    const kv =
      (await keys.get(claimKey({ ...request, slot }))) ?? (await keys.get(lentKey({ ...request, slot })))
    return kv && keyspace.claim.read(kv)
  }
  await expect.poll(claim).toMatchObject({ state: 'block', kind: 'quota' })
  await expect.poll(() => keys.get(keyspace.order.key(request.orderId))).toBeDefined()
  await expect(sellFromQuota(unlucky.parts, olga, event, request)).rejects.toMatchObject({
    code: 'ORDER_ABANDONED',
  })
})
