import { execFile } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { OpenAPIClientAxios } from 'openapi-client-axios'
import { assert, beforeAll, expect, it } from 'vitest'
import { type ApiTask, apiTasks } from '#shared/api/api-keys'
import { type ErrorCode, statusOfCode } from '#shared/api/http/error-codes'
import { apiOperations } from '#shared/api/http/index'
import { newId } from '#shared/base/ids'
import { keyspace } from '../../../data/keyspace'
import { isSignedIn } from '../../../services/codes/tickets/ticket-keys'
import { apiVenue } from '../../../tools/testing/api-tills'
import { makeKey, newEvent, programAt } from '../../../tools/testing/api-venue'
import { proofOf, withBusyMailServer } from '../../../tools/testing/mailed-codes'
import { untilReportsStart } from '../../../tools/testing/patience'

const venue = apiVenue()
const keys = {} as Record<ApiTask, { secret: string }>
beforeAll(async () => {
  for (const task of apiTasks) keys[task] = await makeKey(venue.till.admin, task)
})

const eventId = 'recital'
const standing = (count: number) => [{ eventId, ticketType: 'floor', priceType: 'adult', count }]
const card = (amountMinor: number) => [{ method: 'card', amountMinor, reference: 'pi_1' }]

it('row 21: a client generated from the OpenAPI document calls every operation for users, events, orders and payments', async () => {
  const { api } = venue.till
  const generated = new OpenAPIClientAxios({
    definition: `${api}/openapi.json`,
    axiosConfigDefaults: { baseURL: api, proxy: false },
  })
  const client = await generated.init()
  // These operations need a mail server or a cancelled event, so shop.etcd.test.ts covers them.
  const called = new Set(['mailOrder', 'createRefund', 'giveUpTickets'])
  const as =
    (task: ApiTask) =>
    async (name: string, parameters: Record<string, string> = {}, body?: object) => {
      called.add(name)
      const headers = { authorization: `Bearer ${keys[task].secret}`, 'idempotency-key': newId() }
      const answer = await client[name]?.(parameters, body, { headers, validateStatus: null })
      expect(answer?.status, `${name}: ${JSON.stringify(answer?.data)}`).toBe(200)
      return answer?.data
    }
  const [shop, reader, books, office, maker] = [
    as('sell'),
    as('read-events'),
    as('read-sales'),
    as('customers'),
    as('make-events'),
  ]

  for (const name of ['createEvent', 'eventPost', 'eventsNew']) {
    const made = await maker(name, {}, newEvent(`=Talk ${name}`))
    for (const read of ['getEvent', 'eventGet', 'eventsOne'])
      expect(await reader(read, made)).toMatchObject({
        name: `=Talk ${name}`,
        left: 30,
        ticketTypes: [{ ticketType: 'entry', isOnSale: true, prices: [{ priceType: 'adult' }] }],
      })
  }
  expect((await reader('listEvents')).events).toHaveLength(4)
  expect((await reader('eventsList', { text: 'reci' })).events).toMatchObject([{ eventId, left: 220 }])
  expect((await reader('getPlan', { eventId })).areas).toContainEqual(
    expect.objectContaining({ areaId: 'hall', places: 20, rows: [expect.anything(), expect.anything()] }),
  )

  const { position } = await reader('getAvailability', { eventId })
  const seat = { eventId, ticketType: 'hall', priceType: 'adult', areaId: 'hall', slot: 3 }
  const hold = await shop('createHold', {}, { tickets: [seat] })
  const { holdId } = hold
  expect(await shop('getHold', { holdId })).toEqual(hold)
  expect(await reader('getChanges', { eventId, after: position })).toMatchObject({
    areas: [{ areaId: 'hall', notFree: [3], free: [] }],
  })
  expect(await shop('changeHold', { holdId }, { tickets: [seat, { ...seat, slot: 4 }] })).toMatchObject({
    tickets: [{ slot: 3 }, { slot: 4 }],
  })
  await shop('extendHold', { holdId })
  await shop('releaseHold', { holdId })
  expect(await reader('getAvailability', { eventId })).toMatchObject({ left: 220 })

  const login = { email: 'zoe@example.org', password: 'correct horse' }
  const { customerId } = await shop('signUp', {}, { ...login, name: 'Zoë Ψ 山田' })
  const { session } = await shop('signIn', {}, login)
  const sold = await shop('createOrder', {}, { tickets: standing(2), payments: card(30_00), session })
  const { orderId } = sold
  expect(sold).toMatchObject({ status: 'sold', customerId, totalMinor: 30_00, dueMinor: 0 })
  const { collectCode: _, ...inBooks } = sold
  for (const name of ['getOrder', 'orderGet', 'ordersOne'])
    expect(await books(name, { orderId })).toEqual(inBooks)
  for (const name of ['listPayments', 'paymentGet'])
    expect((await shop(name, { orderId })).payments).toMatchObject([
      { status: 'captured', reference: 'pi_1' },
    ])
  expect(await shop('listMyOrders', { session })).toEqual({ orders: [sold] })
  expect(await books('listOrders', { eventId })).toEqual({ orders: [inBooks] })
  expect((await shop('listOrderChanges')).orders).toEqual([sold])
  const { tickets } = await shop('listTickets', { orderId })
  const terminals = new Map(
    (await venue.all('terminal:')).map(keyspace.terminal.read).map(t => [t.terminalId, t]),
  )
  expect(tickets.map(({ code }: { code: string }) => isSignedIn({ terminals } as never, code))).toEqual([
    true,
    true,
  ])
  expect(await shop('getTicketsPdf', { orderId })).toMatch(/^%PDF/)
  await shop('signOut', {}, { session })
  expect((await programAt(api, keys.sell)(`GET /orders/mine?session=${session}`)).body.code).toBe(
    'NOT_SIGNED_IN',
  )

  const reserve = async (name: string) => ({
    orderId: (await shop(name, {}, { tickets: standing(1) })).orderId,
  })
  const payments = card(15_00)
  const paid = [
    await shop('createPayment', await reserve('createOrder'), { payments }),
    await shop('paymentPost', {}, { ...(await reserve('orderPost')), payments }),
    await shop(
      'ordersSell',
      {},
      { ...(await reserve('ordersAdd')), payments: [{ method: 'transfer', amountMinor: 15_00 }] },
    ),
  ]
  expect(paid.map(({ status }) => status)).toEqual(['sold', 'sold', 'sold'])
  expect(await shop('ordersCancel', {}, await reserve('createOrder'))).toMatchObject({ status: 'released' })
  expect(await shop('cancelOrder', { orderId })).toMatchObject({ status: 'void', returnedMinor: 30_00 })
  const scanned = { orderId: paid[0].orderId }
  const [{ code }] = (await shop('listTickets', scanned)).tickets
  const enter = (more = {}) => as('door')('createEntry', {}, { code, ...more })
  expect(await enter()).toMatchObject({ result: 'other-performance', performance: { eventId } })
  expect(await enter({ eventId })).toMatchObject({ result: 'admitted', seat: { areaName: 'Floor' } })
  const headers = { authorization: `Bearer ${keys.sell.secret}`, 'idempotency-key': newId() }
  const refused = await client.cancelOrder?.(scanned, undefined, { headers, validateStatus: null })
  expect(refused?.data.code).toBe('APPROVAL_NEEDED')

  for (const [make, read] of [
    ['createCustomer', 'getCustomer'],
    ['userPost', 'userGet'],
  ] as const)
    expect(await office(read, await office(make, {}, { name: make }))).toMatchObject({ name: make })
  const mary = { name: 'Mary St John', nameParts: { first: 'Mary', last: 'St John' } }
  expect(await office('getCustomer', await office('createCustomer', {}, mary))).toMatchObject(mary)
  expect((await office('findCustomers', { text: 'zoe' })).customers).toEqual([
    { customerId, name: 'Zoë Ψ 山田', email: login.email },
  ])
  expect(await office('subscribe', { customerId, eventId }, { limit: 5 })).toMatchObject({ limit: 5 })
  expect(await office('subscribeToEvent', {}, { customerId, eventId })).not.toHaveProperty('limit')
  await office('unsubscribe', { customerId, eventId })
  expect(await venue.all('notification:')).toEqual([])
  const note = keyspace.inbox.encode({ eventId, at: new Date().toISOString(), text: 'Soon' })
  await venue.keys.txn({
    compare: [],
    success: [{ op: 'put', key: keyspace.inbox.key(customerId, 'n'), value: note }],
  })
  const unread = expect.objectContaining({ text: 'Soon', isRead: false })
  expect((await office('listNotifications', { customerId })).notifications).toContainEqual(unread)
  await office('markNotificationsRead', { customerId }, {})
  expect((await office('notificationGet', { customerId })).notifications).not.toContainEqual(unread)

  expect(await reader('getCalendar')).toContain('SUMMARY:A Recital\r\n')
  expect((await reader('getStructuredData'))['@graph'][0]).toMatchObject({
    '@type': 'Event',
    name: 'A Recital',
  })
  await expect
    .poll(() => books('getSales'), untilReportsStart)
    .toMatch(
      /^\W?eventId,event,.*,startsLocal,soldPercent\r\nrecital,A Recital,.*,45\.00,.*EUR,\S+ \d\d:\d\d,/,
    )
  const [headings, ...lines] = (await books('getSales', { by: 'order', decimals: 'comma' }))
    .trim()
    .split('\r\n')
  expect(headings).toBe('day;orderId;number;tickets;gross;refunds;due;net;fees;tax;beside;currency')
  const keptOf = ({ number }: { number: string }) =>
    lines.flatMap((line: string) =>
      line.includes(number) ? Number(line.split(';')[7]?.replace(',', '.')) : [],
    )
  expect(paid.flatMap(keptOf)).toEqual([15, 15, 15])
  expect(keptOf(sold).reduce((sum: number, kept: number) => sum + kept)).toBe(0)

  await using _server = await withBusyMailServer(venue.till.admin)
  const { email, password } = login
  await shop('sendPasswordCode', {}, { email })
  const reset = await shop(
    'resetPassword',
    {},
    { ...(await proofOf(venue.keys, 'password', email)), password },
  )
  const changed = await shop('changePassword', {}, { session: reset.session, present: password, password })
  const moving = { session: changed.session, email: 'zoe@example.com' }
  await shop('sendAddressCode', {}, { ...moving, password })
  await shop('confirmAddress', {}, { ...moving, ...(await proofOf(venue.keys, 'address', moving.email)) })
  expect(await office('getCustomer', { customerId })).toMatchObject({ email: moving.email })

  expect([...called].sort()).toEqual(
    generated
      .getOperations()
      .map(({ operationId }) => operationId)
      .sort(),
  )
  expect(JSON.stringify([await venue.all('api-'), await venue.all('audit:')])).not.toMatch(/zoe@|Zoë|horse/)
}, 60_000)

