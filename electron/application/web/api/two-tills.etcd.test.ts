import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { get } from 'node:https'
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'
import { beforeAll, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { makeAuthority, makeNodeCertificate } from '../../../cluster/etcd/certificates'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { type ApiTill, apiVenue } from '../../../tools/testing/api-tills'
import { makeKey, programAt, subscribe } from '../../../tools/testing/api-venue'

const venue = apiVenue()
let second: ApiTill
beforeAll(async () => {
  second = await venue.start()
})

const eventId = 'recital'
const changes = `/events/${eventId}/changes`
const seats = (...slots: number[]) => ({
  tickets: slots.map(slot => ({ eventId, ticketType: 'hall', priceType: 'adult', areaId: 'hall', slot })),
})
const sale = (slot: number) => ({ ...seats(slot), payments: [{ method: 'card', amountMinor: 40_00 }] })

/** Creates an API key for selling, and a client for each till that uses the key. */
async function shop(name: string, perMinute?: number) {
  const key = await makeKey(venue.till.admin, 'sell', name, perMinute)
  const [here, there] = [programAt(venue.till.api, key), programAt(second.api, key)]
  await expect.poll(async () => (await there('GET /events')).status).toBe(200)
  return { key, here, there }
}
const ordersOf = async (name: string) =>
  (await venue.all('order:')).filter(({ value }) => value.includes(`"seller":"api:${name}"`))

/** Makes a call, then leaves its etcd key as if the till had died before writing the outcome. */
async function dying<Answer>(call: () => Promise<Answer>): Promise<Answer> {
  const before = new Set((await venue.all('api-call:')).map(({ key }) => key))
  const answer = await call()
  for (const kv of (await venue.all('api-call:')).filter(({ key }) => !before.has(key))) {
    const open = keyspace.apiCall.encode({
      ...keyspace.apiCall.read(kv),
      terminalId: 'T99',
      outcome: undefined,
    })
    await venue.keys.txn({ compare: [], success: [put(kv.key, open, { ignoreLease: true })] })
  }
  return answer
}

describe('a write call', () => {
  it('runs once and returns the same response when retried immediately, at another till, or after a restart', async () => {
    const { key, here, there } = await shop('Thrice')
    const answers = await Promise.all(
      [here, here, there, there].map(call => call('POST /orders', sale(0), 'one')),
    )
    await second.running.app.close()
    second = await venue.start(second.running.dataDir)
    answers.push(await programAt(second.api, key)('POST /orders', sale(0), 'one'))

    expect(answers[0]?.body).toMatchObject({ status: 'sold' })
    expect(new Set(answers.map(answer => answer.text)).size).toBe(1)
    expect(answers.filter(({ headers }) => headers.has('idempotent-replayed'))).toHaveLength(4)
    expect(await ordersOf('Thrice')).toHaveLength(1)
    expect((await here('POST /orders', sale(1), 'one')).body.code).toBe('CALL_ID_REUSED')

    const trail = await venue.trailOf('api:Thrice')
    const details = (action: string) =>
      trail.filter(record => record.action === action).map(({ detail }) => detail)
    expect(details('api-called')).toEqual([{ operation: 'createOrder', outcome: 'done' }])
    expect(details('api-calls-counted')).toMatchObject([{ calls: { 'listEvents 200': 1 } }])
  })

  it('is completed by another till, without a second sale, if its till died before responding', async () => {
    const { here, there } = await shop('Died')
    const first = await dying(() => here('POST /orders', sale(2), 'one'))
    const again = await there('POST /orders', sale(2), 'one')
    expect([again.text, again.headers.has('idempotent-replayed')]).toEqual([first.text, false])
    expect(await ordersOf('Died')).toHaveLength(1)
  })

  it('is completed only with its own order, not one that another call created from the same hold', async () => {
    const { here, there } = await shop('Rival')
    const { holdId } = (await here('POST /holds', seats(12))).body
    const paid = { holdId, payments: sale(12).payments }
    const first = await dying(() => here('POST /orders', { holdId }, 'reserves'))
    await dying(() => here('POST /orders', paid, 'pays'))
    expect((await there('POST /orders', paid, 'pays')).body.code).toBe('ORDER_EXISTS')
    expect((await there('POST /orders', { holdId }, 'reserves')).body).toEqual(first.body)
  })

  it('pays a reservation with several cards atomically, so that a crash cannot leave it half paid', async () => {
    const { here, there } = await shop('Cards')
    const { orderId } = (await here('POST /orders', seats(13))).body
    const payments = [30_00, 10_00].map(amountMinor => ({ method: 'card', amountMinor }))
    const first = await dying(() => here(`POST /orders/${orderId}/payments`, { payments }, 'one'))
    expect((await there(`POST /orders/${orderId}/payments`, { payments }, 'one')).text).toBe(first.text)
    expect((await ordersOf('Cards')).map(keyspace.order.read)).toMatchObject([
      {
        status: 'sold',
        steps: [{ action: 'sale' }],
        payments: [{ status: 'captured' }, { status: 'captured' }],
      },
    ])
  })
})

describe('a hold', () => {
  it('takes all places or none, and lists the conflicting places but not who has them', async () => {
    const { here, there } = await shop('Clash')
    const { holdId } = (await here('POST /holds', seats(4, 5))).body
    const refused = await there('POST /holds', seats(3, 4, 5), 'clash')
    expect(refused).toMatchObject({ status: 409, body: { code: 'SEAT_TAKEN' } })
    expect(refused.body.details.taken).toEqual(
      [4, 5].map(slot => ({
        eventId,
        areaId: 'hall',
        slot,
        placeLabel: `Row A, seat ${slot + 1}`,
        state: 'hold',
      })),
    )
    await there(`DELETE /holds/${holdId}`)
    expect((await here('POST /holds', seats(3, 4, 5), 'clash')).text).toBe(refused.text)
    expect((await here('POST /holds', seats(3, 4, 5))).status).toBe(200)
  })

  it('can be sold at another till, but only once', async () => {
    const { here, there } = await shop('Moved')
    const { holdId, totalMinor } = (await here('POST /holds', seats(6))).body
    const order = { holdId, payments: [{ method: 'card', amountMinor: totalMinor }] }
    expect((await there('POST /orders', order)).body).toMatchObject({ orderId: holdId, status: 'sold' })
    expect((await here('POST /orders', order)).body.code).toBe('ORDER_EXISTS')
  })

  it('is not extended when another till refuses its order', async () => {
    const { here, there } = await shop('Stays')
    const { holdId, until } = (await here('POST /holds', seats(14))).body
    // The delay is deliberate: if the hold's timer were restarted, the hold would expire this much later.
    await pause(1_000)
    const tooLittle = { holdId, payments: [{ method: 'card', amountMinor: 1 }] }
    expect((await there('POST /orders', tooLittle)).status).toBeGreaterThanOrEqual(400)
    const baskets = (await venue.all('basket:')).map(keyspace.basket.read)
    expect(baskets.filter(({ orderId }) => orderId === holdId)).toMatchObject([{ openUntil: until }])
  })
})

describe('a key', () => {
  it('is stored as a hash, and is revoked at every till, even during a hold or a stream', async () => {
    const { key, here, there } = await shop('Revoked')
    expect(JSON.stringify(await venue.all(''))).not.toContain(key.secret)
    const { holdId } = (await there('POST /holds', seats(7))).body
    const { socket, next } = await subscribe(second.api, key, changes)
    const closed = once(socket, 'close')
    const waiting = there(`GET ${changes}?after=${(await next()).position}`)

    await venue.till.admin.apiKeys.revoke({ keyId: key.keyId })
    expect(await venue.keys.get(keyspace.claim.key(eventId, 'hall', '000007'))).toBeUndefined()
    expect((await closed)[0]).toBe(4401)
    expect((await waiting).body.code).toBe('KEY_UNKNOWN')
    for (const call of [here, there])
      expect((await call('POST /orders', { holdId })).body.code).toBe('KEY_UNKNOWN')
    await expect(subscribe(second.api, key, changes)).rejects.toThrow('401')
  })

  it('is limited to a number of calls per minute, and reports how many remain', async () => {
    const { here } = await shop('Slow', 2)
    const answers = [await here('GET /events'), await here('GET /events'), await here('GET /events')]
    expect(answers.map(({ status, headers }) => [status, headers.get('ratelimit-remaining')])).toEqual([
      [200, '1'],
      [200, '0'],
      [429, '0'],
    ])
    expect(Number(answers[2]?.headers.get('retry-after'))).toBeGreaterThan(0)
  })
})

it('sends a subscriber every change, including those missed while disconnected', async () => {
  const { key, here } = await shop('Follows')
  const first = await subscribe(venue.till.api, key, `/subscribe-to-event?eventId=${eventId}`)
  expect(await first.next()).toMatchObject({ type: 'availability' })
  const { holdId } = (await here('POST /holds', seats(10))).body
  const { position, ...change } = await first.next()
  expect(change).toMatchObject({ type: 'change', areas: [{ areaId: 'hall', notFree: [10], free: [] }] })
  first.socket.close()

  await here('POST /holds', seats(11))
  await here(`DELETE /holds/${holdId}`)
  const back = await subscribe(venue.till.api, key, `${changes}?after=${position}`)
  expect(await back.next()).toMatchObject({ type: 'change', areas: [{ notFree: [11], free: [10] }] })
  await venue.till.admin.events.setLimit({ eventId, type: 'floor', perOrder: 9, seenPerOrder: null })
  expect(await back.next()).toMatchObject({ isEdited: true })

  const lost = await subscribe(venue.till.api, key, `${changes}?after=another-cluster.7`)
  expect(await lost.next()).toMatchObject({ type: 'availability' })
})

it('serves nothing while disabled, serves the API only if enabled, and explains why it cannot listen', async () => {
  const set = (settings: object | null) =>
    second.admin.venueServer.set({
      operationId: newId(),
      settings: settings && { reach: 'computer', port: 0, servesApi: true, ...settings },
    })
  expect(await set(null)).toEqual({ addresses: [] })
  await expect(fetch(second.api)).rejects.toThrow()
  const { addresses } = await set({ servesApi: false })
  expect((await fetch(`${addresses[0]}/api/v1/openapi.json`)).status).toBe(404)
  expect(await set({ port: Number(new URL(venue.till.api).port) })).toMatchObject({ problem: 'port-taken' })
  const missing = `${second.running.dataDir}/none.pem`
  expect(await set({ tls: { certificateFile: missing, keyFile: missing } })).toMatchObject({
    problem: 'certificate',
  })
})

it('uses the TLS certificate configured by an admin', async () => {
  const validity = { until: new Date(Date.now() + 86_400_000) }
  const authority = await makeAuthority('The house', validity)
  const { certificate, key } = await makeNodeCertificate(authority, ['127.0.0.1'], validity)
  const tls = {
    certificateFile: `${second.running.dataDir}/own.pem`,
    keyFile: `${second.running.dataDir}/own.key`,
  }
  await writeFile(tls.certificateFile, certificate)
  await writeFile(tls.keyFile, key)
  const settings = { reach: 'computer', port: 0, servesApi: true, tls } as const
  const { addresses } = await second.admin.venueServer.set({ operationId: newId(), settings })
  const [response] = await once(get(`${addresses[0]}/api/v1`, { ca: authority.certificate }), 'response')
  expect(await text(response)).toContain('This connection is encrypted.')
})
