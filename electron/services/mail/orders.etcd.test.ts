import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { TerminalClient } from '#shared/contract/index'
import type { MailRow } from '#shared/contract/mail'
import { newId } from '#shared/domain/ids'
import { auditKeyspace } from '../../audit/audit-keyspace'
import type { Connection } from '../../cluster/model'
import { put } from '../../cluster/txn'
import { keyspace } from '../../keyspace'
import { startApp, type TestApp } from '../../testing/app'
import { openSmallHouse } from '../../testing/house'
import {
  account,
  hasMailServers,
  needsMailServers,
  startMailServer,
  type TestMailServer,
} from '../../testing/mail-server'
import { admin, seatMinor } from '../../testing/printing-till'
import { cash, newSale, seats } from '../../testing/terminal'
import { workerCluster } from '../../testing/worker-cluster'
import { forgotten, mailAbout } from './store'

describe.skipIf(!hasMailServers)(`an order by e-mail ${needsMailServers}`, () => {
  let server: TestMailServer
  let app: TestApp
  let page: TerminalClient
  let keys: Connection
  let slot = 0
  beforeAll(async () => {
    const cluster = await workerCluster()
    const namespace = cluster.freshNamespace()
    keys = cluster.connection(namespace)
    await openSmallHouse(keys)
    ;[server, app] = await Promise.all([startMailServer(), startApp(cluster, { namespace })])
    page = app.page()
    await page.session.setUp({ ...admin, operationId: newId() })
    await page.mail.setServer({ operationId: newId(), server: server.settings, password: account.password })
  })
  afterAll(() => Promise.all([app[Symbol.asyncDispose](), server[Symbol.asyncDispose]()]))

  async function sell(customer?: { name: string; email: string; language?: string }): Promise<string> {
    const sale = newSale()
    const buyer = customer && newId()
    if (buyer) {
      const text = keyspace.user.encode({ ...customer, username: buyer, role: 'customer', state: 'active' })
      await keys.txn({ compare: [], success: [put(keyspace.user.key(buyer), text)] })
    }
    await page.selling.hold({ ...sale, wanted: seats(slot++) })
    await page.selling.commit({ ...sale, buyer, payments: cash(seatMinor) })
    return sale.orderId
  }
  const send = (orderId: string, address?: string) =>
    page.mail.send({ operationId: newId(), orderId, address })
  /** The order's last message, once the feed shows it in this state. */
  async function shown(orderId: string, state: MailRow['state']): Promise<MailRow> {
    for await (const { messages } of await page.mail.ofOrder({ orderId }))
      if (messages[0]?.state === state) return messages[0]
    throw new Error('the feed ended')
  }
  async function arrived(address: string) {
    await expect.poll(() => server.received(address)).not.toEqual([])
    return server.received(address)
  }

  it('brings the buyer tickets and receipt in their language, once for a call that is repeated', async () => {
    const address = 'jana@example.test'
    const orderId = await sell({ name: 'Jana Roth', email: address, language: 'de' })
    const call = { operationId: newId(), orderId }
    await Promise.all([page.mail.send(call), page.mail.send(call)])
    await shown(orderId, 'sent')
    await page.mail.send(call)
    expect(await mailAbout(keys, orderId)).toHaveLength(1)

    const [message] = await arrived(address)
    expect(message?.subject).toMatch(/^Ihre Tickets für .+ \(T01-\d+\)$/)
    for (const text of [message?.text, message?.html]) expect(text).toMatch(/Jana Roth.+Reihe A, Platz 1/s)
    const files = message?.attachments.map(({ filename, mimeType, content }) =>
      [filename?.split('-')[0], mimeType, Buffer.from(content as ArrayBuffer).toString('latin1', 0, 4)].join(
        ' ',
      ),
    )
    expect(files).toEqual(['tickets application/pdf %PDF', 'receipt application/pdf %PDF'])
  })

  it('asks for an address where there is no buyer, and sends there again', async () => {
    const orderId = await sell()
    await expect(send(orderId)).rejects.toMatchObject({ code: 'NO_MAIL_ADDRESS' })
    for (const wrong of ['tom', 'a@example.test, b@example.test', 'a@example.test\r\nBcc: b@example.test'])
      await expect(send(orderId, wrong)).rejects.toMatchObject({ code: 'BAD_REQUEST' })
    await send(orderId, ' tom@example.test ')
    await shown(orderId, 'sent')
    await send(orderId)
    await expect.poll(() => server.taken('tom@example.test')).toBe(2)
  })

  it('keeps five scripts, markup and header lines in a name as text', async () => {
    const scripts = 'Zoë Иванова 山田 نورا Ελένη'
    const name = `${scripts} <b>"x"</b>\r\nBcc: other@example.test`
    await send(await sell({ name, email: 'zoe@example.test' }))
    const [message] = await arrived('zoe@example.test')
    expect(message?.to).toEqual([{ name: name.replace('\r\n', ' '), address: 'zoe@example.test' }])
    expect(message?.headers.map(({ key }) => key)).not.toContain('bcc')
    expect(message?.text).toContain(`${scripts} <b>`)
    expect(message?.html).toContain(`${scripts} &#60;b&#62;`)
  })

  it('shows an address that the server refuses, asks for another, and forgets it later', async () => {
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

  it('shows a message that comes back to the sender’s mailbox, and lists it until it is dealt with', async () => {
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

  it('shows the password nowhere, and gives it to no other server', async () => {
    const answers = [await page.mail.server({}), await page.admin.query({ range: ['a', 'z'], limit: 500 })]
    expect(JSON.stringify(answers)).toContain('mail-server-set')
    expect(JSON.stringify(answers)).not.toContain(account.password)
    const save = (port: number) =>
      page.mail.setServer({ operationId: newId(), server: { ...server.settings, port } })
    await expect(save(server.ports.tls)).rejects.toMatchObject({ code: 'MAIL_PASSWORD_NEEDED' })
    await save(server.ports.starttls)
    expect(await page.mail.test({ address: 'test@example.test' })).toEqual({})
  })
})
