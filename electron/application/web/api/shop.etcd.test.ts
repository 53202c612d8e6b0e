import { spawnSync } from 'node:child_process'
import { OpenAPIClientAxios } from 'openapi-client-axios'
import PostalMime from 'postal-mime'
import { assert, describe, expect, it } from 'vitest'
import type { ApiOrder } from '#shared/api/http/order'
import { newId } from '#shared/base/ids'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { openShop, paid } from '../../../tools/testing/api-shop'
import { apiVenue } from '../../../tools/testing/api-tills'
import { makeKey, programAt } from '../../../tools/testing/api-venue'
import { account } from '../../../tools/testing/mail-server'
import { startProvider } from '../../../tools/testing/mail-server/provider'
import { untilReportsStart } from '../../../tools/testing/patience'

const venue = apiVenue()
const stepOn = ({ orderId }: ApiOrder) => ({ orderId, operationId: newId() })

it('a client generated from the document sells to a customer, emails the tickets, and refunds a cancelled order', async () => {
  const { api, admin } = venue.till
  using provider = await startProvider()
  await admin.mail.setServer({ operationId: newId(), server: provider.settings, password: account.password })
  const { key, eventId, cancelEvent } = await openShop(venue.till)
  const client = await new OpenAPIClientAxios({
    definition: `${api}/openapi.json`,
    axiosConfigDefaults: { baseURL: api, proxy: false },
  }).init()
  const call = async (name: string, parameters = {}, body?: object) => {
    const headers = { authorization: `Bearer ${key.secret}`, 'idempotency-key': newId() }
    return (await client[name]?.(parameters, body, { headers }))?.data
  }

  // Every id and amount below comes from an earlier response.
  const [{ ticketType, prices }] = (await call('getEvent', { eventId })).ticketTypes
  const tickets = [{ eventId, ticketType, priceType: prices[0].priceType, count: 2 }]
  const { holdId, totalMinor: amountMinor } = await call('createHold', {}, { tickets })
  const guest = { name: 'Ada Marsh', email: 'ada@example.test' }
  const payments = [{ method: 'card', amountMinor, reference: 'pi_7' }]
  const { orderId } = await call('createOrder', {}, { holdId, guest, payments })
  await call('mailOrder', { orderId }, {})
  await expect.poll(() => provider.taken, { timeout: 30_000 }).toMatchObject([{ to: guest.email }])
  const { attachments } = await PostalMime.parse(provider.taken[0]?.source ?? '')
  expect(attachments.map(({ mimeType }) => mimeType)).toContain('application/pdf')

  const { position } = await call('listOrderChanges')
  await cancelEvent()
  const [order] = (await call('listOrderChanges', { after: position })).orders
  expect(order).toMatchObject({
    orderId,
    tickets: [],
    returnedTickets: [{ eventId }, { eventId }],
    cancelledEventIds: [eventId],
    returnedMinor: 0,
    dueBackMinor: 18_00,
    refunds: [{ status: 'due', isYours: true, amountMinor, paymentId: order.payments[0].paymentId }],
  })
  const { refundId } = order.refunds[0]
  expect(await call('createRefund', { orderId }, { refundId, reference: 're_7' })).toMatchObject({
    returnedMinor: 18_00,
    dueBackMinor: 0,
    refunds: [
      {
        status: 'paid',
        isYours: true,
        method: 'card',
        reference: 're_7',
        paymentId: order.payments[0].paymentId,
      },
    ],
  })
  await call('mailOrder', { orderId }, {})
  const lateLetter = async () =>
    (await Promise.all(provider.taken.map(({ source }) => PostalMime.parse(source)))).find(({ subject }) =>
      subject?.startsWith('Your receipt'),
    )?.text
  await expect.poll(lateLetter, { timeout: 30_000 }).toBeDefined()
  expect(await lateLetter()).toMatch(/A Talk.+has been cancelled.+no longer has any valid tickets/s)

  const books = programAt(api, await makeKey(admin, 'read-sales'))
  const figures = async () => {
    const rows = (await books('GET /feeds/sales.csv?by=order')).text.trim().split('\r\n').slice(1)
    return [4, 5, 6, 7].map(column => rows.reduce((sum, row) => sum + Number(row.split(',')[column]), 0))
  }
  await expect.poll(figures, untilReportsStart).toEqual([18, -18, 0, 0])
  await admin.mail.setServer({ operationId: newId(), server: null })
}, 90_000)

