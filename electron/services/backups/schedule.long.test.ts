import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  rmSync,
  watch,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { BackupsState } from '#shared/backups/contract'
import { coded } from '#shared/languages/coded'
import { checkBackup } from '../../checks/audit/check-backup'
import { defaultCacheDir, keptIn } from '../../cluster/data-folder'
import { connect } from '../../cluster/etcd/connection'
import { obtainEtcd } from '../../cluster/etcd/local'
import { remove } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { fillUp } from '../../tools/testing/full-store'
import { makeDisk, mayMount } from '../../tools/testing/hanging-disk'
import { quietLog as log } from '../../tools/testing/log'
import { eventually } from '../../tools/testing/patience'
import { demandSignIn, root, startSecuredNode } from '../../tools/testing/secured-node'
import { soaking } from '../../tools/testing/seed'
import { cash, newSale, seats, startTerminal, type TestTerminal } from '../../tools/testing/terminal'
import { makeUsbDrive } from '../../tools/testing/usb-drive'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import type { ActsOptions } from './acts'
import { type Backups, createBackups } from './service'

const venue = venueForEachTest({ ownNode: true })
const minute = 60_000
const binary = () => obtainEtcd({ cacheDir: defaultCacheDir(), log })

let home: string
let now: number
let look = () => {}
let disconnect = () => {}
let backups: Backups

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'backups-'))
  now = Date.parse('2026-11-20T18:00:00Z')
})
afterEach(async () => {
  disconnect()
  await backups.close()
  rmSync(home, { recursive: true, force: true })
})

async function start(
  nodes?: ActsOptions['home']['nodes'],
  at?: TestTerminal,
  limits: Pick<ActsOptions, 'patienceMs' | 'checkWithinMs'> = {},
): Promise<void> {
  const till = at ?? (await venue.start())
  backups = createBackups({
    ...till,
    terminalId: till.id,
    given: till.drawers.forSteps.given,
    log,
    dataDir: home,
    waitingRecords: keptIn(home).waitingRecords,
    backupDrive: keptIn(home).backupDrive,
    isInFoyer: false,
    startAgain() {},
    home: { nodes, runBy: nodes ? 'this-till' : 'others' },
    health: { mayMaintain: true, onChange: () => () => {} },
    defaultFolder: join(home, 'own'),
    binary,
    patienceMs: 2_000,
    checkWithinMs: 60_000,
    ...limits,
    venue: () => ({ timeZone: 'Europe/Lisbon' }),
    clock: {
      now: () => now,
      monotonic: () => now,
      after(_ms, callback) {
        look = callback
        return () => {}
      },
    },
  })
  backups.schedule.begin()
}

async function until(found: (state: BackupsState) => unknown): Promise<BackupsState> {
  for (;;) {
    const state = backups.state()
    if (found(state)) return state
    await backups.changed(state, undefined)
  }
}
/** Advances the clock and lets the till check whether a backup is due. */
function pass(minutes: number): void {
  now += minutes * minute
  look()
}

it('removes the temporary copy left by a killed verification at start-up', async () => {
  const deadPid = execFileSync(process.execPath, ['-p', 'process.pid'], { encoding: 'utf8' }).trim()
  const left = mkdtempSync(join(tmpdir(), `ticketcd-backup-${deadPid}-`))
  await start()
  await expect.poll(() => existsSync(left)).toBe(false)
})

if (soaking)
  it('backs up a full store, and records the backup once there is space', async () => {
    await start()
    await backups.backUp('ines')
    await fillUp(venue.cluster)
    now += minute
    await backups.backUp('mira')
    const { lastVerified } = backups.state()
    await venue.keys.care.disarm()
    const takenAt = new Date(now).toISOString()
    expect(lastVerified).toMatchObject({ takenAt })
    await backups.schedule.look()
    expect((await venue.keys.get(keyspace.config.backup.key()))?.value).toContain(takenAt)
    const verified = { found: { violations: 0 } }
    expect(backups.state()).toMatchObject({ problem: undefined, backups: [verified, verified] })
    await eventually(async () => {
      const { kvs } = await venue.keys.range('audit:', 'audit;')
      expect(kvs.map(kv => keyspace.audit.read(kv)).at(-1)).toMatchObject({
        action: 'backup-made',
        actor: 'mira',
      })
    })
  })

