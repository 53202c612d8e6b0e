import { once } from 'node:events'
import { mkdir, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isDefinedError, safe } from '@orpc/client'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { codeOf, readCode } from '#shared/tills/invitation-code'
import type { InvitationsState } from '#shared/tills/invitations-contract'
import { accessInUse, keptIn } from '../../../cluster/data-folder'
import type { ClusterAccess } from '../../../cluster/etcd/access/model'
import { connect as connectTo } from '../../../cluster/etcd/connection'
import { testConnection } from '../../../cluster/etcd/connection-test'
import { beginApp, launchApp } from '../../../tools/testing/launched-app'
import { quietLog } from '../../../tools/testing/log'
import { cash, newSale, seats } from '../../../tools/testing/terminal'
import { openSmallVenue } from '../../../tools/testing/venue'
import { acceptInvitation } from '../access/accept-invitation'

const namespace = 'ticketcd/'
const who = { username: 'ines', password: 'a long password' }
/** A second loopback address, which does not reach a server that listens on 127.0.0.1. */
const address = '127.0.0.2'

/** The first state for which `found` returns a value. */
async function stateWhere<T>(
  page: TerminalClient,
  found: (state: InvitationsState) => T | undefined | false,
): Promise<T> {
  for await (const state of await page.invitations.state()) {
    const result = found(state)
    if (result) return result
  }
  throw new Error('the states ended')
}

async function invite(page: TerminalClient): Promise<string> {
  await page.invitations.invite({ address })
  return stateWhere(page, ({ invitation }) => invitation?.code)
}

async function reasonOf(joining: Promise<unknown>): Promise<string | undefined> {
  const [error] = await safe(joining)
  const { code, data } = error as { code?: string; data?: { reason?: string } }
  return code === 'INVITATION_UNUSABLE' ? data?.reason : code
}

const listensAt = (port: number) =>
  new Promise<boolean>(resolve => {
    const socket = connect({ host: address, port })
    socket.once('connect', () => resolve(true)).once('error', () => resolve(false))
    socket.once('connect', () => socket.destroy())
  })

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'box-office-invited-'))
})
afterEach(() => rm(folder, { recursive: true }))

async function expectJoined(page: TerminalClient, code: string) {
  const { saved, nodes } = await page.access.join({ code })
  expect({ saved, problems: nodes.flatMap(({ problem }) => problem ?? []) }).toEqual({
    saved: true,
    problems: [],
  })
}

it('lets a till with a code sell through another till’s cluster, until its access is revoked', async () => {
  const [dataDir, other] = [join(folder, 'first'), join(folder, 'second')]
  await using first = await launchApp(dataDir)
  const venue = connectTo({
    endpoints: await first.app.endpoints,
    namespace,
    seed: 'test',
    log: quietLog,
  })
  await openSmallVenue(venue)
  venue.close()
  await first.page.session.setUp({ operationId: newId(), name: 'Ines', ...who })
  {
    await using second = await launchApp(other)
    const code = await invite(first.page)
    await expectJoined(second.page, code)
    expect(await stateWhere(first.page, ({ ended }) => ended)).toBe('joined')
    expect(await reasonOf(second.page.access.join({ code }))).toBe('over')
  }
  expect((await stat(join(dataDir, 'invited.json'))).mode & 0o077).toBe(0)
  expect(await readFile(join(dataDir, 'invited.json'), 'utf8')).toContain('"tills"')

  // The first computer's address has changed. The user types the new address and needs no new code.
  const saved = join(other, 'access.json')
  await writeFile(saved, (await readFile(saved, 'utf8')).replaceAll(address, '127.0.0.9'))
  await using second = await beginApp(other)
  for await (const { value } of await second.page.system.status({})) if (value.phase === 'kept-out') break
  expect(await reasonOf(second.page.access.findInviter({ host: '127.0.0.8' }))).toBe('silent')
  await second.page.access.findInviter({ host: address })
  await second.page.access.startAgain()
  await second.app.ready
  expect((await second.page.system.welcome()).terminalId).toBe('T02')
  await second.page.session.signIn(who)
  const sale = newSale()
  const { totalMinor } = await second.page.selling.hold({ ...sale, wanted: seats(3) })
  await second.page.selling.commit({ ...sale, payments: cash(totalMinor) })
  const [taken] = await safe(first.page.selling.hold({ ...newSale(), wanted: seats(3) }))
  expect(isDefinedError(taken) && taken.code === 'SEAT_TAKEN' && taken.data.taken).toMatchObject([
    { state: 'sale', terminalId: 'T02' },
  ])

  // The invited till gets the node's measurements too.
  for await (const { nodes } of await second.page.cluster.health()) if (nodes[0]?.quotaBytes) break

  // Only the till that runs the nodes is allowed to change them.
  const elsewhere = { code: 'NOT_OWN_CLUSTER', data: { runBy: 'inviting-till' } }
  const removing = second.page.cluster.begin({ task: 'remove-member', node: 'node-1' })
  await expect(removing).rejects.toMatchObject(elsewhere)
  await expect(second.page.backups.commands({ name: 'any' })).rejects.toMatchObject(elsewhere)

  await first.page.settings.renameTill({ operationId: newId(), terminalId: 'T02', name: 'Foyer' })
  expect(await stateWhere(first.page, ({ tills }) => tills.find(({ name }) => name))).toMatchObject({
    terminalId: 'T02',
    name: 'Foyer',
  })

  const invited = await stateWhere(
    first.page,
    ({ tills }) => tills.find(till => till.terminalId === 'T02' && till.running)?.invited,
  )
  // The till switches to a new certificate while it is selling. The old certificate is then refused.
  const before = await accessInUse(other, { endpoints: [] })
  let isRenewed = false
  const sellingOn = (async () => {
    let sold = 0
    for (; !isRenewed; sold++) {
      const basket = newSale()
      await second.page.selling.hold({ ...basket, wanted: seats(5) })
      await second.page.selling.release({ basketId: basket.basketId })
    }
    return sold
  })()
  await first.page.invitations.renew({ id: invited.id })
  await stateWhere(first.page, ({ tills }) => tills.find(till => till.invited?.isRenewing === false))
  const codeAt = async (access: ClusterAccess) =>
    (await testConnection({ ...access, namespace }))[0]?.problem?.code
  expect(await codeAt(before)).toBe('own-certificate-refused')
  expect(await codeAt(await accessInUse(other, { endpoints: [] }))).toBeUndefined()
  isRenewed = true
  expect(await sellingOn).toBeGreaterThan(0)
  await second.page.selling.hold({ ...newSale(), wanted: seats(5) })

  const { ports } = JSON.parse(await readFile(join(dataDir, 'invited.json'), 'utf8'))
  expect(await listensAt(ports[1])).toBe(true)
  await first.page.invitations.revoke({ id: invited.id })
  const holding = safe(second.page.selling.hold({ ...newSale(), wanted: seats(4) }))
  for await (const { value } of await second.page.system.status({})) if (value.phase === 'kept-out') break
  // No invited tills remain.
  for (const port of ports) await expect.poll(() => listensAt(port)).toBe(false)
  const [refused] = await holding
  // The till does not know the outcome of the interrupted hold. The next hold shows that no seats were taken.
  expect(['NO_QUORUM', 'OUTCOME_UNKNOWN']).toContain(isDefinedError(refused) && refused.code)
  await first.page.selling.hold({ ...newSale(), wanted: seats(4) })

  // Anyone at the till can enter a new code, and the till keeps its id.
  await expectJoined(second.page, await invite(first.page))
  await second.page.access.startAgain()
  const signIn = async () => (await safe(second.page.session.signIn(who))).isSuccess
  await expect.poll(signIn).toBe(true)
  expect((await second.page.system.welcome()).terminalId).toBe('T02')
  await second.page.selling.hold({ ...newSale(), wanted: seats(6) })
})

