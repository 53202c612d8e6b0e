import { afterAll, beforeAll, expect, it } from 'vitest'
import { usualAudienceRules } from '#shared/audience/audience'
import { newId } from '#shared/base/ids'
import { contract } from '#shared/contract/index'
import { makeKey, programAt, serveApi } from '../../tools/testing/api-venue'
import {
  chosen,
  refusalOf,
  startFoyer,
  type TestFoyer,
  type TestKiosk,
  visitWhen,
} from '../../tools/testing/foyer'
import { admin } from '../../tools/testing/printing-till'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const { eventId } = smallVenue
const password = 'correct horse'

let foyer: TestFoyer
beforeAll(async () => {
  foyer = await startFoyer()
})
afterAll(() => foyer[Symbol.asyncDispose]())

async function registered(email: string): Promise<TestKiosk> {
  const guest = foyer.guest()
  await guest.window.register({ operationId: newId(), name: 'Mira Okafor', email, password })
  return guest
}

it('restricts a kiosk page to the kiosk’s procedures, whether or not it is signed in', async () => {
  const others = Object.entries(contract).flatMap(([domain, procedures]) =>
    domain === 'audience' ? [] : Object.keys(procedures).map(name => [domain, name] as const),
  )
  expect(others.length).toBeGreaterThan(100)
  for (const { page } of [foyer.guest(), await registered('every@example.org')]) {
    const routes = page as unknown as Record<string, Record<string, () => Promise<unknown>>>
    for (const [domain, name] of others)
      expect(await refusalOf(routes[domain]?.[name]?.() ?? Promise.resolve()), name).toMatchObject({
        code: 'FORBIDDEN',
      })
  }
  const { window } = foyer.guest()
  const own = [window.purchases, window.favourites, window.subscriptions, window.inbox, window.exportData]
  for (const call of own) expect(await refusalOf(call({}))).toEqual({ code: 'NOT_SIGNED_IN' })
  expect(await refusalOf(window.signIn({ email: admin.username, password: admin.password }))).toEqual({
    code: 'SIGN_IN_FAILED',
  })
})

it('row 4: a customer registers once, and never gets the history of a customer entered at the counter', async () => {
  const { window } = foyer.guest()
  const person = { operationId: newId(), name: '<b>Ζωή</b> =1+1 李', email: 'zoe@example.org', password }
  for (let time = 0; time < 3; time++)
    expect(await window.register(person)).toMatchObject({ name: person.name })
  expect((await foyer.staff.customerRecords.list({ text: 'zoe', limit: 5 })).total).toBe(1)

  await foyer.staff.customers.create({ username: newId(), name: 'Old Friend', email: 'old@example.org' })
  expect(await refusalOf(registered('OLD@example.org'))).toEqual({
    code: 'EMAIL_TAKEN',
    email: 'OLD@example.org',
  })
})

it('row 31: a customer signs up, out and in, and finds their purchases, favourites and subscriptions', async () => {
  const email = 'mira@example.org'
  const guest = await registered(email)
  const { window } = guest
  const { number } = await window.reserve(await chosen(guest, seats(0)))
  await window.setFavourite({ eventId, is: true })
  await window.subscribe({ eventId, limit: 5 })
  await window.editProfile({ name: 'Mira O.', phone: '030 1234' })
  await window.leave({})
  expect(await refusalOf(window.purchases({}))).toEqual({ code: 'NOT_SIGNED_IN' })

  expect(await window.signIn({ email, password })).toEqual({ name: 'Mira O.', email, phone: '030 1234' })
  expect((await window.purchases({})).orders).toMatchObject([{ number, status: 'reserved' }])
  expect(await window.favourites({})).toEqual({ eventIds: [eventId] })
  expect(await window.subscriptions({})).toEqual({ subscriptions: [{ eventId, limit: 5 }] })
  expect((await window.exportData({})).json).toContain('030 1234')
  expect((await (await registered('other@example.org')).window.purchases({})).orders).toEqual([])
})

it('throttles a device that guesses passwords, whichever addresses it tries', async () => {
  const { window } = foyer.guest({ at: 'network', address: '10.0.0.9' })
  const guesses = [1, 2, 3, 4, 5, 6].map(n =>
    refusalOf(window.signIn({ email: `${n}@example.org`, password })),
  )
  expect((await Promise.all(guesses)).slice(4)).toMatchObject([
    { code: 'SIGN_IN_FAILED' },
    { code: 'SIGN_IN_PAUSED' },
  ])
})

