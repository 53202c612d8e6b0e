import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { startApp } from '../../../tools/testing/app'
import {
  admin,
  doorOf,
  jobIs,
  sellSeats,
  startPrintingTill,
  until,
} from '../../../tools/testing/printing-till'
import { workerCluster } from '../../../tools/testing/worker-cluster'

const signIn = { username: admin.username, password: admin.password }
const reason = 'Stolen from the foyer'

/** Waits for T01's public key to reach this till through its watch. */
async function keyOfT01(page: TerminalClient): Promise<string> {
  let publicKey: string | undefined
  await expect
    .poll(async () => {
      const { terminals } = await page.paper.ticketKeys({})
      publicKey = terminals.find(({ terminalId }) => terminalId === 'T01')?.keys[0]?.publicKey
      return publicKey
    })
    .toBeDefined()
  return publicKey ?? ''
}

it('of a stolen computer can be revoked from another till, which invalidates the tickets it signs afterwards', async () => {
  const cluster = await workerCluster()
  await using stolen = await startPrintingTill()
  const before = await sellSeats(stolen.page, 3)
  await until(stolen.page, jobIs('printed'))
  // Wait, so that the ticket's date is clearly before the revocation.
  await expect.poll(() => Date.now() - Date.parse(before.order.startedAt)).toBeGreaterThan(2_000)

  await using office = await startApp(cluster, { namespace: stolen.namespace })
  const page = office.page()
  await page.session.signIn(signIn)
  const publicKey = await keyOfT01(page)
  const known = async () =>
    (await page.paper.ticketKeys({})).terminals.map(({ terminalId, isOwn, keys }) => [
      ...[terminalId, isOwn, keys.length],
    ])
  await expect.poll(known).toEqual([
    ['T01', false, 1],
    ['T02', true, 1],
  ])
  const step = { operationId: newId(), terminalId: 'T01', publicKey, reason }
  await page.paper.revokeTicketKey(step)
  await page.paper.revokeTicketKey(step)
  const { rows } = await page.keyspace.query({ prefix: 'audit:' })
  expect(JSON.stringify(rows).match(/ticket-key-revoked/g)).toHaveLength(1)
  expect(JSON.stringify(rows)).toContain(reason)
  // Each till receives the revocation through its own watch.
  for (const till of [page, stolen.page])
    await expect
      .poll(async () => (await till.paper.ticketKeys({})).terminals[0]?.keys[0])
      .toMatchObject({ publicKey, reason, revokedBy: admin.username })

  // The earlier ticket has a valid signature, but only its order can prove that it belongs to a customer.
  const door = await doorOf(stolen.namespace)
  expect(door(stolen.printer.sheets[0]?.code)).toMatchObject({
    outcome: 'ask',
    ticket: { slot: 3, orderId: before.order.orderId },
  })

  // The till keeps selling, but never produces an invalid ticket, either on the printer or as a PDF.
  const sold = await sellSeats(stolen.page, 5)
  const failed = await until(stolen.page, jobIs('failed'))
  expect(failed.jobs[0]).toMatchObject({ number: sold.order.number, problem: 'key-revoked' })
  expect(stolen.printer.sheets).toHaveLength(1)
  const document = { orderId: sold.order.orderId, what: 'tickets' as const }
  await expect(stolen.page.paper.pdf(document)).rejects.toMatchObject({ code: 'TICKET_KEY_REVOKED' })
  // Another till can produce the ticket.
  expect((await page.paper.pdf(document)).fileName).toContain(sold.order.number)

  // An admin at that till creates a new key. The pending ticket is then printed, and is valid.
  await stolen.page.paper.renewTicketKey({ operationId: newId() })
  await stolen.page.paper.retry({ jobId: failed.jobs[0]?.jobId ?? '' })
  await stolen.printer.printed(2)
  const later = await doorOf(stolen.namespace)
  expect(later(stolen.printer.sheets[1]?.code)).toMatchObject({ outcome: 'genuine', ticket: { slot: 5 } })
})

it('is not regenerated when a revoked till restarts, with or without its key file', async () => {
  const cluster = await workerCluster()
  await using till = await startPrintingTill()
  const publicKey = await keyOfT01(till.page)
  await till.page.paper.revokeTicketKey({ operationId: newId(), terminalId: 'T01', publicKey, reason })
  await till.app.app.close()
  for (const isGone of [false, true]) {
    if (isGone) await rm(join(till.dataDir, 'ticket-key.json'))
    await using again = await startApp(cluster, { namespace: till.namespace, dataDir: till.dataDir })
    const page = again.page()
    await page.session.signIn(signIn)
    expect((await page.paper.ticketKeys({})).terminals[0]?.keys).toHaveLength(1)
    const { order } = await sellSeats(page, isGone ? 1 : 2)
    await expect(page.paper.pdf({ orderId: order.orderId, what: 'tickets' })).rejects.toMatchObject({
      code: 'TICKET_KEY_REVOKED',
    })
  }
})
