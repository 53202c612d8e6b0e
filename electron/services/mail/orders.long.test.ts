import type { Email } from 'postal-mime'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { MailRow } from '#shared/mail/contract'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { createReplica } from '../../data/replica'
import { createWarehouse } from '../../data/warehouse'
import { systemClock } from '../../platform/clock'
import { startApp, type TestApp } from '../../tools/testing/app'
import { quietLog as log } from '../../tools/testing/log'
import {
  account,
  hasMailServers,
  needsMailServers,
  startMailServer,
  type TestMailServer,
} from '../../tools/testing/mail-server'
import { frontTicket, inDays, newPerformance } from '../../tools/testing/performances'
import { admin, seatMinor } from '../../tools/testing/printing-till'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { openSmallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { keepPromoterPages } from '../promoters/pages'
import { forgotten, mailAbout } from './store'

interface TestCustomer {
  name: string
  email: string
  language?: string
}
const german = (email: string): TestCustomer => ({ name: 'Jana Roth', email, language: 'de' })

const calendar = 'calendar text/calendar BEGI'

/** Each attachment's kind, type and first bytes. */
const filesOf = (message: Email | undefined) =>
  message?.attachments
    .filter(({ related }) => !related)
    .map(({ filename, mimeType, content }) =>
      [filename?.split('-')[0], mimeType, Buffer.from(content as ArrayBuffer).toString('latin1', 0, 4)].join(
        ' ',
      ),
    )

/** Queues the promoters' reports as another till would, because the application only checks once a minute. */
async function queuePages(connection: Connection): Promise<void> {
  const replica = createReplica({ connection, log, now: Date.now })
  const warehouse = createWarehouse({ connection, file: ':memory:', log })
  const pages = keepPromoterPages({ connection, replica, warehouse, clock: systemClock, log })
  await replica.ready
  await pages.look()
  void pages.close()
  replica.close()
  await warehouse.close()
}

describe.skipIf(!hasMailServers)(`a house’s e-mail ${needsMailServers}`, () => {
  let server: TestMailServer
  let app: TestApp
  let page: TerminalClient
  let keys: Connection
  let slot = 0
  beforeAll(async () => {
    const cluster = await workerCluster()
    const namespace = cluster.freshNamespace()
    keys = cluster.connection(namespace)
    await openSmallVenue(keys)
    ;[server, app] = await Promise.all([startMailServer(), startApp(cluster, { namespace })])
    page = app.page()
    await page.session.setUp({ ...admin, operationId: newId() })
    await page.mail.setServer({ operationId: newId(), server: server.settings, password: account.password })
  })
  afterAll(() => Promise.all([app[Symbol.asyncDispose](), server[Symbol.asyncDispose]()]))

  async function known(customer: TestCustomer): Promise<string> {
    const username = newId()
    const text = keyspace.user.encode({ ...customer, username, role: 'customer', state: 'active' })
    await keys.txn({ compare: [], success: [put(keyspace.user.key(username), text)] })
    return username
  }
  async function held(customer?: TestCustomer) {
    const sale = newSale()
    await page.selling.hold({ ...sale, wanted: seats(slot++) })
    return { ...sale, buyer: customer && (await known(customer)) }
  }
  const sell = async (customer?: TestCustomer) =>
    (await page.selling.commit({ ...(await held(customer)), payments: cash(seatMinor) })).order.orderId
  const send = (orderId: string, address?: string) =>
    page.mail.send({ operationId: newId(), orderId, address })
  /** The order's last message, once the feed shows it in this state. */
  async function shown(orderId: string, state: MailRow['state']): Promise<MailRow> {
    for await (const { messages } of await page.mail.ofOrder({ orderId }))
      if (messages[0]?.state === state) return messages[0]
    throw new Error('the feed ended')
  }
  async function arrived(address: string) {
    await expect.poll(() => server.received(address), { timeout: 60_000 }).not.toEqual([])
    return server.received(address)
  }

  it('sends the buyer tickets and a receipt in their language, only once if the call is repeated', async () => {
    const address = 'jana@example.test'
    const orderId = await sell(german(address))
    const call = { operationId: newId(), orderId }
    await Promise.all([page.mail.send(call), page.mail.send(call)])
    await shown(orderId, 'sent')
    await page.mail.send(call)
    expect(await mailAbout(keys, orderId)).toHaveLength(1)

    const [message] = await arrived(address)
    expect(message?.subject).toMatch(/^Ihre Tickets für .+ \(T01-\d+\)$/)
    for (const text of [message?.text, message?.html]) expect(text).toMatch(/Jana Roth.+Reihe A, Platz 1/s)
    expect(filesOf(message)).toEqual([
      'tickets application/pdf %PDF',
      'receipt application/pdf %PDF',
      calendar,
    ])
  })

  it('sends a reservation with its deadline, and an invoice, both without tickets', async () => {
    const [reserved, invoiced] = [german('res@example.test'), german('inv@example.test')]
    const to = { name: 'A School', street: 'Quayside 7', postalCode: '1010', city: 'Town', country: 'AT' }
    for (const { order } of [
      await page.selling.reserve({ ...(await held(reserved)), until: inDays(4) }),
      await page.selling.invoice({ ...(await held(invoiced)), to, dueAt: inDays(4) }),
    ])
      await send(order.orderId)
    const [[reservation], [invoice]] = [await arrived(reserved.email), await arrived(invoiced.email)]
    expect(reservation?.subject).toMatch(/^Ihre Reservierung für A Recital/)
    expect(reservation?.text).toMatch(/sind noch 40,00\s€ zu zahlen\. Die Reservierung verfällt am /)
    expect(reservation?.text).toMatch(/T01-\d{6}-\w{8}/)
    expect(filesOf(reservation)).toEqual(['receipt application/pdf %PDF', calendar])
    expect(invoice?.subject).toMatch(/^Ihre Rechnung für A Recital/)
    expect(filesOf(invoice)).toEqual(['invoice application/pdf %PDF', calendar])
  })

  it('sends one notification to a customer with five orders and one report to a promoter, in their language', async () => {
    const [guest, promoter] = [german('five@example.test'), german('olga@example.test')]
    const [buyer, eventId, presenter] = [await known(guest), 'hamlet', 'Northlight']
    const { details, ...event } = newPerformance(eventId, {
      areas: [{ kind: 'general-admission', areaId: 'floor', name: 'Floor', capacity: 50 }],
      ticketTypes: [{ ...frontTicket(), sells: { by: 'area', areaId: 'floor' } }],
    })
    const seen = { ...details, presenter, start: inDays(3) }
    await page.events.create({ ...event, details: seen })
    const wanted = [{ pick: 'any' as const, eventId, ticketType: 'front', priceType: 'adult', count: 1 }]
    for (let orders = 0; orders < 5; orders++) {
      const sale = newSale()
      await page.selling.hold({ ...sale, wanted })
      await page.selling.commit({ ...sale, buyer, payments: cash(20_00) })
    }
    const walkUp = newSale()
    await page.selling.hold({ ...walkUp, wanted })
    await page.selling.commit({ ...walkUp, payments: cash(20_00) })
    await send(walkUp.orderId, 'walk@example.test')
    await page.promoters.appoint({ username: await known(promoter), presenter })
    await page.events.edit({ eventId, seen, wanted: { ...seen, start: inDays(4) } })
    const [news] = await arrived(guest.email)
    expect(news?.subject).toMatch(/^Neuer Termin: Hamlet, \d\d\./)
    expect(news?.text).toMatch(/Hamlet wurde von .+ verlegt/)
    expect(filesOf(news)).toEqual([calendar])
    await expect.poll(() => server.taken('walk@example.test'), { timeout: 60_000 }).toBe(2)

    await queuePages(keys)
    const [sales] = await arrived(promoter.email)
    expect(sales?.subject).toMatch(/^Northlight: Verkäufe vom /)
    expect(sales?.html).toMatch(/Hamlet.+120,00/s)
    expect(sales?.text).toContain('weil die Kasse Sie als Veranstalter')
    expect(sales?.headers.find(({ key }) => key === 'list-unsubscribe')?.value).toMatch(/mailto:.+sales\./)
    await queuePages(keys)
    // Messages are sent in order, so a duplicate would arrive before this one.
    const later = await sell(german('later@example.test'))
    await send(later)
    await shown(later, 'sent')
    expect([await server.taken(guest.email), await server.taken(promoter.email)]).toEqual([1, 1])
  })

  it('asks for an address if there is no buyer, and reuses it when resending', async () => {
    const orderId = await sell()
    await expect(send(orderId)).rejects.toMatchObject({ code: 'NO_MAIL_ADDRESS' })
    for (const wrong of ['tom', 'a@example.test, b@example.test', 'a@example.test\r\nBcc: b@example.test'])
      await expect(send(orderId, wrong)).rejects.toMatchObject({ code: 'BAD_REQUEST' })
    await send(orderId, ' tom@example.test ')
    await shown(orderId, 'sent')
    await send(orderId)
    await expect.poll(() => server.taken('tom@example.test')).toBe(2)
  })

  it('treats five writing systems, markup and header lines in a name as plain text', async () => {
    const scripts = 'Zoë Иванова 山田 نورا Ελένη'
    const name = `${scripts} <b>"x"</b>\r\nBcc: other@example.test`
    await send(await sell({ name, email: 'zoe@example.test' }))
    const [message] = await arrived('zoe@example.test')
    expect(message?.to).toEqual([{ name: name.replace('\r\n', ' '), address: 'zoe@example.test' }])
    expect(message?.headers.map(({ key }) => key)).not.toContain('bcc')
    expect(message?.text).toContain(`${scripts} <b>`)
    expect(message?.html).toContain(`${scripts} &#60;b&#62;`)
  })

  it('shows an address that the server rejects, asks for another, and later deletes it', async () => {
    const address = 'nobody.sender@example.test'
    const orderId = await sell()
    await send(orderId, address)
    const { problem } = await shown(orderId, 'bounced')
    expect(problem).toEqual({ cause: 'recipient', answer: `550 5.1.1 <${address}> no such user` })
    await expect(send(orderId)).rejects.toMatchObject({ code: 'NO_MAIL_ADDRESS' })
    const old = (await mailAbout(keys, orderId)).map(({ value }) => forgotten(value))
    expect(old).toMatchObject([{ state: 'bounced' }])
    expect(JSON.stringify(old)).not.toContain('@')

    await send(orderId, 'somebody@example.test')
    await shown(orderId, 'sent')
    expect((await mailAbout(keys, orderId))[0]?.value).toMatchObject({ state: 'bounced', isSettled: true })
  })

  it('shows a message that bounces to the sender’s mailbox, and lists it until it is resolved', async () => {
    const orderId = await sell()
    await send(orderId, 'gone@example.test')
    await shown(orderId, 'sent')
    await arrived(account.address)
    await page.mail.test({ address: 'test@example.test' })
    const { about, mailId, problem } = await shown(orderId, 'bounced')
    expect(problem?.cause).toBe('returned')
    const listed = async () => {
      for await (const { messages } of await page.mail.outbox({})) return messages.map(one => one.about)
      return []
    }
    expect(await listed()).toContain(orderId)
    await page.mail.settle({ about, mailId })
    expect(await listed()).not.toContain(orderId)
    expect((await auditKeyspace(keys)).violations).toEqual([])
  })

  it('never shows the password or sends it to another server', async () => {
    const answers = [await page.mail.server({}), await page.keyspace.query({ range: ['a', 'z'], limit: 500 })]
    expect(JSON.stringify(answers)).toContain('mail-server-set')
    expect(JSON.stringify(answers)).not.toContain(account.password)
    const save = (port: number) =>
      page.mail.setServer({ operationId: newId(), server: { ...server.settings, port } })
    await expect(save(server.ports.tls)).rejects.toMatchObject({ code: 'MAIL_PASSWORD_NEEDED' })
    await save(server.ports.starttls)
    expect(await page.mail.test({ address: 'test@example.test' })).toEqual({})
  })
})
