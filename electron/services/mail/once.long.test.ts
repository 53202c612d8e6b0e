import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { MailServer } from '#shared/mail/mail'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { drawPorts } from '../../cluster/etcd/local/ports'
import { ClusterFailure, type Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import {
  hasMailServers,
  needsMailServers,
  startMailServer,
  type TestMailServer,
} from '../../tools/testing/mail-server'
import { type Cut, startCuttingLine } from '../../tools/testing/mail-server/cutting-line'
import { admin, openMailVenue } from '../../tools/testing/mail-venue'
import { turnMs } from './deliver'
import { keptMs, pauseMs } from './store'

const poll = <T>(read: () => Promise<T>) => expect.poll(read, { interval: 10 })
const theDot = /(^|\r\n)\.\r\n$/
const taken = /^250 OK id=/

describe.skipIf(!hasMailServers)(`the outbox ${needsMailServers}`, () => {
  let server: TestMailServer
  beforeAll(async () => {
    server = await startMailServer()
  })
  afterAll(() => server[Symbol.asyncDispose]())
  const plainAt = (port: number): MailServer => ({
    ...server.settings,
    port,
    encryption: 'none',
    mailbox: undefined,
  })

  it('keeps messages until a server is configured, then sends each exactly once across three tills', async () => {
    await using venue = await openMailVenue()
    const [till] = [await venue.startTill(), await venue.startTill(), await venue.startTill()] as const
    const messages = await Promise.all(Array.from({ length: 12 }, () => venue.queue()))
    const { value: listed } = await till.mail.outbox({}, AbortSignal.timeout(1_000)).next()
    expect(listed).toMatchObject({ hasServer: false, count: 12 })

    await till.use(plainAt(server.ports.starttls))
    for (const message of messages) {
      await poll(message.stored).toMatchObject({ state: 'sent', tries: 1 })
      await message.again()
      expect(await message.stored()).toMatchObject({ state: 'sent' })
      expect(await server.taken(message.address)).toBe(1)
    }
    expect((await auditKeyspace(venue.keys)).violations.map(({ rule }) => rule)).not.toContain('outbox-index')
  })

  const cuts: [string, Omit<Cut, 'there'> & { goesOn?: true }, 'sent' | 'uncertain', number][] = [
    ['before the greeting', { answers: /^220/ }, 'sent', 1],
    ['while it signs in', { says: /^AUTH/ }, 'sent', 1],
    ['while it names the reader', { says: /RCPT/ }, 'sent', 1],
    ['with the whole text sent, but not the dot', { answers: /^354/m, goesOn: true }, 'sent', 1],
    ['with the dot on its way', { says: theDot }, 'uncertain', 0],
    ['with the server’s 250 on its way', { answers: taken }, 'uncertain', 1],
    ['between the 250 and the write that records it', { answers: taken, goesOn: true }, 'uncertain', 1],
  ]
  it.each(cuts)(
    'sends nothing twice when a till crashes %s',
    async (_, { goesOn, ...where }, state, copies) => {
      await using venue = await openMailVenue()
      const first = await venue.startTill()
      let hasDied = false
      using line = await startCuttingLine(server.ports.starttls, {
        ...where,
        there() {
          first.die()
          hasDied = true
          return goesOn && 'go-on'
        },
      })
      await first.use(plainAt(line.port))
      const message = await venue.queue()
      await poll(async () => hasDied).toBe(true)
      if (!goesOn) line.hangUp()
      await first.close()

      venue.clock.pass(turnMs)
      const second = await venue.startTill()
      await poll(message.stored).toMatchObject({ state })
      // Once a later message has been sent, the till has had its chance to resend the first.
      venue.clock.pass(pauseMs(99))
      await poll((await venue.queue()).stored).toMatchObject({ state: 'sent' })
      expect(await server.taken(message.address)).toBe(copies)

      await second.mail.again(admin, message.name)
      await poll(message.stored).toMatchObject({ state: 'sent' })
      const all = state === 'sent' ? 1 : copies + 1
      await poll(() => server.received(message.address)).toHaveLength(all)
      expect(new Set((await server.received(message.address)).map(({ messageId }) => messageId)).size).toBe(1)
    },
  )

  it('withholds the final dot and retries when it is unknown whether the cluster recorded the handover', async () => {
    await using venue = await openMailVenue()
    let isLost = true
    const through = (connection: Connection): Connection =>
      Object.assign(Object.create(connection), {
        async txn(...given: Parameters<Connection['txn']>) {
          const result = await connection.txn(...given)
          if (!isLost || !JSON.stringify(given[0].success).includes('outbox:sending:')) return result
          isLost = false
          throw new ClusterFailure('outcome-unknown', 'The answer was lost')
        },
      })
    await (await venue.startTill({ through })).use(server.settings)
    const message = await venue.queue()
    await poll(message.stored).toMatchObject({ state: 'waiting', problem: { cause: 'unwritable' } })
    venue.clock.pass(pauseMs(1))
    await poll(message.stored).toMatchObject({ state: 'sent', tries: 2 })
    expect(await server.taken(message.address)).toBe(1)
  })

  it('does not let a slow till finish a message that another till has sent', async () => {
    await using venue = await openMailVenue()
    let goOn: ((files: []) => void) | undefined
    const slow = await venue.startTill({ attachments: () => new Promise<[]>(resolve => (goOn = resolve)) })
    await slow.use(server.settings)
    const message = await venue.queue()
    await poll(async () => goOn).toBeDefined()
    venue.clock.pass(turnMs)
    await venue.startTill()
    await poll(message.stored).toMatchObject({ state: 'sent', tries: 2 })
    goOn?.([])
    await slow.close()
    expect(await message.stored()).toMatchObject({ state: 'sent', tries: 2 })
    expect(await server.taken(message.address)).toBe(1)
  })

  it.each([
    ['before the dot waits', { says: /^EHLO/ }, { state: 'waiting', problem: { cause: 'no-answer' } }],
    ['after the dot is uncertain', { answers: taken }, { state: 'uncertain', problem: { cause: 'cut-off' } }],
  ])('a message whose server hangs %s', async (_, where, end) => {
    await using venue = await openMailVenue()
    using line = await startCuttingLine(server.ports.starttls, { ...where, there: () => undefined })
    await (await venue.startTill({ silenceMs: 1_000 })).use(plainAt(line.port))
    await poll((await venue.queue()).stored).toMatchObject(end)
  })

  it('retries with increasing delays, without blocking other messages', async () => {
    await using venue = await openMailVenue()
    await (await venue.startTill()).use(server.settings)
    const message = await venue.queue('busy')
    for (const [before, minutes] of [1, 2, 4].entries()) {
      await poll(message.stored).toMatchObject({ tries: before + 1, problem: { cause: 'later' } })
      expect(Date.parse((await message.stored())?.dueAt ?? '') - venue.clock.now()).toBe(minutes * 60_000)
      await poll((await venue.queue()).stored).toMatchObject({ state: 'sent' })
      if (minutes === 4) await server.beReady()
      venue.clock.pass(minutes * 60_000)
    }
    await poll(message.stored).toMatchObject({ state: 'sent', tries: 4 })
  })

  it('retries failed messages immediately when the setting is corrected', async () => {
    await using venue = await openMailVenue()
    const till = await venue.startTill()
    const [closed = 0] = await drawPorts(1)
    await till.use(plainAt(closed))
    const message = await venue.queue()
    await poll(message.stored).toMatchObject({ state: 'waiting', problem: { cause: 'unreachable' } })
    await till.use(server.settings)
    await poll(message.stored).toMatchObject({ state: 'sent' })
  })

  it('does not send withdrawn or outdated messages', async () => {
    await using venue = await openMailVenue()
    const till = await venue.startTill()
    const at = instantOf(venue.clock)
    const [withdrawn, stale] = [await venue.queue(), await venue.queue('guest', { notAfter: at })]
    await till.mail.settle(admin, withdrawn.name)
    venue.clock.pass(1_000)
    await till.use(server.settings)
    await poll(stale.stored).toMatchObject({ state: 'dropped', problem: { cause: 'outdated' } })
    expect(await withdrawn.stored()).toMatchObject({ state: 'dropped', tries: 0 })
  })

  it('sends a backup’s pending messages only on request, even if the restore was not recorded', async () => {
    await using venue = await openMailVenue()
    const before = await venue.startTill()
    const inBackup = await venue.queue()
    const { outbox } = keyspace.config
    await poll(() => venue.keys.get(outbox.key())).toBeDefined()
    await before.close()
    await before.use(server.settings)
    await venue.keys.txn({
      compare: [],
      success: [put(outbox.key(), outbox.encode({ clusterId: 'before' }))],
    })

    const [till] = await Promise.all([venue.startTill(), venue.startTill()])
    await poll(inBackup.stored).toMatchObject({
      state: 'uncertain',
      problem: { cause: 'restored' },
      tries: 0,
    })
    await poll(async () => (await venue.keys.get(outbox.key()))?.value).not.toContain('before')
    await poll((await venue.queue()).stored).toMatchObject({ state: 'sent' })
    expect(await server.taken(inBackup.address)).toBe(0)
    await till.mail.again(admin, inBackup.name)
    await poll(inBackup.stored).toMatchObject({ state: 'sent' })
  })

  it('reports an unsubscribe request in the sender’s mailbox once, whichever till reads it', async () => {
    await using venue = await openMailVenue()
    const tills = [await venue.startTill(), await venue.startTill()]
    const tokens: string[] = []
    await tills[0]?.use(server.settings)
    const { sender } = server.settings
    await venue.queue('guest', { address: sender, subject: 'unsubscribe nora.K3-x' })
    await poll(() => server.received(sender)).toHaveLength(1)
    for (const { mail } of tills) {
      mail.onUnsubscribe(async token => void tokens.push(token))
      await mail.test({ address: 'other@example.test' })
    }
    expect(tokens).toEqual(['nora.K3-x'])
  })

  it('explains why a test message failed', async () => {
    await using venue = await openMailVenue()
    const till = await venue.startTill()
    const tried = async (more: Partial<MailServer>, password?: string) => {
      await till.use({ ...server.settings, ...more }, password)
      const { sending, mailbox } = await till.mail.test({ address: 'test@example.test' })
      return [sending?.cause, mailbox?.cause]
    }
    const mailbox = undefined
    const [closed = 0] = await drawPorts(1)
    expect(await tried({})).toEqual([undefined, undefined])
    expect(await tried({ encryption: 'tls', port: server.ports.tls, mailbox })).toEqual([
      undefined,
      undefined,
    ])
    expect(await tried({ certificate: undefined })).toEqual(['certificate', 'certificate'])
    expect(await tried({ encryption: 'tls', mailbox })).toEqual(['no-encryption', undefined])
    expect(await tried({ user: undefined, mailbox })).toEqual(['sender', undefined])
    const nowhere = { host: '127.0.0.1', port: closed, encryption: 'tls' } as const
    expect(await tried({ ...nowhere, mailbox: nowhere })).toEqual(['unreachable', 'unreachable'])
    expect(await tried({}, 'wrong')).toEqual(['sign-in', 'sign-in'])
    expect(await server.taken('test@example.test')).toBe(2)
  })
})

it('drops a message after 30 days without a server, and deletes its keys after another 30', async () => {
  await using venue = await openMailVenue()
  const message = await venue.queue()
  venue.clock.pass(keptMs)
  await venue.startTill()
  await poll(message.stored).toMatchObject({ state: 'dropped' })
  venue.clock.pass(keptMs)
  await poll(message.stored).toBeUndefined()
  expect((await venue.keys.range('outbox:', 'outbox;')).count).toBe(0)
})
