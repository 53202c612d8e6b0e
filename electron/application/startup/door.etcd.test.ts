import { once } from 'node:events'
import { createORPCClient } from '@orpc/client'
import { RPCLink } from '@orpc/client/websocket'
import { createRouterClient } from '@orpc/server'
import { expect, it } from 'vitest'
import { WebSocket } from 'ws'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { systemClock } from '../../platform/clock'
import { apiVenue } from '../../tools/testing/api-tills'
import { makeKey, programAt } from '../../tools/testing/api-venue'
import { answerOf, documentedKeys } from '../../tools/testing/cli'
import { bringToTonight } from '../../tools/testing/door'
import { startFaultProxy } from '../../tools/testing/fault-proxy'
import { quietLog as log } from '../../tools/testing/log'
import { untilReportsStart } from '../../tools/testing/patience'
import { createApp } from '.'

const venue = apiVenue()
const eventId = 'recital'
const choice = { eventId, admitsSales: false }
let codes: string[]

const scan = async ({ door }: TerminalClient, code = '') =>
  (await door.scan({ scanId: newId(), way: 'in', readings: [code] })).verdicts[0]?.result

async function stateAt({ door }: TerminalClient) {
  for await (const state of await door.state()) return state
  throw new Error('The door has ended')
}

it('lets an API client with a key created on the command line admit a ticket once', async () => {
  const { api, admin, running } = venue.till
  await bringToTonight(venue.keys, eventId)
  const where = [
    '--endpoints',
    venue.keys.endpoints.join(),
    '--namespace',
    venue.keys.namespace,
    '--data-dir',
    running.dataDir,
  ]
  const command = (...args: string[]) => answerOf(['api-key', ...args, '--json', ...where])
  const made = JSON.parse((await command('Gate', '--task', 'door')).out.at(-1) ?? '')
  expect(Object.keys(made)).toEqual(documentedKeys('api-key'))
  expect(await command('Gate', '--task', 'door')).toMatchObject({
    status: 1,
    err: [expect.stringContaining('"Gate"')],
  })
  for (const wrong of [['Gate'], ['--task', 'door'], ['Gate', '--task', 'all']])
    expect((await command(...wrong)).status).toBe(2)

  const shop = programAt(api, await makeKey(admin, 'sell'))
  const tickets = [{ eventId, ticketType: 'floor', priceType: 'adult', count: 5 }]
  const { orderId } = (
    await shop('POST /orders', {
      tickets,
      payments: [{ method: 'card', reference: 'pi_1', amountMinor: 75_00 }],
    })
  ).body
  codes = (await shop(`GET /orders/${orderId}/tickets`)).body.tickets.map(
    ({ code }: { code: string }) => code,
  )
  const gate = async (callId: string, more = {}) =>
    (await programAt(api, { secret: made.key })('POST /entries', { code: codes[0], ...more }, callId)).body
      .result
  expect([await gate('a'), await gate('a'), await gate('b')]).toEqual(['admitted', 'admitted', 'already-in'])
  expect(await gate('c', { despite: 'already-in' })).toBe('admitted')
})

it('accepts anonymous calls only after a cashier has opened it, and a phone only with tonight’s code', async () => {
  const { admin, running } = venue.till
  const nobody = running.page()
  await expect(nobody.door.open(choice)).rejects.toMatchObject({ code: 'NOT_SIGNED_IN' })
  await expect(nobody.door.find({ text: 'ada' })).rejects.toMatchObject({ code: 'NOT_SIGNED_IN' })
  await admin.door.open(choice)
  await admin.door.setPhones({ areOn: true })
  const { hostname, port, hash } = new URL((await stateAt(nobody)).phoneAddresses[0] ?? '')
  expect(hostname).toBe('127.0.0.1')
  const socketWith = (code: string) => new WebSocket(`ws://127.0.0.1:${port}/rpc?token=${code}`)
  await expect(once(socketWith('yesterday'), 'open')).rejects.toThrow('403')
  const socket = socketWith(hash.slice(1))
  const phone: TerminalClient = createORPCClient(new RPCLink({ websocket: socket as never }))
  expect([await scan(phone, codes[1]), await scan(nobody, codes[1])]).toEqual(['admitted', 'already-in'])
  await expect(phone.door.close()).rejects.toMatchObject({ status: 404 })
  await expect.poll(() => stateAt(nobody)).toMatchObject({ tally: { sold: 5, came: 2 }, waiting: 0 })
  await Promise.all([once(socket, 'close'), admin.door.close()])
})

it('opens on a till that starts without a network, and uploads its scans later', async () => {
  const { app, dataDir } = venue.till.running
  // A till does not load its list until one second after it starts, and has no stored list before then.
  await expect.poll(() => stateAt(venue.till.admin)).toMatchObject({ listAt: expect.any(String) })
  await app.close()
  await using cable = await startFaultProxy(venue.keys.endpoints[0] ?? '')
  cable.refuse()
  async function switchedOn(work: (page: TerminalClient) => Promise<void>, clock = systemClock) {
    const cutOff = createApp({
      dataDir,
      endpoints: [cable.address],
      namespace: venue.keys.namespace,
      clock,
      log,
      version: '0.0.0-test',
    })
    await work(createRouterClient(cutOff.router, { context: cutOff.openPage() })).finally(cutOff.close)
  }
  await switchedOn(async page => {
    await page.door.open(choice)
    expect([await scan(page, codes[0]), await scan(page, codes[2])]).toEqual(['already-in', 'admitted'])
  })
  await switchedOn(async page => {
    expect(await scan(page, codes[2])).toBe('already-in')
    expect(await stateAt(page)).toMatchObject({ isAlone: true, waiting: 1, tally: { sold: 5, came: 3 } })
  })
  const nextNight = { ...systemClock, now: () => Date.now() + 28 * 3_600_000 }
  await switchedOn(async page => expect((await stateAt(page)).choice).toBeUndefined(), nextNight)

  const { admin } = await venue.start(dataDir)
  const filter = { from: '2000-01-01', until: '2100-01-01' }
  const rows = async () =>
    (await admin.reports.read([{ names: ['attendance', 'door-exceptions'], filter }]))[0]?.reports.map(
      report => report.rows.map(row => row.slice(3)),
    )
  await expect
    .poll(rows, untilReportsStart)
    .toEqual([
      [[5, 3, null, 0.6, 3, 1]],
      [
        [
          expect.anything(),
          'in-twice',
          null,
          expect.any(String),
          'api:Gate',
          expect.any(String),
          expect.any(String),
        ],
      ],
    ])
}, 90_000)