/** Listed explicitly, so that this test fails if a task gains an operation by mistake. */
const reading = 'listEvents getEvent getPlan getAvailability getChanges getCalendar getStructuredData'
const beyondReading: Record<ApiTask, string> = {
  'read-events': '',
  'read-sales': 'getSales listOrders listOrderChanges getOrder listPayments',
  'make-events': 'createEvent',
  door: 'createEntry',
  customers:
    'createCustomer findCustomers getCustomer listNotifications markNotificationsRead subscribe unsubscribe',
  sell: `createHold getHold releaseHold createOrder listMyOrders getOrder cancelOrder createPayment listPayments
    listTickets getTicketsPdf createCustomer signUp signIn signOut
    sendAddressCode confirmAddress sendPasswordCode resetPassword changePassword
    changeHold extendHold listOrders listOrderChanges giveUpTickets createRefund mailOrder`,
}

it.each([...apiTasks, 'none'] as const)(
  'lets a key for %s call what its task includes, and nothing else',
  async task => {
    const call = programAt(venue.till.api, task === 'none' ? { secret: 'tcd_unknown' } : keys[task])
    const allowed = task === 'none' ? [] : `${reading} ${beyondReading[task]}`.split(/\s+/)
    for (const { name, servedBy, method, path, writes } of apiOperations) {
      // An unknown field is refused after the key is checked, and before anything is done.
      const address = `${method} ${path.replace(/\{\w+\}/g, 'x')}${writes ? '' : '?unknown=1'}`
      const { body } = await call(address, writes ? { unknown: 1 } : undefined)
      const code = allowed.includes(servedBy)
        ? 'BAD_REQUEST'
        : task === 'none'
          ? 'KEY_UNKNOWN'
          : 'KEY_NOT_FOR_THIS'
      expect(body, name).toMatchObject({
        code,
        message: expect.stringMatching(/\w/),
        next: expect.stringMatching(/\w/),
      })
    }
  },
)

