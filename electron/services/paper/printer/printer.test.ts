import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, open, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer as createWebServer } from 'node:http'
import { type AddressInfo, connect, createServer, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type FakePrinter, type Make, startFakePrinter } from '../../../tools/testing/fake-printer'
import { openSerialPort } from '../../../tools/testing/serial-port'
import { createPrinter, type Printer } from '.'
import { drawerPulse } from './commands'
import { type Delay, usualPatience } from './print'

const at = (port: number) => ({ kind: 'network' as const, host: '127.0.0.1', port })
const soon = { timeout: 15_000, interval: 20 }

async function start(make: Make = {}, patience = usualPatience) {
  const fake = await startFakePrinter(make)
  return {
    fake,
    printer: createPrinter(at(fake.port), patience),
    [Symbol.asyncDispose]: fake[Symbol.asyncDispose],
  }
}

/** Starts a job with one piece of paper for each letter. `done` resolves with the failure, if there is one. */
function print(printer: Printer, letters: string, signal = new AbortController().signal) {
  const seen = { sent: 0, printed: 0, delay: undefined as Delay | undefined }
  const done = printer
    .print({
      pieces: [...letters].map(letter => async () => Buffer.from(`${letter}\n\u001dV\u0001`)),
      needsModel: false,
      signal,
      sending: async () => void seen.sent++,
      printed: printed => Object.assign(seen, { printed }),
      delayed: delay => Object.assign(seen, { delay }),
    })
    .catch(({ problem }: { problem: string }) => problem)
  return { seen, done }
}

const paperOf = ({ sheets }: FakePrinter) => sheets.flatMap(({ lines }) => lines).join('')
const gapsMs = ({ askedAt }: FakePrinter) => askedAt.slice(1).map((time, n) => time - (askedAt[n] ?? 0))

// These tests depend on real time, because a printer is polled once a second, so they run concurrently.
describe.concurrent('a printer', () => {
  it('that confirms a dismissed job late is not taken to have confirmed the next one', async ({ expect }) => {
    await using own = await start({ cutMs: 800 })
    const { fake, printer } = own
    const dismissal = new AbortController()
    fake.becomeAfter(2, 'out-of-paper')
    const dismissed = print(printer, 'AB', dismissal.signal)
    await expect.poll(() => dismissed.seen.sent, soon).toBe(2)
    dismissal.abort()
    await dismissed.done
    const { seen, done } = print(printer, 'C')
    await expect.poll(() => seen, soon).toEqual({ sent: 1, printed: 0, delay: 'out-of-paper' })
    await fake.become('well')
    await done
    expect([seen.printed, paperOf(fake)]).toEqual([1, 'ABC'])
  })

  it.for([false, true])(
    'with paper for one of three pieces prints one, and opens the drawer immediately (automatic status: %s)',
    async (hasAutomaticStatus, { expect }) => {
      await using own = await start({ hasAutomaticStatus })
      const { fake, printer } = own
      fake.becomeAfter(1, 'out-of-paper')
      const { seen, done } = print(printer, 'ABC')
      await expect.poll(() => seen.delay, soon).toBe('out-of-paper')
      expect([await printer.openDrawer(), await printer.openDrawer()]).toEqual(['opened', 'opened'])
      await fake.kicked(2)
      await fake.asked(fake.askedAt.length + 1)
      expect(seen).toEqual({ sent: 3, printed: 1, delay: 'out-of-paper' })
      await fake.become('well')
      expect(await done).toBeUndefined()
      expect([paperOf(fake), seen.printed, fake.kicks]).toEqual(['ABC', 3, 2])
    },
  )

  it('is polled once a second across jobs, drawer pulses and status checks, without delaying any job', async () => {
    await using own = await start()
    const { fake, printer } = own
    for (const letter of 'ABCDEFGHIJ') await Promise.all([printer.openDrawer(), print(printer, letter).done])
    expect(fake.askedAt.length).toBeLessThan(10)
    await printer.look()
    await printer.look()
    // On a busy machine one request may reach the printer late, so check the average gap.
    expect(gapsMs(fake).reduce((sum, gap) => sum + gap) / gapsMs(fake).length).toBeGreaterThan(900)
    expect([paperOf(fake), fake.kicks]).toEqual(['ABCDEFGHIJ', 10])
  })

  it.for<[Make['lacks'] & {}, string]>([
    [['marks'], 'opened'],
    [['real-time'], 'unconfirmed'],
    [['marks', 'real-time'], 'unconfirmed'],
  ])(
    'that lacks %j receives every job in full, and its drawer opens',
    async ([lacks, outcome], { expect }) => {
      await using own = await start({ lacks })
      const { fake, printer } = own
      expect(await printer.openDrawer()).toBe(outcome)
      for (const letters of ['ABC', 'D']) {
        const { seen, done } = print(printer, letters)
        expect([await done, seen.printed]).toEqual([undefined, letters.length])
      }
      await fake.printed(4)
      expect([paperOf(fake), fake.kicks]).toEqual(['ABCD', 1])
    },
  )

  it('without marks still holds the job when it runs out of paper', async ({ expect }) => {
    await using own = await start({ lacks: ['marks'] })
    own.fake.becomeAfter(1, 'out-of-paper')
    const { seen, done } = print(own.printer, 'ABC')
    await expect.poll(() => seen, soon).toEqual({ sent: 2, printed: 0, delay: 'out-of-paper' })
    await own.fake.become('well')
    expect([await done, paperOf(own.fake)]).toEqual([undefined, 'ABC'])
  })

  it('that stops confirming receives the rest of its job, with an unknown outcome, and then the next job', async () => {
    await using own = await start({}, { ...usualPatience, giveUpMs: 1_000 })
    await own.fake.become('stuck-after-one')
    const { seen, done } = print(own.printer, 'ABCDE')
    expect(await done).toBe('unconfirmed')
    expect(seen).toMatchObject({ sent: 5, printed: 1 })
    expect([await print(own.printer, 'F').done, paperOf(own.fake)]).toEqual([undefined, 'ABCDEF'])
  })

  it('whose buffer is full leaves the drawer shut, reports this, and does not open it later', async () => {
    await using own = await start({ bufferCommands: 1 })
    const { fake, printer } = own
    fake.becomeAfter(0, 'out-of-paper')
    const { seen, done } = print(printer, 'A')
    await once(AbortSignal.timeout(2_000), 'abort')
    expect([await printer.openDrawer(), seen.printed]).toEqual(['shut', 0])
    await fake.become('well')
    expect([await done, paperOf(fake), fake.kicks]).toEqual([undefined, 'A', 0])
  })

  it('that is busy with another computer leaves the drawer shut, and prints the job afterwards', async () => {
    await using own = await start()
    const { fake, printer } = own
    await print(printer, 'A').done
    await fake.hungUp()
    const other = connect(at(fake.port))
    await once(other, 'connect')
    await once(AbortSignal.timeout(1_200), 'abort')
    const { seen, done } = print(printer, 'B')
    expect([await printer.openDrawer(), seen.printed]).toEqual(['shut', 0])
    other.end()
    expect([await done, paperOf(fake), fake.kicks]).toEqual([undefined, 'AB', 0])
  })

  it.for<Make>([{}, { lacks: ['marks'] }])('reports that its paper is low: %j', async (make, { expect }) => {
    await using own = await start(make)
    await own.fake.become('paper-low')
    expect([await own.printer.look(), own.printer.paperLow]).toEqual([undefined, true])
  })

  it.for<[Make, number]>([
    [{}, 1],
    [{ lacks: ['marks', 'real-time'] }, 0],
  ])(
    'that is switched off during its second ticket fails the job: %j',
    async ([make, printed], { expect }) => {
      await using own = await start(make)
      own.fake.becomeAfter(1, 'off')
      const { seen, done } = print(own.printer, 'ABC')
      expect([await done, paperOf(own.fake), seen.printed]).toEqual(['off', 'A', printed])
      expect(await own.printer.openDrawer()).toBe('shut')
    },
  )

  it('that responds with garbage is sent no print data, and the garbage never confirms a piece', async () => {
    await using own = await start()
    const { fake, printer } = own
    fake.becomeAfter(0, 'garbled')
    const midway = print(printer, 'A')
    expect([await midway.done, midway.seen]).toMatchObject(['no-printer', { sent: 1, printed: 0 }])
    const next = print(printer, 'B')
    expect([await next.done, next.seen.sent, paperOf(fake)]).toEqual(['no-printer', 0, 'A'])
  })

  const answersAfterALine = () =>
    createServer(socket =>
      socket
        .on('error', () => {})
        .on('data', data => data.includes('\n') && socket.end('HTTP/1.1 400\r\n\r\n')),
    )
  it.for<[string, () => Server]>([
    ['at once', () => createWebServer()],
    ['after the first line', answersAfterALine],
  ])('is distinguished from a web server that responds %s', async ([, serve], { expect }) => {
    const server = serve()
    await once(server.listen(0, '127.0.0.1'), 'listening')
    try {
      const printer = createPrinter(at((server.address() as AddressInfo).port))
      const { seen, done } = print(printer, 'A')
      expect([await done, seen.printed]).toEqual(['no-printer', 0])
      expect(await printer.openDrawer()).not.toBe('opened')
    } finally {
      server.close()
    }
  })
})