it('reports a cancelled or not-postponed event with the error codes that API clients expect', async () => {
  const { eventId, call, order, tickets, cancelEvent } = await openShop(venue.till)
  const path = `/orders/${(await order(1, paid(1))).orderId}`
  const { holdId } = (await call('POST /holds', tickets(1))).body
  const said = async (request: string, sent?: object) => {
    const { code, message } = (await call(request, sent)).body
    return `${code} ${message}`
  }
  expect(await said(`POST ${path}/give-up`, { eventId })).toMatch(/^APPROVAL_NEEDED .+not postponed/)
  await cancelEvent()
  expect(await said('POST /orders', { holdId, ...paid(1) })).toMatch(/^HOLD_EXPIRED .+is cancelled/)
  expect(await said(`POST ${path}/cancel`)).toMatch(/^APPROVAL_NEEDED .+is cancelled/)
  expect(await said(`POST ${path}/give-up`, { eventId })).toMatch(/^APPROVAL_NEEDED .+is cancelled/)
})

describe('a customer', () => {
  it('pays with a gift card however its code is typed, and is told if a code is unknown', async () => {
    const { call, order, tickets } = await openShop(venue.till)
    const { orderId, currency } = await order(1)
    const gift = keyspace.gift.encode({ balanceMinor: 50_00, issuedMinor: 50_00, currency })
    await venue.keys.txn({ compare: [], success: [put(keyspace.gift.key('RAFFLE-50'), gift)] })
    const by = (code: string) => ({ payments: [{ method: 'gift', code, amountMinor: 9_00 }] })
    await order(1, by('raffle-50'))
    expect((await call(`POST /orders/${orderId}/payments`, by('Raffle 50'))).status).toBe(200)
    expect((await call('POST /orders', { ...tickets(1), ...by('NOSUCH') })).body).toMatchObject({
      code: 'GIFT_TOO_LOW',
      message: 'The gift card “NOSUCH” does not exist.',
    })
  })

  it('sees a hold’s total after a voucher, and a wrong code changes nothing', async () => {
    const { call, tickets, eventId } = await openShop(venue.till)
    const voucher = keyspace.voucher.encode({
      name: 'Friends',
      uses: 0,
      maxUses: 1,
      discount: { kind: 'set-price', priceMinor: 5_00 },
    })
    await venue.keys.txn({ compare: [], success: [put(keyspace.voucher.key('FIVER'), voucher)] })
    const [vouchers, wrong] = [['fiver'], { ...tickets(3), vouchers: ['NOSUCH'] }]
    const { holdId, ...held } = (await call('POST /holds', { ...tickets(2), vouchers })).body
    const reduced = { totalMinor: 10_00, discountMinor: 8_00 }
    expect(held).toMatchObject(reduced)
    for (const request of ['POST /holds', `PUT /holds/${holdId}`])
      expect((await call(request, wrong)).body.code).toBe('VOUCHER_UNUSABLE')
    await expect.poll(async () => (await call(`GET /events/${eventId}`)).body.left).toBe(28)
    expect((await call(`GET /holds/${holdId}?vouchers[]=fiver`)).body).toMatchObject(reduced)
    const payments = [{ method: 'card', amountMinor: reduced.totalMinor }]
    expect((await call('POST /orders', { holdId, vouchers, payments })).body.status).toBe('sold')
  })

  it('adds a donation, and consents to the newsletter only when paying', async () => {
    const { call, order, tickets } = await openShop(venue.till)
    const guest = (name: string) => ({ guest: { name, email: `${name}@example.test` } })
    const wantsNewsletter = true
    const hasConsented = async (name: string) =>
      (await venue.all('user:')).some(
        ({ value }) => value.includes(`${name}@`) && value.includes('newsletter'),
      )
    const sold = await order(1, { ...guest('dora'), ...paid(2), donationMinor: 9_00, wantsNewsletter })
    expect(await venue.till.admin.orders.get({ orderId: sold.orderId })).toMatchObject({
      goods: [{ kind: 'donation', priceMinor: 9_00 }],
    })

    expect((await call('POST /orders', { ...tickets(1), ...guest('remy'), wantsNewsletter })).status).toBe(
      400,
    )
    const { orderId } = await order(1, guest('remy'))
    expect([await hasConsented('dora'), await hasConsented('remy')]).toEqual([true, false])
    await call(`POST /orders/${orderId}/payments`, { ...paid(1), wantsNewsletter })
    expect(await hasConsented('remy')).toBe(true)
  })

  it('gets no customer record if the order is refused', async () => {
    const { call, tickets } = await openShop(venue.till)
    const guest = { name: 'Nemo', email: 'nemo@example.test' }
    expect((await call('POST /orders', { ...tickets(1), ...paid(2), guest })).body.code).toBe('PAYMENT_WRONG')
    expect((await venue.all('user:')).filter(({ value }) => value.includes(guest.email))).toEqual([])
  })

  it.skipIf(spawnSync('pdftotext', ['-v']).error)(
    'gets the original receipt first (needs pdftotext)',
    async () => {
      const { orderId } = await (await openShop(venue.till)).order(1, paid(1))
      async function isCopy() {
        const { base64 } = await venue.till.admin.paper.pdf({ orderId, what: 'receipt' })
        return spawnSync('pdftotext', ['-', '-'], { input: Buffer.from(base64, 'base64') }).stdout.includes(
          'COPY',
        )
      }
      expect([await isCopy(), await isCopy()]).toEqual([false, true])
    },
  )

  it('makes repeat purchases on one record, which is not revealed to the shop', async () => {
    const { admin, api } = venue.till
    const { call, order, tickets } = await openShop(venue.till)
    await admin.customers.create({ username: 'lady-b', name: 'Lady Bracken', email: 'bea@example.test' })
    const buyers = []
    for (const email of ['bea@example.test', 'BEA@example.test', 'new@example.test', 'new@example.test']) {
      const sold = await order(1, { ...paid(1), guest: { name: 'Bea', email } })
      buyers.push((await admin.orders.get({ orderId: sold.orderId })).buyer)
      const asCustomer = await call('POST /orders', { ...tickets(1), customerId: sold.orderId })
      expect(asCustomer.body.code).toBe('NOT_FOUND')
    }
    expect(buyers).toEqual(['lady-b', 'lady-b', expect.any(String), buyers[2]])
    const { text, body } = await call('GET /orders')
    expect(text).not.toMatch(/customerId|lady/i)
    const path = `/orders/${body.orders[3].orderId}`
    expect((await call(`POST ${path}/mail`)).body.code).toBe('HOUSE_SENDS_NO_MAIL')
    const inBooks = (await programAt(api, await makeKey(admin, 'read-sales', 'Books'))(`GET ${path}`)).body
    expect([inBooks.customerId, inBooks.collectCode]).toEqual(['lady-b', undefined])
  })

  it('pays immediately by bank transfer, and gets a code that finds the order at the venue', async () => {
    const { order } = await openShop(venue.till)
    const sold = await order(1, { payments: [{ method: 'transfer', amountMinor: 9_00 }] })
    expect(sold).toMatchObject({ status: 'sold', payments: [{ method: 'transfer', status: 'captured' }] })
    const { rows } = await venue.till.admin.orders.find({ of: { by: 'text', text: sold.collectCode ?? '' } })
    expect(rows).toMatchObject([{ orderId: sold.orderId }])
  })

  it('who is signed in can pay for a reservation made elsewhere, but cannot void sales made by others', async () => {
    const [{ call }, other] = [await openShop(venue.till), await openShop(venue.till)]
    const signUp = async (name: string) =>
      (await call('POST /auth/sign-up', { name, email: `${name}@example.test`, password: 'correct horse' }))
        .body
    const [{ session, customerId }, stranger] = [await signUp('cy'), await signUp('di')]
    const path = `/orders/${(await other.order(1, { customerId })).orderId}`
    const pay = async (more: object) => (await call(`POST ${path}/payments`, { ...paid(1), ...more })).body
    expect(await pay({})).toMatchObject({ code: 'NOT_FOUND', next: expect.stringContaining('session') })
    expect(await pay({ session: stranger.session })).toMatchObject({ code: 'NOT_FOUND' })
    expect(await pay({ session })).toMatchObject({ status: 'sold' })
    const { orderId } = await other.order(1, { ...paid(1), customerId })
    expect((await call(`POST /orders/${orderId}/cancel`, { session })).body.code).toBe('APPROVAL_NEEDED')

    await other.cancelEvent()
    const [refund] = (await call(`GET ${path}`)).body.refunds
    expect(refund).toMatchObject({ isYours: true })
    expect((await other.call(`POST ${path}/refunds`, { refundId: refund.refundId })).body.code).toBe(
      'NOT_DUE',
    )
  })
})

