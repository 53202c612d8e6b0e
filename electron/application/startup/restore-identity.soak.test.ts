import { mkdtemp, readdir, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { lastTillFolder } from '../../cluster/data-folder'
import { allUnder } from '../../cluster/etcd/all-under'
import { saveSnapshot } from '../../cluster/etcd/backup/snapshot-file'
import { connect } from '../../cluster/etcd/connection'
import type { Connection } from '../../cluster/etcd/model'
import { put, remove } from '../../cluster/etcd/txn'
import { keyspace, defaultNamespace as namespace, restoreEpochKey } from '../../data/keyspace'
import { makeKey, programAt, serveApi } from '../../tools/testing/api-venue'
import { answerOf } from '../../tools/testing/cli'
import { closeWith, openShift } from '../../tools/testing/drawer-venue'
import { firstOf } from '../../tools/testing/foyer'
import { type LaunchedApp, launchApp } from '../../tools/testing/launched-app'
import { quietLog as log } from '../../tools/testing/log'
import { sellSeat, shopOrder, step } from '../../tools/testing/restored-trade'
import { missingAt, untilRecovered } from '../../tools/testing/restoring-venue'
import { openSmallVenue } from '../../tools/testing/venue'

vi.setConfig({ testTimeout: 300_000 })

const who = { username: 'ines', password: 'a long password' }
const running = new Set<LaunchedApp>()
let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'box-office-identity-'))
})
afterEach(async () => {
  for (const till of [...running].reverse()) await stop(till)
  await rm(folder, { recursive: true, force: true })
})

async function start(name: string, endpoints: readonly string[] = []) {
  const till = await launchApp(join(folder, name), { endpoints })
  running.add(till)
  return till
}
async function stop(till: LaunchedApp) {
  running.delete(till)
  await till[Symbol.asyncDispose]()
}
async function withKeys<T>({ app }: LaunchedApp, work: (keys: Connection) => Promise<T>): Promise<T> {
  const keys = connect({ endpoints: await app.endpoints, namespace, seed: 'test', log })
  return work(keys).finally(() => keys.close())
}
async function startVenue(name: string) {
  const till = await start(name)
  await withKeys(till, async keys => {
    await openSmallVenue(keys)
    const venue = keyspace.venue.encode({
      venueId: 'own',
      name,
      city: 'Cork',
      capacity: 100,
      timeZone: 'UTC',
      businessDayStartsAt: '04:00',
    })
    const chosen = keyspace.config.venue.encode({ venueId: 'own' })
    await keys.txn({
      compare: [],
      success: [put(keyspace.venue.key('own'), venue), put(keyspace.config.venue.key(), chosen)],
    })
  })
  await till.page.session.setUp({ ...step(), name: 'Ines', ...who })
  return till
}
async function backUp(till: LaunchedApp, name: string) {
  await withKeys(till, keys => saveSnapshot(keys, join(folder, name)))
  return { folder, name }
}
const signIn = ({ page }: LaunchedApp) => vi.waitFor(() => page.session.signIn(who), untilRecovered)
const welcomes = ({ page }: LaunchedApp, wanted: object) =>
  expect.poll(() => page.system.welcome(), untilRecovered).toMatchObject(wanted)
const audited = (till: LaunchedApp) => withKeys(till, keys => auditKeyspace(keys))

async function restore(till: LaunchedApp, chosen: { folder: string; name: string }, result: object) {
  const restoreId = newId()
  await till.page.rescue.restore({ ...chosen, restoreId })
  await expect
    .poll(() => till.page.rescue.progress({ restoreId }), untilRecovered)
    .toMatchObject({ is: 'done', ...result })
  await signIn(till)
}

/** A computer that starts as T01 with its own venue, empty unless it has run before, and then accepts an invitation. */
async function invited(first: LaunchedApp, name: string) {
  const alone = await start(name)
  if (!(await alone.page.system.welcome()).empty) await signIn(alone)
  await first.page.invitations.invite({ address: '127.0.0.2' })
  for await (const { invitation } of await first.page.invitations.state())
    if (invitation && (await alone.page.access.join({ code: invitation.code }))) break
  await stop(alone)
  const till = await start(name)
  await signIn(till)
  return till
}

