import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { chmod, chown, mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { platform } from '../../platform/os'
import { mayMount } from '../../tools/testing/hanging-disk'
import { type ClaimOutcome, claimDataFolder, DataFolderFailure, keptIn, readRunning, startFailure } from '.'
import { ClaimFiles } from './claim-files'

const run = promisify(execFile)

let dataDir: string
beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'ticketcd data '))
})
afterEach(() => rm(dataDir, { recursive: true, force: true }))

async function owned(outcome: ClaimOutcome | Promise<ClaimOutcome>) {
  const claim = await outcome
  if (claim.outcome !== 'owned') throw new Error(`process ${claim.holder.pid} has the folder`)
  return claim.folder
}

async function taken(outcome: ClaimOutcome | Promise<ClaimOutcome>) {
  const claim = await outcome
  if (claim.outcome !== 'taken') throw new Error('nobody had the folder')
  return claim
}

/** Writes the claim of a process that exited long ago. It has our pid but a different start time. */
async function leaveStaleClaim(number = 3) {
  await mkdir(join(dataDir, 'claims'), { recursive: true })
  const holder = { pid: process.pid, startedAt: 'before the flood' }
  await writeFile(join(dataDir, 'claims', String(number).padStart(8, '0')), JSON.stringify({ holder }))
  await writeFile(
    join(dataDir, 'run.json'),
    JSON.stringify({ v: 1, ...holder, host: 'browser', address: 'http://old' }),
  )
}