describe('a refund that is due', () => {
  it('is paid by the shop or the counter but never both, and not by bank transfer while the shop has a key', async () => {
    const { admin } = venue.till
    const { key, eventId, call, order, cancelEvent } = await openShop(venue.till)
    for (let n = 0; n < 4; n++) await order(1, paid(1))
    await cancelEvent()
    const [first, second, third] = (await call('GET /orders')).body.orders
    const byShop = async ({ orderId, refunds }: ApiOrder) =>
      (await call(`POST /orders/${orderId}/refunds`, { refundId: refunds[0]?.refundId })).body.code ?? 'paid'
    const byCounter = (due: ApiOrder) =>
      admin.orders.paidBack(stepOn(due)).then(
        () => 'paid',
        error => error.code,
      )
    expect([await byShop(first), await byShop(first), await byCounter(first)]).toEqual([
      'paid',
      'NOT_DUE',
      'ORDER_IS',
    ])
    expect([await byCounter(second), await byShop(second)]).toEqual(['paid', 'NOT_DUE'])
    expect((await Promise.all([byShop(third), byCounter(third)])).filter(is => is === 'paid')).toHaveLength(1)

    const payers = async () =>
      (await admin.cancelling.concerned({ eventId })).parties.flatMap(({ money }) =>
        money.filter(({ state }) => state === 'due').map(({ shop }) => shop),
      )
    expect(await payers()).toEqual([key.name])
    await call('POST /holds', (await openShop(venue.till)).tickets(2))
    expect(await admin.apiKeys.unfinished({ keyId: key.keyId })).toMatchObject({
      heldPlaces: 2,
      owed: [{ refunds: 1, amountMinor: 9_00 }],
    })
    await admin.apiKeys.revoke({ keyId: key.keyId })
    expect(await payers()).toEqual([undefined])
  })

  it('is withdrawn by an exchange for another date, and is the shop’s to pay if that date is cancelled too', async () => {
    const { cancelling } = venue.till.admin
    const [first, second] = [await openShop(venue.till), await openShop(venue.till)]
    const sold = await first.order(1, {
      payments: [{ method: 'card', amountMinor: 9_00, reference: 'pi_5' }],
    })
    await first.cancelEvent()
    const [{ refundId }] = (await first.call(`GET /orders/${sold.orderId}`)).body.refunds
    await cancelling.rebook({
      orderId: sold.orderId,
      lostIn: refundId.replace(/\.\d+$/, ''),
      eventId: first.eventId,
      toEventId: second.eventId,
      code: 'ANOTHER',
    })
    expect((await first.call(`GET /orders/${sold.orderId}`)).body).toMatchObject({
      totalMinor: 9_00,
      returnedMinor: 0,
      dueBackMinor: 0,
      tickets: [{ eventId: second.eventId }],
      returnedTickets: [],
      payments: [{ method: 'card' }],
      refunds: [],
    })
    expect((await first.call(`POST /orders/${sold.orderId}/refunds`, { refundId })).body.code).toBe('NOT_DUE')
    await second.cancelEvent()
    const [due] = (await cancelling.concerned({ eventId: second.eventId })).parties[0]?.money ?? []
    expect([due?.state, due?.shop, due?.reference]).toEqual([
      'due',
      first.key.name,
      `${first.key.name}: pi_5`,
    ])
  })

  it('cannot be paid by the shop if the counter took the payment or has started refunding it', async () => {
    const { admin } = venue.till
    const { call, order, cancelEvent } = await openShop(venue.till)
    await admin.orders.collect({
      ...stepOn(await order(1)),
      payments: [{ method: 'transfer', amountMinor: 9_00 }],
    })
    await admin.orders.void({ ...stepOn(await order(1, paid(1))), reason: 'Ill' })
    await cancelEvent()
    const venues = { refunds: [{ status: 'due', isYours: false }] }
    expect((await call('GET /orders')).body.orders).toMatchObject([venues, venues])
  })

  it('follows a postponement only if the customer gives up the tickets', async () => {
    const { eventId, start, call, order, tickets } = await openShop(venue.till)
    const { orderId } = await order(2, paid(2))
    const { holdId } = (await call('POST /holds', tickets(1))).body
    const giveUp = async () => (await call(`POST /orders/${orderId}/give-up`, { eventId })).body
    expect((await giveUp()).code).toBe('APPROVAL_NEEDED')
    const { position } = (await call('GET /orders/changes')).body
    const later = new Date(Date.parse(start) + 86_400_000).toISOString()
    await venue.till.admin.cancelling.postpone({ eventId, seenStart: start, start: later })
    expect((await call(`GET /orders/changes?after=${position}`)).body.orders).toMatchObject([
      { dueBackMinor: 0, tickets: [{ eventStart: later }, { eventStart: later }] },
    ])
    expect((await call(`GET /holds/${holdId}`)).body.tickets).toMatchObject([{ eventStart: later }])
    expect(await giveUp()).toMatchObject({
      tickets: [],
      refunds: [{ status: 'due', isYours: true, amountMinor: 18_00 }],
    })
  })
})