it('stays T02, with the later sales of both tills, when T01 dies and the venue is restored on its computer', async () => {
  const first = await startVenue('Odeon')
  const second = await invited(first, 'second')
  await sellSeat(first, 1)
  const { name } = await backUp(first, 'house.db')
  await sellSeat(first, 2)
  await sellSeat(second, 3)
  await stop(second)
  await stop(first)

  const dataDir = join(folder, 'moved')
  await rename(join(folder, 'second'), dataDir)
  const { status, err } = await answerOf(['restore', join(folder, name), '--data-dir', dataDir])
  expect({ status, err }).toMatchObject({
    status: 0,
    err: expect.arrayContaining(['In the restored venue, this computer is T02.']),
  })
  expect(err.join()).not.toContain('a different venue')
  const rescuer = await start('moved')
  await signIn(rescuer)
  await expect(sellSeat(rescuer, 2)).rejects.toMatchObject({ code: 'SEAT_TAKEN' })
  expect(await sellSeat(rescuer, 4)).toMatchObject({ number: 'T02-000002' })
  expect(await audited(rescuer)).toMatchObject({ orders: 4, violations: [] })
  expect(await lastTillFolder(dataDir)).toMatch(/^clusters\//)
})

it('stays T02, with its sales, when it joined after the backup and has only a 0.10.0 journal', async () => {
  const first = await startVenue('Odeon')
  await withKeys(first, async keys => {
    const old = { terminalId: 'T00', name: 'Old', enrolledAt: new Date().toISOString(), folder: 'old:/' }
    const { terminal, config } = keyspace
    await keys.txn({
      compare: [],
      success: [
        put(terminal.key('T00'), terminal.encode(old)),
        remove(restoreEpochKey),
        remove(config.level.key()),
      ],
    })
    await expect
      .poll(async () => (await keys.get(terminal.key('T01')))?.value, untilRecovered)
      .toContain('comparedWith')
  })
  const backup = await backUp(first, 'house.db')
  const second = await invited(first, 'second')
  await sellSeat(second, 1)
  await second.page.access.forget()
  await stop(second)
  await stop(first)
  await rm(join(folder, 'second', 'changes'), { recursive: true, force: true })
  expect((await readdir(join(folder, 'second'), { recursive: true })).join()).not.toContain('.till.ndjson')

  const rescuer = await start('second')
  expect(await rescuer.page.rescue.preview(backup)).toMatchObject({
    comesBack: 'sales',
    knownFrom: 'journal',
    lacks: [{ kind: 'orders', count: 1, back: 1, money: { EUR: 40_00 } }],
  })
  await restore(rescuer, backup, { cameBack: 1, toDecide: 0, awaited: ['T01'] })
  expect(await sellSeat(rescuer, 2)).toMatchObject({ number: 'T02-000002' })
})

it('becomes a new till on a new computer, even with the name and path of the dead one', async () => {
  const dead = await startVenue('Odeon')
  await sellSeat(dead, 1)
  const backup = await backUp(dead, 'Friday night')
  await stop(dead)
  await rm(join(folder, 'Odeon'), { recursive: true })

  const till = await start('Odeon')
  const { rescue } = till.page
  await writeFile(join(folder, 'letter.db'), 'a letter')
  await expect(rescue.preview({ folder, name: 'letter.db' })).rejects.toMatchObject({
    data: { detail: { english: expect.stringContaining('is not a cluster backup') } },
  })
  expect(await rescue.backups({ folder: join(folder, backup.name) })).toMatchObject({
    folder,
    backups: [{ name: backup.name }],
  })
  expect(await rescue.preview(backup)).toMatchObject({
    houseName: 'Odeon',
    orders: 1,
    knownFrom: 'nothing',
    replaces: undefined,
  })
  await restore(till, backup, { cameBack: 0, awaited: ['T01'] })
  expect(await sellSeat(till, 2)).toMatchObject({ number: 'T11-000001' })
  await till.page.session.signOut()
  await expect(rescue.restore(backup)).rejects.toMatchObject({ code: 'NOT_SIGNED_IN' })
})

it('stays T01, with its later sales and its API, when it founded the venue and rejoins it on a new computer', async () => {
  const founder = await startVenue('Odeon')
  const key = await makeKey(founder.page, 'sell')
  const shop = programAt(await serveApi(founder.page), key)
  expect((await shop('POST /orders', shopOrder)).body).toMatchObject({ number: 'T02-000001' })
  const backup = await backUp(founder, 'house.db')
  await sellSeat(founder, 1)
  await shop('POST /orders', shopOrder)
  await stop(founder)

  const successor = await start('new')
  await restore(successor, backup, { cameBack: 0, awaited: ['T01'] })
  const rejoined = await invited(successor, 'Odeon')
  await welcomes(rejoined, { terminalId: 'T01' })
  await expect.poll(() => missingAt(successor), untilRecovered).toMatchObject({ sales: [], tills: [] })
  await expect(sellSeat(successor, 1)).rejects.toMatchObject({ code: 'SEAT_TAKEN' })
  expect(await sellSeat(rejoined, 2)).toMatchObject({ number: 'T01-000002' })
  const ordered = await programAt(await serveApi(rejoined.page), key)('POST /orders', shopOrder)
  expect(ordered.body).toMatchObject({ number: 'T02-000003' })
  expect(await audited(successor)).toMatchObject({ orders: 5, violations: [] })
})

it('waits for no revoked till, even if only a late journal knows of the revocation', async () => {
  const first = await startVenue('Odeon')
  const second = await invited(first, 'second')
  await programAt(await serveApi(second.page), await makeKey(first.page, 'sell'))('POST /orders', shopOrder)
  const compared = () => withKeys(first, async keys => (await keys.get('terminal:T03'))?.value)
  await expect.poll(compared, untilRecovered).toContain('comparedWith')
  const earlier = await backUp(first, 'earlier.db')
  await stop(second)
  const { tills } = await firstOf(first.page.invitations.state())
  await first.page.invitations.revoke({ id: tills.find(till => till.invited)?.invited?.id ?? '' })
  await restore(first, await backUp(first, 'later.db'), { awaited: [] })
  await restore(first, earlier, { awaited: [] })
  await stop(first)

  const successor = await start('new')
  await restore(successor, earlier, { awaited: ['T01', 'T02'] })
  await invited(successor, 'Odeon')
  await expect.poll(() => missingAt(successor), untilRecovered).toMatchObject({ sales: [], tills: [] })
  expect(await missingAt(successor)).not.toHaveProperty('toReenter')
})

it('becomes a new till, and still brings its sales, when another cluster of the venue has used its number', async () => {
  const dead = await startVenue('Odeon')
  const backup = await backUp(dead, 'house.db')
  await stop(dead)
  const spare = await start('spare')
  await restore(spare, backup, {})
  const { orderId, terminalId } = await sellSeat(spare, 1)
  await stop(spare)
  const kept = await start('kept')
  await restore(kept, backup, {})
  expect(await sellSeat(kept, 2)).toMatchObject({ terminalId })

  const rejoined = await invited(kept, 'spare')
  expect(await rejoined.page.system.welcome()).not.toMatchObject({ terminalId })
  await expect.poll(() => missingAt(kept), untilRecovered).toMatchObject({ sales: [{ orderId }] })
  expect(await audited(kept)).toMatchObject({ violations: [] })
})

it('identifies a different venue, writes none of this venue’s data to it, and can switch back', async () => {
  const other = await startVenue('Apollo')
  const foreign = await backUp(other, 'apollo.db')
  await stop(other)
  const first = await startVenue('Odeon')
  const second = await start('second', await first.app.endpoints)
  await signIn(second)
  const { orderId } = await sellSeat(first, 1)
  const own = await backUp(first, 'odeon.db')
  await sellSeat(second, 2)
  await first.page.orders.void({ ...step(), orderId, reason: 'The wrong day' })
  await closeWith(first.page, await openShift(first.page, 1, 10_00), 10_00)
  const { lacks, ...preview } = await first.page.rescue.preview(own)
  expect(preview).toMatchObject({
    replaces: undefined,
    knownFrom: 'house',
    tills: [{ name: 'T02', isOn: true }],
  })
  expect(lacks.slice(0, 4)).toEqual([
    { kind: 'orders', count: 1, back: 1, money: { EUR: 40_00 } },
    { kind: 'steps', count: 1, back: 1, money: { EUR: -40_00 } },
    { kind: 'z-reports', count: 1, back: 1, money: {} },
    { kind: 'shifts', count: 1, back: 1, money: {} },
  ])
  const tills = (await withKeys(first, keys => allUnder(keys, 'terminal:'))).map(keyspace.terminal.read)

  expect(await first.page.rescue.preview(foreign)).toMatchObject({
    houseName: 'Apollo',
    replaces: { houseName: 'Odeon' },
    knownFrom: 'nothing',
  })
  await restore(first, foreign, { cameBack: 0, toDecide: 0 })
  await welcomes(second, { venueName: 'Apollo' })
  await signIn(second)
  const stored = JSON.stringify(await withKeys(first, keys => allUnder(keys, '')))
  for (const { ticketKeys } of tills) expect(stored).not.toContain(ticketKeys?.[0]?.publicKey)
  expect(stored).not.toMatch(/"(order|lost|conflict|closing|series):/)
  await sellSeat(second, 5)

  const offered = await first.page.rescue.backups({})
  await restore(
    first,
    { folder: offered.folder, name: offered.backups[0]?.name ?? '' },
    { toDecide: 0, awaited: [] },
  )
  await welcomes(second, { venueName: 'Odeon', terminalId: 'T02' })
  await openShift(first.page, 1, 10_00)
  expect(await sellSeat(first, 5)).toMatchObject({ number: 'T01-000002' })
  expect(await audited(first)).toMatchObject({ orders: 3, violations: [] })
})
