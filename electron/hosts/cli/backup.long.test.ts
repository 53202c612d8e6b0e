import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { claimDataFolder, fileSecrets, keptIn, writeAccess } from '../../cluster/data-folder'
import { put, remove } from '../../cluster/etcd/txn'
import { encryptInto } from '../../services/backups/stick/encrypted-file'
import { answerOf, documentedKeys } from '../../tools/testing/cli'
import { fillUp } from '../../tools/testing/full-store'
import { cash, newSale, seats, type TestTerminal } from '../../tools/testing/terminal'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'

const venue = venueForEachTest({ ownNode: true })

let folder: string
let file: string
let dataDir: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'cli-backup-'))
  file = join(folder, 'house.db')
  dataDir = join(folder, 'data')
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const sell = (till: TestTerminal, slot: number) => {
  const { orderId } = newSale()
  const sale = { orderId, wanted: seats(slot), expectedMinor: 40_00, payments: cash(40_00) }
  return till.selling.sellAtOnce(till.seller, sale)
}

/** The last line of a command's output, and its status. */
async function answer(...args: string[]) {
  const { status, out, err } = await answerOf([...args, '--namespace', venue.namespace, '--json'])
  return { status, err, said: out.length > 0 ? JSON.parse(out.at(-1) ?? '') : undefined }
}
const backUp = () => answer('backup', file, '--endpoints', venue.cluster.endpoints.join(','))
const restore = () => answer('restore', file, '--data-dir', dataDir)

it('restores the sales in the backup, and keeps the previous data if it is killed', async () => {
  await using till = await venue.start()
  for (const slot of [1, 2, 3]) await sell(till, slot)
  const first = await backUp()
  expect(first).toMatchObject({ status: 0, said: { ok: true } })
  expect(first.err.at(-1)).toBe(`Wrote ${(first.said.bytes / 1e6).toFixed(1)} MB to ${file}.`)
  expect(first.said.revision).toBeLessThanOrEqual((await venue.keys.range('', '\0')).revision)
  const restored = await restore()
  expect(restored).toMatchObject({ status: 0, said: first.said })
  expect(Object.keys(first.said)).toEqual(documentedKeys('backup'))
  expect(Object.keys(restored.said)).toEqual(documentedKeys('restore'))
  expect(restored.err.join()).not.toContain('saved in')
  expect(restored.err).toContain('In the restored venue, this computer is a new till.')

  await keptIn(dataDir).terminalId.write('T07')
  for (const slot of [4, 5]) await sell(till, slot)
  const second = await backUp()
  const args = ['restore', file, '--data-dir', dataDir, '--namespace', venue.namespace]
  const child = spawn(process.execPath, [
    '--import',
    'tsx',
    join(import.meta.dirname, '../../tools/cli.ts'),
    ...args,
  ])
  const dataOfBefore = () => readdirSync(dataDir).find(name => name.startsWith('etcd-until-'))
  await expect.poll(dataOfBefore, { timeout: 60_000, interval: 5 }).toBeDefined()
  child.kill('SIGKILL')
  await once(child, 'close')
  const audited = await answer('audit', '--data-dir', dataDir)
  expect(audited).toMatchObject({ status: 0, said: { ok: true, orders: 3, kept: { EUR: 120_00 } } })
  expect(audited.err.join()).toContain('A restore failed and was rolled back.')
  expect(dataOfBefore()).toBeUndefined()

  const again = await restore()
  expect(again).toMatchObject({ status: 0, said: second.said })
  expect(again.err).toContain(`The previous data is saved in ${join(dataDir, dataOfBefore() ?? '')}`)
  expect(again.err).toContain('In the restored venue, this computer is T07.')
  const trail = await answer('query', '{"prefix":"audit:T07:"}', '--data-dir', dataDir)
  expect(trail.said.rows).toMatchObject([
    { value: { action: 'cluster-restored', detail: { name: 'house.db' } } },
  ])
})

