import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { readRunning } from '../../../cluster/data-folder'
import { connect } from '../../../cluster/etcd/connection'
import { launchApp } from '../../../tools/testing/launched-app'
import { quietLog } from '../../../tools/testing/log'
import { eventually } from '../../../tools/testing/patience'
import { cash, newSale, seats } from '../../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../../tools/testing/venue'
import { acceptInvitation } from '../access/accept-invitation'

const who = { username: 'ines', password: 'a long password' }

async function invite(page: TerminalClient): Promise<string> {
  await page.invitations.invite({ address: '127.0.0.2' })
  for await (const { invitation } of await page.invitations.state()) if (invitation) return invitation.code
  throw new Error('the states ended')
}

async function carryOut(page: TerminalClient, task: Parameters<TerminalClient['cluster']['begin']>[0]) {
  await page.cluster.begin(task)
  for await (const { task: now } of await page.cluster.health())
    if (now?.task.task === task.task && now.phase !== 'running') return expect(now.phase).toBe('done')
}

async function untilAnswering(page: TerminalClient, count: number) {
  for await (const { nodes } of await page.cluster.health())
    if (nodes.filter(({ answers }) => answers).length === count) return
}

it('keeps selling through nodes added after the invitation, when the first node dies', {
  timeout: 120_000,
}, async () => {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-growing-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const dataDir = join(folder, 'first')
  const access = await (async () => {
    await using first = await launchApp(dataDir)
    const namespace = 'ticketcd/'
    const venue = connect({ endpoints: await first.app.endpoints, namespace, seed: '', log: quietLog })
    await openSmallVenue(venue)
    venue.close()
    await first.page.session.setUp({ operationId: newId(), name: 'Ines', ...who })
    return await acceptInvitation(await invite(first.page), { folder: 'bar:/till', folderId: 'bar' })
  })()
  expect(access.endpoints).toHaveLength(1)
  // Imitate an older file, which had ports only for the nodes that existed then.
  const path = join(dataDir, 'invited.json')
  const record = JSON.parse(await readFile(path, 'utf8'))
  await writeFile(path, JSON.stringify({ ...record, ports: record.ports.slice(0, 2) }))

  await using first = await launchApp(dataDir)
  await first.page.session.signIn(who)
  await using second = await launchApp(join(folder, 'second'), access)
  await second.page.session.signIn(who)
  const waysOfSecond = async () => (await second.page.access.state()).now?.endpoints.length
  const sell = async (seat: number) => {
    const sale = newSale()
    // The till refuses while the nodes are electing a leader, so the cashier presses the key again.
    await eventually(() => second.page.selling.hold({ ...sale, wanted: seats(seat) }))
    const payments = cash(smallVenue.hall.adultMinor)
    expect(await eventually(() => second.page.selling.commit({ ...sale, payments }))).toMatchObject({
      order: { status: 'sold' },
    })
  }
  await sell(1)

  await carryOut(first.page, { task: 'resize', nodes: 3 })
  await expect.poll(waysOfSecond, { timeout: 20_000 }).toBe(3)
  await untilAnswering(first.page, 3)
  // CLI commands can find the current nodes.
  const published = async () => (await readRunning(dataDir))?.endpoints?.length
  await expect.poll(published, { timeout: 20_000 }).toBe(3)
  await carryOut(first.page, { task: 'stop', node: 'node-1' })
  for (const seat of [2, 3, 4]) await sell(seat)

  await carryOut(first.page, { task: 'start', node: 'node-1' })
  await carryOut(first.page, { task: 'resize', nodes: 1 })
  await expect.poll(waysOfSecond, { timeout: 20_000 }).toBe(1)
  await sell(5)
})