it('admits two tills side by side on computers with the same name', async () => {
  await using first = await launchApp(join(folder, 'first'))
  await first.page.session.setUp({ operationId: newId(), name: 'Ines', ...who })
  const letIn = async (dataDir: string) => {
    await mkdir(join(folder, dataDir))
    const { folderId } = keptIn(join(folder, dataDir))
    const till = async () => ({ folder: 'till:/home/till/box-office', folderId: await folderId() })
    await acceptInvitation(await invite(first.page), await till())
    // A till that joins again keeps its identity.
    return acceptInvitation(await invite(first.page), await till())
  }
  const problemOf = async (access: ClusterAccess) =>
    (await testConnection({ ...access, namespace }))[0]?.problem
  const foyer = await letIn('foyer')
  expect(await problemOf(foyer)).toBeUndefined()
  const bar = await letIn('bar')
  expect(await problemOf(bar)).toBeUndefined()
  const settled = ({ tills }: InvitationsState) =>
    tills.every(({ invited }) => !invited?.isRenewing) && tills.filter(({ invited }) => invited).length
  expect(await stateWhere(first.page, settled)).toBe(2)
  expect(await problemOf(foyer)).toBeUndefined()
})

it('admits only a till with the code, and gives the reason for a refusal', async () => {
  await using first = await launchApp(join(folder, 'first'))
  await using second = await launchApp(join(folder, 'second'))
  await first.page.session.setUp({ operationId: newId(), name: 'Ines', ...who })
  const tryWith = (code: string) => reasonOf(second.page.access.join({ code }))

  const read = readCode(await invite(first.page))
  if (!('invitation' in read)) throw new Error('the code is whole')
  const { invitation } = read
  expect(await tryWith('ABCDE')).toBe('mistyped')
  expect(await tryWith(codeOf({ ...invitation, fingerprint: '0'.repeat(20) }))).toBe('stranger')
  for (let guess = 0; guess < 5; guess++)
    expect(await tryWith(codeOf({ ...invitation, secret: `0000000${guess}` }))).toBe('over')
  expect(await stateWhere(first.page, ({ ended }) => ended)).toBe('guessed')
  expect(await tryWith(codeOf(invitation))).toBe('over')

  const withdrawn = await invite(first.page)
  await first.page.invitations.withdraw({})
  expect(await tryWith(withdrawn)).toBe('over')

  const own = await invite(first.page)
  expect(await reasonOf(first.page.access.join({ code: own }))).toBe('own')
  // An idle connection does not prevent closing.
  const { port } = invitation
  const silent = connect({ host: address, port }).on('error', () => {})
  await once(silent, 'connect')

  const [elsewhere] = await safe(first.page.invitations.invite({ address: '203.0.113.7' }))
  expect(isDefinedError(elsewhere) && elsewhere.code).toBe('ADDRESS_UNUSABLE')

  // Once there are users, changing the till's cluster needs a sign-in.
  await first.page.session.signOut()
  expect(await reasonOf(first.page.access.join({ code: 'ABCDE' }))).toBe('NOT_SIGNED_IN')
  expect(await reasonOf(first.page.access.startAgain())).toBe('NOT_SIGNED_IN')
})
