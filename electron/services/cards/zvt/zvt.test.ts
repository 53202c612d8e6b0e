import { once } from 'node:events'
import { createServer as createWebServer } from 'node:http'
import { type AddressInfo, createServer, type Server } from 'node:net'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import type { CardStatus, CardTerminalSettings } from '#shared/cards/card-terminal'
import {
  deviceId,
  type FakeCardTerminal,
  startFakeCardTerminal,
} from '../../../tools/testing/fake-card-terminal'
import type { CardTraceMark, Task } from '../driver'
import { zvtDriver } from '.'
import { commandsFor } from './commands'
import { field, fieldsIn } from './fields'

let device: FakeCardTerminal
beforeEach(async () => {
  device = await startFakeCardTerminal()
})
afterEach(() => device[Symbol.asyncDispose]())

const charge: Task = { does: 'charge', amountMinor: 1_600, currency: 'EUR' }
const patient = { confirmMs: 20_000, workMs: 20_000 }

function start(settings: Partial<CardTerminalSettings> = {}, patience = patient) {
  const driver = zvtDriver({ ...device.settings, ...settings }, new AbortController().signal, patience)
  const [statuses, receipts, marks]: [CardStatus[], string[][], CardTraceMark[]] = [[], [], []]
  const aborting = new AbortController()
  const listener = {
    abort: aborting.signal,
    status: (status: CardStatus) => void statuses.push(status),
    receipt: (lines: string[]) => void receipts.push(lines),
    beginning: async (mark: CardTraceMark) => void marks.push(mark),
  }
  return {
    statuses,
    receipts,
    marks,
    aborting,
    run: (task: Partial<Task> = {}) => driver.carryOut({ ...charge, ...task }, listener),
    findOut: () => driver.findOut(charge, marks.at(-1) ?? { deviceId: '' }, listener),
  }
}

describe('the wire format', () => {
  it('of a payment and a reversal matches the specification', () => {
    const commands = commandsFor({ password: '123456', printsAtTill: true }, 978)
    const hex = ({ data }: { data: readonly number[] }) => Buffer.from(data).toString('hex')
    expect(hex(commands.authorise(380))).toBe('04000000000380490978')
    expect(hex(commands.reverse('0231', 380))).toBe('12345687023104000000000380490978')
  })

  it('of a status is parsed up to the first unknown or truncated field', () => {
    for (const rest of ['5501', '040000', '0682ffff', '22f1'])
      expect([...fieldsIn(Buffer.from(`27000b000975${rest}`, 'hex')).keys()]).toEqual([
        field.result,
        field.trace,
      ])
  })
})

describe('a payment', () => {
  it.each([true, false])('reports its statuses and delivers both receipts (in blocks: %s)', async blocks => {
    device.behaviour.printsBlocks = blocks
    const { run, statuses, receipts } = start()
    expect(await run()).toEqual({ is: 'done', reference: `${deviceId}/0002`, cardLastFour: '4711' })
    expect(statuses).toEqual(['present-card', 'watch-pad', 'asking-bank'])
    expect(receipts.map(([title]) => title)).toEqual(['Händlerbeleg', 'Kundenbeleg'])
    expect(receipts[1]).toContain('Betrag                 EUR 16,00')
  })

  it('leaves printing to a terminal that is configured to print', async () => {
    const { run, receipts } = start({ printsAtTill: false })
    expect(await run()).toMatchObject({ is: 'done' })
    expect(receipts).toEqual([])
  })

  it.each([
    ['declines', { why: 'declined', code: '05' }],
    ['cancels', { why: 'aborted' }],
  ] as const)('fails if the card %s', async (happens, outcome) => {
    device.plan(happens)
    expect(await start().run()).toMatchObject({ is: 'not-done', ...outcome })
    expect(device.books.made()).toEqual([])
  })

  it('is aborted by the till while the terminal waits for the card', async () => {
    const { run, aborting } = start()
    void device.nextCard().then(() => aborting.abort())
    expect(await run()).toMatchObject({ is: 'not-done', why: 'aborted' })
    expect(device.books.made()).toEqual([])
  })

  it('succeeds if the abort arrives too late', async () => {
    const { run, aborting } = start()
    void device.nextCard().then(happens => {
      happens('too-late')
      aborting.abort()
    })
    expect(await run()).toMatchObject({ is: 'done' })
  })
})