it('sells a ticket with the example script from its page', async () => {
  const page = await (await fetch(venue.till.api)).text()
  expect(page).toContain('<code>after</code> <code>waitSeconds?</code>')
  const [, printed = ''] = /<pre id="example"><code>(.*?)<\/code>/s.exec(page) ?? []
  const file = join(venue.till.running.dataDir, 'sell.mjs')
  await writeFile(file, printed.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&'))
  const { stdout } = await promisify(execFile)(process.execPath, [file, keys.sell.secret])
  expect(stdout).toMatch(/^Sold: T02-\d+ A Recital Row \w, seat \d+ \S+.*\nThe order is now void\n$/)
})

it('enforces the counter’s limits, takes no cash, and gives nothing away without a supervisor', async () => {
  const made = await programAt(venue.till.api, keys['make-events'])('POST /events', newEvent('Rules'))
  const call = programAt(venue.till.api, keys.sell)
  const entry = (priceType: string, count: number) => [
    { ...made.body, ticketType: 'entry', priceType, count },
  ]
  const refusalOf = async (order: object) => (await call('POST /orders', order)).body.code
  const cash = [{ method: 'cash', amountMinor: 9_00, tenderedMinor: 9_00 }]
  expect(await refusalOf({ tickets: entry('adult', 3) })).toBe('LIMIT_EXCEEDED')
  expect(await refusalOf({ tickets: entry('adult', 1), payments: cash })).toBe('BAD_REQUEST')
  expect(await refusalOf({ tickets: entry('adult', 1), payments: card(1) })).toBe('PAYMENT_WRONG')
  expect(await refusalOf({ tickets: entry('comp', 1), payments: card(0) })).toBe('APPROVAL_NEEDED')
  expect(await refusalOf({ tickets: entry('adult', 1), customerId: 'ines' })).toBe('NOT_FOUND')
  expect((await call(`GET /events/${made.body.eventId}`)).body.left).toBe(30)

  const { orderId } = (await call('POST /orders', { tickets: entry('adult', 1) })).body
  const payments = [{ method: 'transfer' as const, amountMinor: 9_00 }]
  await venue.till.admin.orders.collect({ orderId, operationId: newId(), payments })
  expect((await call(`POST /orders/${orderId}/cancel`)).body.code).toBe('APPROVAL_NEEDED')
  const other = programAt(venue.till.api, await makeKey(venue.till.admin, 'sell', 'Another shop'))
  expect((await other(`GET /orders/${orderId}/tickets`)).body.code).toBe('NOT_FOUND')
})

it.each([
  ['a path that is none', '/nothing', { method: 'GET' }, 'NO_SUCH_CALL'],
  ['a procedure of the staff', '/session/signIn', { body: '{}' }, 'NO_SUCH_CALL'],
  ['JSON that is cut', '/holds', { body: '{"tickets":[' }, 'BODY_UNREADABLE'],
  ['a form', '/holds', { body: 'a=1', headers: { 'content-type': 'text/plain' } }, 'BODY_UNREADABLE'],
  ['a body of 300 kB', '/holds', { body: JSON.stringify('x'.repeat(300_000)) }, 'BODY_TOO_LARGE'],
  ['a writing call without an id', '/auth/sign-out', { body: '{"session":"s"}' }, 'CALL_ID_MISSING'],
] as [string, string, RequestInit, ErrorCode][])(
  'explains what is wrong with %s',
  async (_what, path, request, code) => {
    const headers = {
      authorization: `Bearer ${keys.sell.secret}`,
      'content-type': 'application/json',
      ...request.headers,
    }
    const response = await fetch(venue.till.api + path, { method: 'POST', ...request, headers })
    expect([response.status, await response.json()]).toMatchObject([statusOfCode(code), { code }])
  },
)

it('names the fields that a ticket needs, and takes at most 100 tickets in one call', async () => {
  const messageOf = async (tickets: object[]) =>
    (await programAt(venue.till.api, keys.sell)('POST /holds', { tickets })).body.message
  expect(await messageOf([{ eventId, count: 1 }])).toContain(
    'tickets.0: needs eventId, ticketType and priceType',
  )
  expect(await messageOf([...standing(60), ...standing(41)])).toContain('at most 100 tickets')
})

it('reports which ticket type is sold out while another still has places', async () => {
  const call = programAt(venue.till.api, keys.sell)
  const soldOut = async () =>
    (await call(`GET /events/${eventId}`)).body.ticketTypes.map(({ isSoldOut }: never) => isSoldOut)
  const tickets = [{ eventId, ticketType: 'hall', priceType: 'adult', count: 20 }]
  const { holdId } = (await call('POST /holds', { tickets })).body
  expect(await soldOut()).toEqual([true, false])
  await call(`DELETE /holds/${holdId}`)
  expect(await soldOut()).toEqual([false, false])
})

it('shows an order’s tickets with the event’s current start time', async () => {
  const call = programAt(venue.till.api, keys.sell)
  const { orderId } = (await call('POST /orders', { tickets: standing(1) })).body
  const [kv] = await venue.all(keyspace.event.key(eventId))
  assert(kv)
  const start = new Date(Date.now() + 9 * 86_400_000).toISOString()
  const later = keyspace.event.encode({ ...keyspace.event.read(kv), start })
  await venue.keys.txn({ compare: [], success: [{ op: 'put', key: kv.key, value: later }] })
  await expect
    .poll(async () => (await call(`GET /orders/${orderId}`)).body.tickets)
    .toMatchObject([{ eventStart: start }])
})

it('responds to HEAD for a feed, which calendars send before subscribing', async () => {
  const address = `${venue.till.api}/feeds/events.ics?key=${keys['read-events'].secret}`
  const { status, headers } = await fetch(address, { method: 'HEAD' })
  expect([status, headers.get('content-type')]).toEqual([200, 'text/calendar; charset=utf-8'])
})

it('accepts a key in the URL only if it is read-only', async () => {
  const feed = (task: ApiTask) => fetch(`${venue.till.api}/feeds/events.ics?key=${keys[task].secret}`)
  expect((await feed('read-events')).headers.get('content-type')).toBe('text/calendar; charset=utf-8')
  expect(await (await feed('sell')).json()).toMatchObject({ code: 'KEY_IN_ADDRESS' })
})