describe('a claim on a data folder', () => {
  it('is refused to a second process, which is told where to find the first', async () => {
    const first = await owned(claimDataFolder(dataDir, 'browser'))
    const second = await taken(claimDataFolder(dataDir, 'browser'))
    const found = second.found(5_000)
    await first.publish({ address: 'http://127.0.0.1:4711/?token=x' })
    expect(await found).toMatchObject({ pid: process.pid, address: 'http://127.0.0.1:4711/?token=x' })
    const withCluster = second.found(5_000, 'endpoints')
    await first.publish({ endpoints: ['http://127.0.0.1:2379'] })
    expect(await withCluster).toMatchObject({ endpoints: ['http://127.0.0.1:2379'] })
    expect(await readRunning(dataDir)).toMatchObject({
      address: 'http://127.0.0.1:4711/?token=x',
      endpoints: ['http://127.0.0.1:2379'],
    })
  })

  it('is not taken from a process whose status the system does not report', async () => {
    await (await ClaimFiles.in(dataDir)).take(1, { pid: 1, startedAt: 'at some time' })
    const { find } = platform.processes
    const silent = vi.spyOn(platform.processes, 'find')
    silent.mockImplementation(async pid => (pid === 1 ? 'unknown' : find(pid)))
    onTestFinished(() => silent.mockRestore())
    expect((await taken(claimDataFolder(dataDir, 'browser'))).holder.pid).toBe(1)
    silent.mockRestore()
    await owned(claimDataFolder(dataDir, 'browser'))
  })

  it('publishes the latest address, however quickly updates follow each other', async () => {
    const folder = await owned(claimDataFolder(dataDir, 'browser'))
    for (let round = 0; round < 10; round++) {
      const addresses = Array.from({ length: 8 }, (_, n) => `http://127.0.0.1:${round * 8 + n}/`)
      await Promise.all(addresses.map(address => folder.publish({ address })))
      expect((await readRunning(dataDir))?.address).toBe(addresses.at(-1))
    }
    const last = folder.publish({ address: 'http://127.0.0.1:99/' })
    await Promise.all([last, folder.release()])
    expect(await readRunning(dataDir)).toBeUndefined()
  })

  it('does not wait for an address from a desktop host, which never has one', async () => {
    await owned(claimDataFolder(dataDir, 'desktop'))
    const second = await taken(claimDataFolder(dataDir, 'browser'))
    expect(await second.found(5_000)).toMatchObject({ host: 'desktop' })
  })

  it.each(['browser', 'desktop'] as const)(
    'does not redirect a new launch to a %s host that is shutting down',
    async host => {
      const folder = await owned(claimDataFolder(dataDir, host))
      await folder.publish({ address: 'http://127.0.0.1:4711/?token=x', isEnding: true })
      expect(await (await taken(claimDataFolder(dataDir, 'browser'))).found(200)).toBe('silent')
    },
  )

  it('stops waiting for a holder that hangs during start-up', async () => {
    await owned(claimDataFolder(dataDir, 'browser'))
    expect(await (await taken(claimDataFolder(dataDir, 'browser'))).found(60)).toBe('silent')
  })

  it.skipIf(process.platform === 'win32')(
    'keeps the token private to the owner (Windows has no file modes)',
    async () => {
      const folder = await owned(claimDataFolder(join(dataDir, 'new'), 'browser'))
      await folder.publish({ address: 'http://127.0.0.1:1/?token=secret' })
      expect((await stat(join(dataDir, 'new', 'run.json'))).mode & 0o077).toBe(0)
      expect((await stat(join(dataDir, 'new'))).mode & 0o077).toBe(0)
    },
  )

  it('is available again after release', async () => {
    const first = await owned(claimDataFolder(dataDir, 'browser'))
    await first.release()
    expect(await readRunning(dataDir)).toBeUndefined()
    await owned(claimDataFolder(dataDir, 'desktop'))
  })

  it('takes over from an exited process, even if its pid has been reused', async () => {
    await leaveStaleClaim()
    expect(await readRunning(dataDir)).toBeUndefined()
    await owned(claimDataFolder(dataDir, 'browser'))
    expect(await readRunning(dataDir)).toMatchObject({ pid: process.pid })
  })

  it('takes over a partly written claim', async () => {
    await mkdir(join(dataDir, 'claims'))
    await writeFile(join(dataDir, 'claims', '00000007'), '{"holder":{"pi')
    await owned(claimDataFolder(dataDir, 'browser'))
  })

  it('is won by exactly one of many concurrent takeovers', async () => {
    for (let round = 1; round <= 10; round++) {
      await leaveStaleClaim(round * 100)
      const outcomes = await Promise.all(Array.from({ length: 8 }, () => claimDataFolder(dataDir, 'browser')))
      const winners = outcomes.filter(each => each.outcome === 'owned')
      expect(winners).toHaveLength(1)
      await Promise.all(winners.map(winner => winner.folder.release()))
    }
  }, 30_000)

  it('never has two holders while many processes take and release it', async () => {
    let holders = 0
    let turns = 0
    const contend = async () => {
      while (turns < 40) {
        const claim = await claimDataFolder(dataDir, 'browser')
        if (claim.outcome === 'taken') continue
        turns++
        holders++
        expect(holders).toBe(1)
        await new Promise(setImmediate)
        holders--
        await claim.folder.release()
      }
    }
    await Promise.all(Array.from({ length: 6 }, contend))
    expect(turns).toBeGreaterThanOrEqual(40)
  }, 30_000)

  it('is not won by a slow process using an outdated number', async () => {
    const [slow, quick] = [
      { pid: 1, startedAt: 'slow' },
      { pid: 2, startedAt: 'quick' },
    ]
    const claims = await ClaimFiles.in(dataDir)
    expect(await claims.take(13, quick)).toBe(true)
    expect(await claims.take(12, slow)).toBe(false)
    expect(await claims.highest()).toEqual({ number: 13, holder: quick })
    await claims.giveBack(13)
    // Claim 13 must stay. Otherwise a process that had seen it could win with claim 14, while another won with claim 1.
    expect(await claims.highest()).toEqual({ number: 13 })
    expect(await claims.take(12, slow)).toBe(false)
    expect(await readdir(join(dataDir, 'claims'))).toEqual(['00000013'])
  })

  it('is won by exactly one of several processes, and does not outlive its holder', async () => {
    await leaveStaleClaim()
    const script = `
      const { claimDataFolder } = await import('./electron/cluster/data-folder/index.ts')
      const { outcome } = await claimDataFolder(process.argv[1], 'browser')
      console.log(outcome)
      if (outcome === 'owned') process.stdin.resume()
    `
    const children = Array.from({ length: 4 }, () =>
      run(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', script, dataDir]),
    )
    const firstWords = children.map(
      ({ child }) =>
        new Promise<string>(resolve => child.stdout?.once('data', data => resolve(String(data).trim()))),
    )
    expect((await Promise.all(firstWords)).sort()).toEqual(['owned', 'taken', 'taken', 'taken'])
    // Only the winner is still running. Kill it so that it cannot release the folder.
    for (const { child } of children) child.kill('SIGKILL')
    await Promise.allSettled(children)
    await owned(claimDataFolder(dataDir, 'browser'))
  }, 30_000)
})

describe('a data folder that cannot be used', () => {
  const failure = (path: string) => claimDataFolder(path, 'browser').catch((error: unknown) => error)

  it('is reported as being a file', async () => {
    const file = join(dataDir, 'file')
    await writeFile(file, '')
    for (const path of [file, join(file, 'below')]) {
      const error = await failure(path)
      expect(error).toBeInstanceOf(DataFolderFailure)
      expect(error).toHaveProperty(
        'message',
        `${path} is not a folder. Choose another data folder with --data-dir.`,
      )
    }
  })

  it.skipIf(process.platform === 'win32')(
    'is reported as not writable (Windows has no file modes)',
    async () => {
      const closed = join(dataDir, 'closed')
      await mkdir(closed, { mode: 0o755 })
      // Root ignores permissions, so when the test runs as root, the child process runs as `nobody`.
      const isRoot = process.getuid?.() === 0
      await chmod(dataDir, 0o755)
      await chmod(closed, 0o555)
      if (isRoot) await chown(closed, 0, 0)
      const script = `
      const { claimDataFolder } = await import('./electron/cluster/data-folder/index.ts')
      if (process.getuid() === 0) { process.setgid(65534); process.setuid(65534) }
      await claimDataFolder(process.argv[1], 'browser').catch(error => console.log(error.message))
    `
      const { stdout } = await run(process.execPath, [
        '--import',
        'tsx',
        '--input-type=module',
        '-e',
        script,
        closed,
      ])
      expect(stdout).toMatch(
        /^\w+ does not have permission to write to the data folder .*\. Choose another folder with --data-dir\.\n$/,
      )
    },
  )

  it.skipIf(!mayMount)(
    'is reported as being on a read-only disk (only where one can be mounted)',
    async () => {
      await run('mount', ['-t', 'tmpfs', '-o', 'ro', 'none', dataDir])
      try {
        for (const path of [dataDir, join(dataDir, 'new', 'till')])
          expect(await failure(path)).toHaveProperty(
            'message',
            `The data folder ${path} is on a read-only disk. Choose another folder with --data-dir.`,
          )
      } finally {
        await run('umount', [dataDir])
      }
    },
  )

  it.runIf(existsSync('/dev/full'))(
    'is reported as being on a full disk, whichever start-up file failed (only where /dev/full exists)',
    async () => {
      const error: unknown = await writeFile('/dev/full', 'x').catch((reason: unknown) => reason)
      expect(startFailure('/till', error)).toHaveProperty(
        'message',
        'The disk containing the data folder /till is full. Free up some space, then try again.',
      )
      const other = Object.assign(new Error('listen EACCES'), { code: 'EACCES' })
      expect(startFailure('/till', other)).toBe(other)
    },
  )
})

describe('the terminal’s id', () => {
  it('is absent before the first start, and persists afterwards', async () => {
    expect(await keptIn(dataDir).terminalId.read()).toBeUndefined()
    await keptIn(dataDir).terminalId.write('T03')
    expect(await keptIn(dataDir).terminalId.read()).toBe('T03')
    expect(JSON.parse(await readFile(join(dataDir, 'terminal.json'), 'utf8'))).toEqual({
      v: 1,
      terminalId: 'T03',
    })
  })

  it.each(['', '{"v":1}', '{"v":2,"terminalId":"T03"}', '{"v":1,"terminalId":"T 03"}', 'null'])(
    'is not regenerated when its file contains %j',
    async text => {
      await writeFile(join(dataDir, 'terminal.json'), text)
      await expect(keptIn(dataDir).terminalId.read()).rejects.toThrow(
        /terminal\.json cannot be read\. Restore the file/,
      )
    },
  )
})

describe('the folder’s id', () => {
  it('is generated once, and again only if its file is corrupt', async () => {
    const drawn = await keptIn(dataDir).folderId()
    expect(await keptIn(dataDir).folderId()).toBe(drawn)
    await writeFile(join(dataDir, 'folder.json'), '')
    const anew = await keptIn(dataDir).folderId()
    expect(anew).not.toBe(drawn)
    expect(await keptIn(dataDir).folderId()).toBe(anew)
  })
})