it('treats a regular file at the device path as a printer that is off', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-device-'))
  try {
    const path = join(folder, 'lp0')
    await writeFile(path, 'kept')
    const printer = createPrinter({ kind: 'device', path })
    expect([await print(printer, 'A').done, await printer.openDrawer()]).toEqual(['off', 'shut'])
    expect(await readFile(path, 'utf8')).toBe('kept')
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
})

it.skipIf(process.platform !== 'linux')(
  'sends the pulse and the paper unchanged to a serial port (one of Linux’s pseudo-terminals)',
  async () => {
    using port = openSerialPort()
    const printer = createPrinter({ kind: 'device', path: port.path })
    const drawer = printer.openDrawer()
    const { seen, done } = print(printer, 'A')
    expect([await drawer, await done, seen.printed]).toEqual(['unconfirmed', undefined, 1])
    await expect.poll(() => [...port.received()]).toEqual([...drawerPulse.inTurn, 65, 0x0a, 0x1d, 0x56, 1])
  },
)

it.skipIf(process.platform === 'win32')(
  'sends no pulse to a device file that has stopped accepting bytes (a named pipe, which Windows lacks)',
  async () => {
    const folder = await mkdtemp(join(tmpdir(), 'box-office-device-'))
    const path = join(folder, 'lp0')
    execFileSync('mkfifo', [path])
    const printer = createPrinter({ kind: 'device', path }, { ...usualPatience, slowMs: 100 })
    const paper = Buffer.alloc(4_000_000, 'A')
    const { signal } = new AbortController()
    const done = printer.print({ pieces: [async () => paper], needsModel: false, signal, delayed() {} })
    const device = await open(path)
    try {
      await device.read(Buffer.alloc(1))
      expect(await printer.openDrawer()).toBe('shut')
      expect((await device.readFile()).length).toBe(paper.length - 1)
      await done
    } finally {
      await device.close()
      await rm(folder, { recursive: true, force: true })
    }
  },
)