it('takes hourly backups once a folder is set, and reports the problem until it can', async () => {
  await start()
  expect(backups.state()).toMatchObject({ nextAt: undefined, runBy: 'others' })
  const disk = join(home, 'disk')
  await backups.keepIn(join(disk, 'backups'))
  expect(backups.state()).toMatchObject({ nextAt: '2026-11-20T18:15:00.000Z' })
  pass(15)
  const failed = await until(({ problem, task }) => problem && !task)
  expect(failed).toMatchObject({ problem: { reason: 'missing' }, nextAt: '2026-11-20T18:25:00.000Z' })

  // Connect the disk.
  mkdirSync(disk)
  pass(10)
  const first = await until(({ backups: [one], task }) => one?.found && !task)
  expect(first).toMatchObject({
    problem: undefined,
    nextAt: '2026-11-20T19:25:00.000Z',
    backups: [{ takenAt: '2026-11-20T18:25:00.000Z', found: { violations: 0 } }],
  })
  pass(59)
  expect(backups.state().task).toBeUndefined()
  pass(1)
  await until(({ task }) => task?.kind === 'backup')
}, 60_000)

if (soaking)
  it('returns to its schedule when a clock that was five years fast is corrected', async () => {
    const fastMinutes = 1_826 * 24 * 60
    now += fastMinutes * minute
    await start()
    await backups.keepIn(join(home, 'chosen'))
    await backups.backUp('ines')
    now -= fastMinutes * minute
    await backups.schedule.look()
    now += 15 * minute
    await backups.schedule.look()
    const takenAt = '2026-11-20T18:15:00.000Z'
    expect(backups.state().backups).toHaveLength(2)
    await backups.schedule.look()
    await eventually(() => expect(backups.state().lastVerified).toMatchObject({ takenAt }))
    expect((await venue.keys.get(keyspace.config.backup.key()))?.value).toContain(takenAt)
  })

if (soaking)
  it('does not count a backup dated in the future as the latest, and shows the corrected schedule', async () => {
    const till = await venue.start()
    await start({ undone: undefined, restart: () => Promise.reject(new Error('not asked for')) }, till)
    await backups.backUp('ines')
    now += 24 * 60 * minute
    await backups.backUp('ines')
    await till.caughtUp()
    now -= (24 * 60 - 50) * minute
    await backups.schedule.look()
    const takenAt = '2026-11-20T18:00:00.000Z'
    expect(backups.state()).toMatchObject({
      lastVerified: { takenAt },
      nextAt: '2026-11-20T19:00:00.000Z',
      backups: [{ takenAt }, { takenAt: '2026-11-21T18:00:00.000Z' }],
    })
    await eventually(async () => {
      const told = await venue.keys.get(keyspace.config.backup.key())
      expect(told && keyspace.config.backup.read(told)).toMatchObject({ takenAt })
    })
    await till.caughtUp()
    now -= 60 * minute
    await backups.schedule.look()
    expect(backups.state()).toMatchObject({ lastVerified: undefined, nextAt: '2026-11-20T18:05:00.000Z' })
  }, 60_000)

if (soaking)
  it('does not wait an hour after a power cut interrupts a backup’s verification', async () => {
    const till = await venue.start()
    const folder = join(home, 'disk')
    await start(undefined, till)
    await backups.keepIn(folder)
    await backups.backUp('chief')
    now += minute
    await backups.backUp('chief')
    expect(backups.state().nextAt).toBe('2026-11-20T19:01:00.000Z')
    const [{ name = '' } = {}] = backups.state().backups
    for (const note of readdirSync(folder).filter(file => file !== name && file.startsWith(name)))
      rmSync(join(folder, note))
    await backups.keepIn(folder)
    expect(backups.state().nextAt).toBe('2026-11-20T18:15:00.000Z')
  }, 60_000)

it('announces the last good backup again to a manually restored cluster that has no record of it', async () => {
  const till = await venue.start()
  await start(undefined, till)
  await backups.backUp('chief')
  const { lastVerified } = await until(state => state.lastVerified)
  expect(lastVerified).toMatchObject({ takenAt: '2026-11-20T18:00:00.000Z', terminalId: till.id })
  await backups.close()
  const { backup } = keyspace.config
  await till.connection.txn({ compare: [], success: [remove(backup.key())] })
  await till.caughtUp()
  await start(undefined, till)
  await eventually(async () => {
    const told = await venue.keys.get(backup.key())
    expect(told && backup.read(told)).toMatchObject({ ...lastVerified })
  })
}, 60_000)

it('reports a failed restore at start-up, and keeps reporting it after later backups', async () => {
  const undone = 'The application was closed before the operation finished.'
  await start({
    undone,
    restart: () => Promise.reject(new Error('not asked for')),
  })
  const told = { problem: { reason: 'undone', detail: undone } }
  expect(backups.state()).toMatchObject(told)
  pass(15)
  expect(await until(({ task }) => task?.kind === 'backup')).toMatchObject(told)
})

