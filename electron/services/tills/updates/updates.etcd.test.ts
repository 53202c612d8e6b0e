import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { Topology } from '#shared/computers/topology'
import { keptIn } from '../../../cluster/data-folder'
import { systemClock } from '../../../platform/clock'
import { noLog } from '../../../platform/logging'
import { buildTarget } from '../../../platform/os'
import { held } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { venueForEachTest } from '../../../tools/testing/venue-for-each-test'
import { createUpdates } from '.'
import { restartStops } from './restart-stops'
import { readRelease } from './source'

const venue = venueForEachTest()
const listOf = (version: string, name = 'new.tar') =>
  JSON.stringify({ version, archives: { [buildTarget]: { name, sha256: 'of another file' } } })

/** Starts a till on version 0.9.0, the given number of minutes before the show. It checks a folder that contains `list`. */
async function looking(
  list: string,
  { minutes = 600, runsNodes = false, computers = undefined as Topology | undefined } = {},
) {
  const folder = await mkdtemp(join(tmpdir(), 'ticketcd-updates-'))
  await writeFile(join(folder, 'latest.json'), list)
  await writeFile(join(folder, 'new.tar'), 'half a download')
  const { replica } = await venue.start()
  const showMs = Date.parse(replica.state.inventories.get(smallVenue.eventId)?.event?.value.start ?? '')
  const updates = await createUpdates({
    replica,
    restartStops: () => restartStops(runsNodes, computers),
    terminalId: 'T01',
    version: '0.9.0',
    clock: { ...systemClock, now: () => showMs - minutes * 60_000 },
    log: noLog,
    source: keptIn(folder).updateSource,
    versionsDir: () => join(folder, 'versions'),
    onNewer() {},
    restart: () => expect.unreachable(),
  })
  onTestFinished(async () => {
    void updates.close()
    await rm(folder, { recursive: true })
  })
  await updates.lookIn({ source: folder })
  return { updates, folder, replica }
}

it.each([
  [`\uFEFF${listOf('0.10.0')}`, { newer: { version: '0.10.0', canInstall: true }, problem: undefined }],
  [listOf('0.9.0'), { newer: undefined, problem: undefined }],
  [listOf('0.8.12'), { newer: undefined, problem: undefined }],
  [listOf('../1.0.0'), { newer: undefined, problem: 'no-release' }],
  [listOf('1.0.0', '../new.tar'), { newer: undefined, problem: 'no-release' }],
  ['<html>', { newer: undefined, problem: 'no-release' }],
])('reads the list %s', async (list, state) => {
  expect((await looking(list)).updates.state()).toMatchObject(state)
})

it('reports a version at a plain HTTP address without installing it, and reports an unreachable address', async () => {
  const server = createServer((_, answer) => answer.end(listOf('1.0.0'))).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const source = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  const { updates } = await looking('')
  await updates.lookIn({ source })
  expect(updates.state().newer).toEqual({ version: '1.0.0', canInstall: false })
  server.close().closeAllConnections()
  await updates.lookIn({ source })
  expect(updates.state()).toMatchObject({ newer: undefined, problem: 'unreachable' })
})

it.each([
  [180, 'show'],
  [1, 'show'],
  [181, 'damaged'],
])('installs nothing %i minutes before a show: %s', async (minutes, problem) => {
  const { updates, folder } = await looking(listOf('1.0.0'), { minutes })
  await updates.install({})
  expect(updates.state()).toMatchObject({ problem, isInstalling: false })
  expect(await readdir(join(folder, 'versions')).catch(() => [])).toEqual([])
})

it.each([
  [true, 'baskets'],
  [false, 'damaged'],
])('waits for another till’s basket only if it runs the nodes (%s)', async (runsNodes, problem) => {
  const { updates, replica } = await looking(listOf('1.0.0'), { runsNodes })
  await held(await venue.start('T02'), 0)
  await expect.poll(() => replica.state.baskets.size).toBe(1)
  await updates.install({})
  expect(updates.state().problem).toBe(problem)
})

it.each([
  [1, 'damaged'],
  [0, 'majority'],
])(
  'restarts one of three voting nodes despite open baskets, with a fault tolerance of %i: %s',
  async (mayFail, problem) => {
    const computers = {
      way: 'three',
      mayFail,
      computers: [{ isThis: true, role: 'voter', node: 'leads' }],
    } as Topology
    const { updates, replica } = await looking(listOf('1.0.0'), { computers })
    await held(await venue.start('T02'), 0)
    await expect.poll(() => replica.state.baskets.size).toBe(1)
    await updates.install({})
    expect(updates.state().problem).toBe(problem)
  },
)

it.skipIf(process.platform === 'win32')(
  'does not block sales from using the disk while its folder hangs (a named pipe, which Windows lacks)',
  async () => {
    const { folder } = await looking('')
    const list = join(folder, 'latest.json')
    await rm(list)
    execFileSync('mkfifo', [list])
    const looks = Array.from({ length: 8 }, () => readRelease(folder))
    await held(await venue.start('T02'), 0)
    await writeFile(list, listOf('1.0.0'))
    for (const look of looks) expect(await look).toMatchObject({ version: '1.0.0' })
  },
)