it('releases the reservation of a customer who erases their account, and signs them out everywhere', async () => {
  const email = 'gone@example.org'
  const [here, there] = [await registered(email), foyer.guest()]
  await there.window.signIn({ email, password })
  const { code } = await here.window.reserve(await chosen(here, seats(7)))
  expect(await refusalOf(here.window.erase({ password: 'wrong' }))).toEqual({ code: 'PASSWORD_WRONG' })
  await here.window.erase({ password })
  await visitWhen(there, now => !now.customer)
  expect(await there.window.find({ codes: [code] })).toMatchObject({ status: 'released' })
  expect(await refusalOf(there.window.signIn({ email, password }))).toEqual({ code: 'SIGN_IN_FAILED' })
})

it('signs a merged duplicate out of the kiosk and API clients, and explains why it cannot sign in', async () => {
  const login = { email: 'double@example.org', password }
  const guest = await registered(login.email)
  const shop = programAt(await serveApi(foyer.staff), await makeKey(foyer.staff, 'sell'))
  const { customerId, session } = (await shop('POST /auth/sign-in', login)).body
  const into = (await foyer.staff.customers.create({ username: newId(), name: 'Mira Okafor' })).username
  await foyer.staff.customerRecords.merge({ username: customerId, into, isConfirmed: true })
  await visitWhen(guest, now => !now.customer)
  expect(await refusalOf(guest.window.signIn(login))).toEqual({ code: 'ACCOUNT_MERGED' })
  expect((await shop('POST /auth/sign-in', login)).body.code).toBe('ACCOUNT_MERGED')
  const tickets = [{ eventId, ticketType: 'floor', priceType: 'adult', count: 1 }]
  expect((await shop('POST /orders', { tickets, session })).body.code).toBe('NOT_SIGNED_IN')
})

it('exports a customer’s orders without staff names, staff notes or gift card codes', async () => {
  const { staff } = foyer
  const { window } = await registered('export@example.org')
  const buyer = (await staff.customerRecords.list({ text: 'export@', limit: 1 })).customers[0]?.username ?? ''
  await staff.customerRecords.change({ username: buyer, wanted: { notes: 'Always late' } })
  const sale = newSale()
  const { lines } = await staff.selling.hold({ ...sale, wanted: seats(12) })
  const code = 'K7QXM2ABK7QXM2AB'
  const goods = [{ kind: 'gift' as const, code, priceMinor: 10_00 }]
  const { order } = await staff.selling.commit({ ...sale, buyer, goods, payments: cash(50_00) })
  const places = lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  await staff.orders.refund({
    orderId: sale.orderId,
    operationId: newId(),
    places,
    amountMinor: 40_00,
    to: { method: 'cash' },
    reason: 'Was rude',
  })

  const { json } = await window.exportData({})
  expect(JSON.parse(json).orders).toMatchObject([
    {
      number: order.number,
      goods: [{ priceMinor: 10_00 }],
      payments: [{ amountMinor: 50_00 }],
      refunds: [{ amountMinor: 40_00 }],
    },
  ])
  const whole = JSON.stringify(await staff.customerRecords.exportOf({ username: buyer }))
  for (const hidden of [`"${admin.username}"`, admin.name, 'Was rude', 'Always late', code]) {
    expect(whole).toContain(hidden)
    expect(json).not.toContain(hidden)
  }
})

it('signs out an idle customer, and serves their page again after a day', async () => {
  const guest = await registered('idle@example.org')
  const basket = await chosen(guest, seats(9))
  foyer.pass(usualAudienceRules.idleMs - 10_000)
  await guest.window.stay({})
  foyer.pass(20_000)
  await guest.window.favourites({})

  foyer.pass(86_400_000)
  await visitWhen(guest, now => !now.customer && !now.basket)
  expect(await refusalOf(guest.window.buy(basket))).toMatchObject({ code: 'HOLD_EXPIRED' })
  expect(await guest.window.buy(await chosen(guest, seats(9)))).toMatchObject({ is: 'printed' })
})