it('verifies a backup of a cluster that has users', async () => {
  await using node = await startSecuredNode()
  await using _users = await demandSignIn(node, {})
  const namespace = 'house/'
  const connection = connect({ endpoints: [node.endpoint], namespace, credentials: root, seed: 'T01', log })
  await using till = await startTerminal({ connection: () => connection }, { namespace })
  await start(undefined, till)
  await backups.backUp('chief')
  expect(backups.state()).toMatchObject({ problem: undefined, backups: [{ found: { violations: 0 } }] })
  const { folder, backups: taken } = backups.state()
  const path = join(folder, taken[0]?.name ?? '')
  const bySomebodyElse = checkBackup({ path, binary: await binary(), namespace, credentials: undefined }, log)
  await expect(bySomebodyElse).rejects.toMatchObject({ reason: 'not-root' })
}, 60_000)

it('leaves another venue’s backups in the same folder untouched, even from a till with the same name', async () => {
  await start()
  const folder = join(home, 'shared')
  await backups.keepIn(folder)
  mkdirSync(folder)
  const keep = (venue: string) => {
    for (let day = 10; day < 28; day++)
      for (const hour of ['09', '21'])
        writeFileSync(join(folder, `box-office-2026-10-${day}T${hour}-00-00-T01${venue}.db`), '')
  }
  keep('@theirs')
  writeFileSync(join(folder, 'box-office-2026-11-20T17-59-00-T01@theirs.db.part'), '')
  // This file must not be mistaken for one of this venue's backups either.
  writeFileSync(join(folder, 'box-office-2026-11-20T17-59-00-T01@theirs.db'), '')
  await backups.keepIn(folder)
  expect(backups.state().nextAt).toBe('2026-11-20T18:15:00.000Z')
  now += 15 * minute
  await backups.backUp('chief')
  const { ownerId, backups: taken } = await until(state => state.ownerId)
  expect(taken[0]).toMatchObject({ ownerId, found: { violations: 0 } })

  keep(`@${ownerId}`)
  now += minute
  await backups.backUp('chief')
  const kept = (venue: string) => backups.state().backups.filter(one => one.ownerId === venue).length
  expect(kept('theirs')).toBe(37)
  expect(kept(String(ownerId))).toBeLessThan(36)
  expect(readdirSync(folder).filter(name => name.endsWith('.part'))).toHaveLength(1)
}, 60_000)

if (soaking)
  it.skipIf(!mayMount)(
    'abandons a backup if the disk hangs during the write, and takes the next one elsewhere (needs root to create the disk)',
    async () => {
      await using disk = makeDisk()
      const till = await venue.start()
      await start(undefined, till)
      await backups.keepIn(join(disk.path, 'backups'))
      const hanging = backups.backUp('chief')
      await until(({ task }) => task?.step === 'saving')
      // The frozen disk still lists its files.
      await disk.whileFrozen(async () => {
        await hanging
        expect(backups.state()).toMatchObject({ task: undefined, problem: { reason: 'silent' } })

        await backups.keepIn(join(home, 'elsewhere'))
        await backups.backUp('chief')
        expect(backups.state()).toMatchObject({ problem: undefined, backups: [{ found: { violations: 0 } }] })
      })
    },
    60_000,
  )

it('abandons verification if a backup cannot be read in time, and keeps the backup', async () => {
  await start(undefined, undefined, { checkWithinMs: 1 })
  await backups.backUp('chief')
  expect(backups.state()).toMatchObject({ task: undefined, problem: { reason: 'silent' } })
  expect(readdirSync(join(home, 'own'))).toEqual([expect.stringMatching(/-T01@.+\.db$/)])
})

/** A mounted disk on which every operation hangs. */
function hangingDisk(): string {
  const path = join(home, 'hanging')
  mkdirSync(path)
  const nobody = openSync('/dev/fuse', 'r+')
  const how = 'fd=3,rootmode=40000,user_id=0,group_id=0'
  execFileSync('mount', ['-i', '-t', 'fuse', '-o', how, 'nobody', path], {
    stdio: ['ignore', 'ignore', 'inherit', nobody],
  })
  disconnect = () => {
    closeSync(nobody)
    execFileSync('umount', ['-l', path])
    disconnect = () => {}
  }
  return path
}
const canMount = mayMount && existsSync('/dev/fuse')

if (soaking)
  it.skipIf(!canMount)(
    'reports an unresponsive folder and keeps selling (only where a disk can be mounted)',
    async () => {
      const disk = hangingDisk()
      const till = await venue.start()
      await start(undefined, till)
      // More calls than there are file I/O threads.
      const asked = Array.from({ length: 6 }, () => backups.keepIn(disk))
      const { orderId } = newSale()
      const sale = { orderId, wanted: seats(1), expectedMinor: 40_00, payments: cash(40_00) }
      expect(await till.selling.sellAtOnce(till.seller, sale)).toMatchObject({ order: { status: 'sold' } })
      await Promise.all(asked)
      expect(backups.state()).toMatchObject({ backups: [], problem: { reason: 'silent' } })
      await backups.keepIn(home)
      expect(backups.state().problem).toBeUndefined()
    },
    60_000,
  )