describe('unpaid places', () => {
  it('in a hold can be increased up to the last available place or reduced, and are kept after a refusal', async () => {
    const { call, tickets } = await openShop(venue.till, 99)
    const { holdId, until } = (await call('POST /holds', tickets(60))).body
    const change = async (count: number) => (await call(`PUT /holds/${holdId}`, tickets(count))).body
    expect(await change(99)).toMatchObject({ holdId, until, totalMinor: 891_00 })
    expect((await change(100)).code).toBe('SOLD_OUT')
    expect((await call(`GET /holds/${holdId}`)).body.tickets).toHaveLength(99)
    expect((await change(2)).tickets).toHaveLength(2)

    const extend = async () => (await call(`POST /holds/${holdId}/extend`)).body
    expect(Date.parse((await extend()).until)).toBeGreaterThan(Date.parse(until))
    await expect.poll(extend).toMatchObject({ code: 'HELD_LONG_ENOUGH' })
    expect((await call('POST /orders', { holdId, ...paid(2) })).body.status).toBe('sold')
    expect((await change(1)).code).toBe('HOLD_EXPIRED')
  })

  it('stay within the key’s quota once an admin sets one, expire by the start time, and can be released after a revocation', async () => {
    const { apiKeys, orders } = venue.till.admin
    const { key, eventId, start, call, tickets, order } = await openShop(venue.till, 100)
    const { keyId, name } = key
    const { holdId } = (await call('POST /holds', tickets(90))).body
    await apiKeys.setShare({ keyId, sharePercent: 25 })
    for (const count of [40, 5]) expect((await call(`PUT /holds/${holdId}`, tickets(count))).status).toBe(200)

    const reserve = async () => (await call('POST /orders', { ...tickets(5), reserveMinutes: 43_200 })).body
    const made = (await Promise.all(Array.from({ length: 9 }, reserve))).filter(one => !one.code)
    expect(made.map(one => one.reservedUntil)).toEqual([start, start, start, start])
    const usedUp = { code: 'SHARE_USED_UP', details: { eventId, limit: 25, unpaid: 25 } }
    expect((await call('POST /holds', tickets(1))).body).toMatchObject(usedUp)
    expect((await call(`PUT /holds/${holdId}`, tickets(6))).body).toMatchObject(usedUp)
    await order(30, paid(30))

    const [kv] = await venue.all(`order:${made[0].orderId}`)
    assert(kv)
    const value = JSON.stringify({ ...JSON.parse(kv.value), reservedUntil: '2020-01-01T00:00:00.000Z' })
    await venue.keys.txn({ compare: [], success: [{ op: 'put', key: kv.key, value }] })
    expect((await call('POST /holds', tickets(6))).body, 'it would not make room').toMatchObject(usedUp)
    expect(await reserve(), 'in place of the overdue one').toMatchObject({ status: 'reserved' })

    await orders.deposit({ ...stepOn(made[1]), payments: [{ method: 'transfer', amountMinor: 5_00 }] })
    await apiKeys.revoke({ keyId })
    const left = { name, orders: 3, places: 15 }
    expect((await apiKeys.list()).unpaid).toContainEqual(left)
    expect(await apiKeys.releaseUnpaid({ name })).toEqual(left)
    expect((await apiKeys.list()).unpaid.map(one => one.name)).not.toContain(name)
    expect(await venue.all(`claim:${eventId}:`)).toHaveLength(35)
  })
})
