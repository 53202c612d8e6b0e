import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { TerminalClient } from '#shared/contract/index'
import { coded } from '#shared/languages/coded'
import type { BackupToTest } from '#shared/training/contract'
import { connect } from '../../../cluster/etcd/connection'
import type { Connection } from '../../../cluster/etcd/model'
import { defaultNamespace as namespace } from '../../../data/keyspace'
import { reportedOrders } from '../../../hosts/cli/self-test/venue'
import { encryptInto } from '../../../services/backups/stick/encrypted-file'
import { journalName } from '../../../services/selling/journal'
import { type FakeCardTerminal, startFakeCardTerminal } from '../../../tools/testing/fake-card-terminal'
import { firstOf } from '../../../tools/testing/foyer'
import { type LaunchedApp, launchApp } from '../../../tools/testing/launched-app'
import { quietLog as log } from '../../../tools/testing/log'
import { printedPages } from '../../../tools/testing/printed-pdf'
import { admin } from '../../../tools/testing/printing-till'
import { step } from '../../../tools/testing/restored-trade'
import { newSale, seats } from '../../../tools/testing/terminal'
import { openSmallVenue } from '../../../tools/testing/venue'

const patiently = { timeout: 60_000 }
const login = { username: admin.username, password: admin.password }

let home: string
let till: LaunchedApp
let keys: Connection
let cardTerminal: FakeCardTerminal
let backup: { folder: string; name: string }
let saved: { orderId: string; number?: string | undefined }

async function sell(page: TerminalClient, slot: number) {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(slot) })
  const payments = [{ method: 'cash', amountMinor: 40_00, tenderedMinor: 40_00 } as const]
  return (await page.selling.commit({ ...sale, payments })).order
}

async function enter({ app, page: real }: LaunchedApp, wanted: BackupToTest) {
  const { trainingId, token, takenAt } = await real.training.testBackup(wanted)
  const page: TerminalClient = createRouterClient(app.router, { context: app.openPage() })
  await page.training.join({ trainingId, token: token ?? '' })
  return { page, token, takenAt }
}

/** The backup file, the till's sales journal, and the venue's orders, users and tills. */
const realVenue = () =>
  Promise.all([
    readFile(join(backup.folder, backup.name), 'base64'),
    readFile(join(home, 'till', journalName), 'utf8'),
    ...['order', 'user', 'terminal'].map(async kind => (await keys.range(`${kind}:`, `${kind};`)).kvs),
  ])

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'box-office-test-copy-'))
  till = await launchApp(join(home, 'till'))
  cardTerminal = await startFakeCardTerminal()
  keys = connect({ endpoints: await till.app.endpoints, namespace, seed: 'test', log })
  await openSmallVenue(keys)
  const { page } = till
  await page.session.setUp({ ...step(), ...admin })
  await page.cardTerminal.set({ ...step(), terminal: cardTerminal.settings })
  saved = await sell(page, 0)
  await page.backups.backUp()
  for await (const { task, folder, backups } of await page.backups.state()) {
    backup = { folder, name: backups[0]?.name ?? '' }
    if (!task && backup.name) break
  }
  await sell(page, 1)
}, 180_000)

afterAll(async () => {
  keys.close()
  for (const part of [till, cardTerminal]) await part[Symbol.asyncDispose]()
  await rm(home, { recursive: true, force: true })
})

it('shows an admin exactly the backup, marks its documents, and reaches nothing outside the copy', async () => {
  const before = await realVenue()
  const { page, takenAt } = await enter(till, backup)
  expect(takenAt).toBe((await firstOf(till.page.backups.state())).backups[0]?.takenAt)
  expect(await page.system.welcome()).toMatchObject({ terminalId: 'T00', cardDevice: 'simulated' })
  await expect.poll(() => reportedOrders(page), patiently).toMatchObject([{ number: saved.number }])

  // The seat was sold after the backup, and no journal brings that sale into the copy.
  expect((await sell(page, 1)).number).toBe('T00-000001')
  const { base64 } = await page.paper.pdf({ orderId: saved.orderId, what: 'receipt' })
  expect((await printedPages(Buffer.from(base64, 'base64')))[0]?.text).toContain('TESTCOPY–NOTVALID')

  for (const refused of [
    () => page.mail.send({ ...step(), orderId: saved.orderId, address: 'ada@example.org' }),
    () => page.cardTerminal.set({ ...step(), terminal: cardTerminal.settings }),
    () => page.backups.backUp(),
    () => page.access.state(),
    () => page.rescue.backups({}),
    () => page.session.changePassword({ ...step(), present: admin.password, password: 'another-one-8' }),
  ])
    await expect(refused()).rejects.toMatchObject({ code: 'FORBIDDEN' })
  const inUse = { data: { detail: coded.backup.testIsOpen() } }
  await expect(till.page.training.testBackup(backup)).rejects.toMatchObject(inUse)

  await page.training.leave()
  await expect.poll(() => existsSync(join(home, 'till', 'test-copy')), patiently).toBe(false)
  expect(await realVenue()).toEqual(before)
}, 180_000)

it('opens an encrypted backup on a spare computer with the backup’s accounts, and leaves nothing behind', async () => {
  const key = '11111-22222-33333-44444-55555-66666'
  await encryptInto(home, join(backup.folder, backup.name), key)
  const encrypted = { folder: home, name: `${backup.name}.age` }
  const dataDir = join(home, 'spare')
  const hasCopy = () => existsSync(join(dataDir, 'test-copy'))
  await mkdir(join(dataDir, 'test-copy'), { recursive: true })
  await writeFile(join(dataDir, 'test-copy', backup.name), 'left by a crash')
  await using spare = await launchApp(dataDir)
  await expect.poll(hasCopy).toBe(false)

  await writeFile(join(home, 'notes.db'), 'not a backup')
  for (const unusable of [
    { ...encrypted, key: '12345' },
    { folder: home, name: 'notes.db' },
  ])
    await expect(spare.page.training.testBackup(unusable)).rejects.toMatchObject({ code: 'RESCUE_FAILED' })

  const { page, token } = await enter(spare, { ...encrypted, key })
  expect(token).toBeUndefined()
  const find = () => page.orders.find({ of: { by: 'text', text: saved.number ?? '' } })
  await expect(find()).rejects.toMatchObject({ code: 'NOT_SIGNED_IN' })
  await expect(page.session.setUp({ ...step(), ...admin })).rejects.toMatchObject({ code: 'FORBIDDEN' })
  expect((await page.session.signIn(login)).user.role).toBe('manager')
  expect((await find()).rows).toHaveLength(1)

  await page.training.leave()
  await expect.poll(hasCopy, patiently).toBe(false)
  expect(await readdir(dataDir, { recursive: true })).not.toContainEqual(expect.stringContaining(backup.name))
  expect(await spare.page.system.welcome()).toMatchObject({ empty: true })
}, 180_000)