if (soaking)
  describe.runIf(mayMount)('an unplugged drive (needs root to mount one)', () => {
    const admin = { username: 'ines', name: 'Ines', role: 'admin' } as const
    const patient = { patienceMs: 60_000 }
    const backupsOn = (path: string) => readdirSync(path).filter(name => /\.db(\.age)?$/.test(name))

    it.for(['before the backup', 'saving', 'checking'])('gets no automatic backup: %s', async step => {
      using drive = makeUsbDrive()
      drive.plugIn()
      await start(undefined, undefined, patient)
      await backups.keepIn(drive.path)
      if (step === 'before the backup') drive.pullOut()
      else void until(({ task }) => task?.step === step).then(drive.pullOut)
      await backups.backUp('ines')
      expect(backups.state()).toMatchObject({
        problem: { reason: 'missing', detail: coded.backup.disconnected(drive.path) },
        backups: [],
        lastVerified: undefined,
      })
      expect(readdirSync(drive.path)).toEqual([])

      drive.plugIn()
      now += minute
      await backups.backUp('ines')
      expect(backups.state()).toMatchObject({ problem: undefined, lastVerified: { folder: drive.path } })
    })

    it('is not offered as an empty folder to restore from', async () => {
      using drive = makeUsbDrive()
      drive.plugIn()
      await start({ undone: undefined, restart: () => Promise.reject(new Error('not asked for')) })
      await backups.keepIn(drive.path)
      const restorer = backups.restorerFor('ines')
      expect(await restorer.backups(undefined)).toEqual({ folder: drive.path, backups: [] })
      drive.pullOut()
      await expect(restorer.backups(undefined)).rejects.toMatchObject({
        data: { detail: coded.backup.disconnected(drive.path) },
      })
      expect(await restorer.backups(home)).toEqual({ folder: home, backups: [] })
    })

    it.for(['.', 'not made yet'])(
      'is refused as an off-site drive if it holds the backup folder: %s',
      async name => {
        using drive = makeUsbDrive()
        drive.plugIn()
        await start(undefined, undefined, patient)
        const backupFolder = join(drive.path, name)
        await backups.keepIn(backupFolder)
        const before = readdirSync(drive.path)
        await expect(backups.toStick(admin, { folder: drive.path })).rejects.toMatchObject({
          data: { detail: coded.backup.holdsBackupFolder(backupFolder) },
        })
        expect(readdirSync(drive.path)).toEqual(before)
        expect(backups.state().stick).toBeUndefined()
      },
    )

    it('is distinguished from the internal disk, and refused as an off-site drive if it holds earlier unencrypted backups', async () => {
      using drive = makeUsbDrive()
      await start(undefined, undefined, patient)
      await backups.keepIn(drive.path)
      expect(backups.state().isOnOwnDisk).toBe(true)
      drive.plugIn()
      await backups.keepIn(drive.path)
      expect(backups.state().isOnOwnDisk).toBe(false)
      await backups.backUp('ines')
      await backups.keepIn(undefined)
      await expect(backups.toStick(admin, { folder: drive.path })).rejects.toMatchObject({
        data: { detail: coded.backup.holdsPlainBackups(drive.path) },
      })
    })

    it.for(['checking', 'writing'])('gets no encrypted backup: %s', async step => {
      using drive = makeUsbDrive()
      drive.plugIn()
      await start(undefined, undefined, patient)
      const watcher = watch(drive.path)
      void (step === 'writing' ? once(watcher, 'change') : until(({ task }) => task?.step === step)).then(
        drive.pullOut,
      )
      await expect(
        backups.toStick(admin, { folder: drive.path }).finally(() => watcher.close()),
      ).rejects.toMatchObject({
        data: { detail: coded.backup.disconnected(drive.path) },
      })
      expect(readdirSync(drive.path)).toEqual([])
      await expect(backups.toStick(admin, { folder: drive.path })).rejects.toMatchObject({
        data: { detail: coded.backup.noStick(drive.path) },
      })
      expect(backups.state().stick?.last).toBeUndefined()

      drive.plugIn()
      expect(backupsOn(drive.path)).toEqual([])
      await backups.toStick(admin, { folder: drive.path })
      expect(backupsOn(drive.path)).toHaveLength(1)
    })
  })