it('changes nothing if the file is damaged or not a backup, or the application is running', async () => {
  await backUp()
  const whole = readFileSync(file)
  whole.writeUInt8(whole.readUInt8(5_000) ^ 1, 5_000)
  writeFileSync(file, whole)
  expect(await restore()).toMatchObject({ status: 1, err: [expect.stringContaining('is damaged')] })
  writeFileSync(file, 'a letter')
  expect(await restore()).toMatchObject({
    status: 1,
    err: [expect.stringContaining('is not a cluster backup')],
  })
  rmSync(file)
  expect(await restore()).toMatchObject({ status: 1, err: [expect.stringContaining('does not exist')] })
  expect(existsSync(dataDir)).toBe(false)

  await backUp()
  const claim = await claimDataFolder(dataDir, 'browser')
  if (claim.outcome !== 'owned') throw new Error('the folder is new')
  expect(await restore()).toMatchObject({
    status: 1,
    err: [expect.stringContaining('The application is running')],
  })
  await claim.folder.release()
})

it('reports when it replaces a file, and which rule a backup violates', async () => {
  writeFileSync(file, 'an older one')
  await venue.keys.txn({ compare: [], success: [put('event:torn', '{')] })
  const { status, said, err } = await backUp()
  await venue.keys.txn({ compare: [], success: [remove('event:torn')] })
  expect({ status, ok: said.ok }).toEqual({ status: 1, ok: false })
  expect(err).toContain(`Replacing ${file}.`)
  expect(err.join('\n')).toMatch(/1 violation of 1 rule:.*event:torn/s)
})

it('backs up a full store, audits it without querying the terminals, and reports that it cannot sell', async () => {
  await fillUp(venue.cluster)
  const backedUp = await backUp()
  const audited = await answer('audit', '--terminals', '--endpoints', venue.cluster.endpoints.join(','))
  await writeAccess(folder, venue.keys.access, '', fileSecrets)
  const computers = await answer('computers', '--data-dir', folder)
  await venue.keys.care.disarm()
  expect(computers).toMatchObject({ status: 0, said: { canSell: false } })
  expect(computers.err.at(-1)).toContain('storage is full')
  expect(backedUp).toMatchObject({ status: 0, said: { ok: true } })
  expect(audited).toMatchObject({
    status: 0,
    err: [expect.stringContaining('the tills cannot be queried')],
    said: { ok: true, terminals: { same: [] } },
  })
})

it('reports the outcome of an import and an export on a full store', async () => {
  const [list, endpoints] = [join(folder, 'customers.csv'), venue.cluster.endpoints.join(',')]
  writeFileSync(list, 'Name,E-mail\nAda Quinn,ada@example.test\n')
  await fillUp(venue.cluster)
  const imported = await answer('import', list, '--as', 'customers', '--endpoints', endpoints)
  const exported = await answer('export', 'customers', join(folder, 'out.csv'), '--endpoints', endpoints)
  await venue.keys.care.disarm()
  expect(imported).toMatchObject({ status: 1, err: [expect.stringContaining('import it again')] })
  expect(exported).toMatchObject({ status: 1, err: [expect.stringContaining('No file was written')] })
})

it('restores a USB drive backup only with its key, typed with or without dashes', async () => {
  const { said } = await backUp()
  await encryptInto(folder, file, '12345-67890')
  const fromStick = (...key: string[]) => answer('restore', `${file}.age`, '--data-dir', dataDir, ...key)
  expect(await fromStick()).toMatchObject({ status: 2, err: [expect.stringContaining('--stick-key')] })
  expect(await fromStick('--stick-key', '12345-67891')).toMatchObject({
    status: 1,
    err: [expect.stringContaining('key')],
  })
  expect(existsSync(dataDir)).toBe(false)
  expect(await fromStick('--stick-key', '1234567890')).toMatchObject({ status: 0, said })
})

it('refuses to restore an externally managed cluster', async () => {
  const where = ['--endpoints', venue.cluster.endpoints.join(',')]
  expect(await answer('restore', file, ...where)).toMatchObject({ status: 2 })
  expect(await answer('backup')).toMatchObject({ status: 2, err: ['backup takes one FILE.'] })
})