describe('a payment without a response', () => {
  it('is recovered as charged, with its receipts, if the connection dropped after the charge', async () => {
    device.plan('cut-after-charge')
    const { run, findOut, receipts } = start()
    expect(await run()).toEqual({ is: 'no-answer' })
    expect(await findOut()).toMatchObject({ is: 'done', reference: `${deviceId}/0002` })
    expect(receipts).toHaveLength(2)
  })

  it('is not mistaken for the previous payment of the same amount', async () => {
    device.plan('approves', 'cut-before-charge')
    const { run, findOut } = start()
    await run()
    expect(await run()).toEqual({ is: 'no-answer' })
    expect(await findOut()).toEqual({ is: 'not-done', why: 'lost' })
  })

  it('is not reported as ready if the terminal requests an initialisation', async () => {
    device.behaviour.statusByte = '03'
    const driver = zvtDriver(device.settings, new AbortController().signal, patient)
    expect(await driver.signOn('EUR')).toEqual({ is: 'not-done', why: 'needs-service' })
  })

  it('waits for a registration that exceeds the acknowledgement timeout', async () => {
    device.behaviour.registersInMs = 2_500
    expect(await start({}, { ...patient, confirmMs: 2_000 }).run()).toMatchObject({ is: 'done' })
  })

  it('times out when the terminal is unresponsive for too long, which takes time', async () => {
    device.plan('falls-silent')
    const { run, findOut } = start({}, { ...patient, workMs: 50 })
    expect(await run()).toEqual({ is: 'no-answer' })
    expect(await findOut()).toEqual({ is: 'not-done', why: 'lost' })
  })

  it.each([
    ['has reversed it by itself', 'reverses-itself', true],
    ['cannot tell of its last transaction', 'cut-after-charge', false],
  ] as const)('needs a manual decision if the terminal %s', async (_, happens, repeats) => {
    device.behaviour.repeats = repeats
    device.plan(happens)
    const { run, findOut } = start()
    await run()
    expect(await findOut()).toEqual({ is: 'unknown' })
  })
})

it('refunds by reversal, or by a separate refund once the day is closed', async () => {
  const { run } = start()
  await run()
  await run({ amountMinor: 900 })
  await run({ does: 'give-back', reverses: `${deviceId}/0002` })
  expect(await run({ does: 'close-day' })).toEqual({
    is: 'done',
    deviceId,
    totals: { totalMinor: 900, brands: [{ brand: 'girocard', count: 3, totalMinor: 900 }] },
  })
  await run({ does: 'give-back', amountMinor: 900, reverses: `${deviceId}/0003` })
  expect(device.books.made().slice(2)).toEqual(['reversal 1600', 'end-of-day 900', 'refund 900'])
})

it('never reverses using a receipt number from another terminal', async () => {
  const { run } = start()
  await run()
  await run({ does: 'give-back', reverses: '11112222/0002' })
  expect(device.books.made()).toEqual(['payment 1600', 'refund 1600'])
})

describe('nothing is sent', () => {
  async function portOf(server: Server) {
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void server.close())
    return (server.address() as AddressInfo).port
  }
  const answering = (hex: string) =>
    portOf(
      createServer(socket =>
        socket
          .on('error', () => {})
          .resume()
          .write(Buffer.from(hex, 'hex')),
      ),
    )
  async function problemOf({ run, marks }: ReturnType<typeof start>, task?: Partial<Task>) {
    const answer = await run(task)
    expect(marks).toEqual([])
    return answer.is === 'not-done' && answer.why
  }

  it('to a closed port', async () => {
    const server = createServer()
    const port = await portOf(server)
    await once(server.close(), 'close')
    expect(await problemOf(start({ port }))).toBe('unreachable')
  })

  it('to a web server, or to a peer that responds with garbage', async () => {
    const ports = [await portOf(createWebServer()), await answering('deadbeef'), await answering('060f00')]
    for (const port of ports) expect(await problemOf(start({ port }))).toBe('not-a-terminal')
  })

  it('to a peer that responds with half a message, which takes time', async () => {
    const port = await answering('8000ff')
    expect(await problemOf(start({ port }, { ...patient, confirmMs: 200 }))).toMatch(/silent|unreachable/)
  })

  it('to a busy terminal, with a wrong password, or in an unsupported currency', async () => {
    expect(await problemOf(start({ password: '000000' }))).toBe('refused')
    for (const currency of ['CHF', 'JPY']) expect(await problemOf(start(), { currency })).toBe('currency')
    device.behaviour.isBusy = true
    expect(await problemOf(start())).toBe('busy')
  })
})
