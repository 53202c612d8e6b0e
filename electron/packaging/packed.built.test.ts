import { execFile, spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { newId } from '#shared/domain/ids'
import { version } from '../../package.json'
import { connect } from '../cluster/connection'
import { programName } from '../installation'
import { thisPlatform } from '../installation/release'
import { defaultNamespace } from '../keyspace'
import { noLog } from '../logging'
import { ensureBuilt } from '../testing/built'
import { openSmallHouse } from '../testing/house'
import { cash, newSale, seats } from '../testing/terminal'
import { openWindow } from '../testing/window'
import { inProject } from './application'
import { layOutLinux, makeDeb } from './linux'

const run = promisify(execFile)
const admin = { username: 'ada', password: 'long enough' }
const hasDpkg = await run('dpkg-deb', ['--version']).then(Boolean, () => false)
let folder: string

beforeAll(async () => {
  await ensureBuilt()
  folder = await mkdtemp(join(tmpdir(), 'Für die Kasse é '))
})
afterAll(() => rm(folder, { recursive: true, force: true }))

/** A user of the installed package who has no Node, no etcd and no cache of their own. */
function user(name: string) {
  const env = { HOME: join(folder, name), PATH: '/usr/bin:/bin' }
  const command = join(folder, 'root/usr/bin', programName)
  return {
    dataDir: join(env.HOME, '.local/share/TickETCD Box Office'),
    ask: async (...args: string[]) => (await run(command, args, { env, cwd: '/' })).stdout.trim(),
    async start() {
      const child = spawn(command, ['--headless', '--nodes', '1'], {
        env,
        cwd: '/',
        stdio: ['ignore', 'pipe', 'inherit'],
      })
      const ended = once(child, 'exit')
      const stop = async () => void (child.kill() && (await ended))
      onTestFinished(stop)
      const [line] = await once(createInterface(child.stdout), 'line')
      const { url, endpoints } = JSON.parse(line) as { url: string; endpoints: string[] }
      const { terminal } = await openWindow(url)
      await vi.waitFor(() => terminal.system.welcome(), 30_000)
      await terminal.session.setUp({ operationId: newId(), name: 'Ada', ...admin })
      return { url, endpoints, terminal, stop }
    },
  }
}

/** Makes a release 99.0.0 out of the installed files. @returns its folder */
async function newerRelease(): Promise<string> {
  const source = join(folder, 'releases')
  await run('cp', ['-al', join(folder, 'root/opt'), source])
  const scripts = (await readdir(source, { recursive: true })).filter(path =>
    /^[^/]+\/out\/main\/.*\.js$/.test(path),
  )
  await run('sed', ['-i', `s/"${version}"/"99.0.0"/`, ...scripts], { cwd: source })
  await run('tar', ['-cf', 'new.tar', programName], { cwd: source })
  const sha256 = createHash('sha256')
    .update(await readFile(join(source, 'new.tar')))
    .digest('hex')
  const archives = { [thisPlatform]: { name: 'new.tar', sha256 } }
  await writeFile(join(source, 'latest.json'), JSON.stringify({ version: '99.0.0', archives }))
  return source
}

describe.skipIf(!hasDpkg)('the Debian package (only where dpkg-deb can make one)', () => {
  beforeAll(async () => {
    await layOutLinux(join(folder, programName))
    await makeDeb(join(folder, programName), join(folder, 'packed.deb'), ['-Znone'])
    await run('dpkg-deb', ['-x', 'packed.deb', 'root'], { cwd: folder })
  })

  it('takes at most 300 MB', async () => {
    const { stdout } = await run('dpkg-deb', ['-f', 'packed.deb', 'Installed-Size'], { cwd: folder })
    expect(Number.parseInt(stdout, 10) * 1_024).toBeLessThanOrEqual(300e6)
  })

  it('signs in, sells, reports, draws a ticket and backs up with its own files', async () => {
    const ada = user('ada')
    const { terminal, endpoints, url } = await ada.start()
    expect(await (await fetch(url)).text()).toContain('<div id="root">')
    const keys = connect({ endpoints, namespace: defaultNamespace, seed: 'test', log: noLog })
    await openSmallHouse(keys).finally(() => keys.close())
    await terminal.session.signIn(admin)
    const ids = newSale()
    await vi.waitFor(() => terminal.selling.hold({ ...ids, wanted: seats(0) }), 10_000)
    await terminal.selling.commit({ ...ids, payments: cash(40_00) })

    const { base64 } = await terminal.paper.pdf({ orderId: ids.orderId, what: 'tickets' })
    expect(atob(base64)).toMatch(/^%PDF.*Inter/s)
    const report = JSON.parse(await ada.ask('report', 'overview', '--until', '2999-01-01', '--json'))
    expect(report.rows).toMatchObject([{ tickets: 1, gross: 40_00 }])
    const backup = await ada.ask('backup', join(folder, 'house.db'), '--json')
    expect(JSON.parse(backup.split('\n').at(-1) ?? '')).toMatchObject({ ok: true })
    expect(await readdir(join(folder, 'ada'))).toEqual(['.local'])
  })

  it('installs an update, restarts as that version, and goes back when its folder is deleted', async () => {
    const bob = user('bob')
    const { terminal, url, stop } = await bob.start()
    await terminal.updates.lookIn({ source: await newerRelease() })
    await terminal.updates.install({})
    await vi.waitFor(
      async () => {
        const window = await openWindow(url)
        const welcome = await window.terminal.system.welcome().finally(window.close)
        expect(welcome).toMatchObject({ version: '99.0.0', empty: false })
      },
      { timeout: 40_000, interval: 500 },
    )
    await stop()
    expect(await readdir(join(bob.dataDir, 'updates'))).toEqual(['before-99.0.0.db'])
    expect(await readdir(bob.dataDir)).not.toContain('run.json')
    expect(await bob.ask('--version')).toBe('99.0.0')
    await rm(join(bob.dataDir, 'versions/99.0.0'), { recursive: true })
    expect(await bob.ask('--version')).toBe(version)
  }, 120_000)

  it('refuses the data folder of a newer package in words, and leaves it alone', async () => {
    const eve = user('eve')
    await mkdir(eve.dataDir, { recursive: true })
    await writeFile(join(eve.dataDir, 'terminal.json'), '{"v":99}')
    await expect(eve.ask('--headless')).rejects.toThrow(/written by a newer version.*Install that version/)
    expect(await readdir(eve.dataDir)).toEqual(['terminal.json'])
  })
})

it.skipIf(process.platform === 'win32')(
  'npm’s tarball gives a command with subcommands (Windows needs a shell for npm)',
  async () => {
    await run('npm', ['pack', '--pack-destination', folder], { cwd: inProject() })
    const tarball = join(folder, `${programName}-${version}.tgz`)
    await run('npm', ['install', '-g', '--prefer-offline', '--prefix', join(folder, 'npm'), tarball], {
      cwd: folder,
    })
    const ask = async (...args: string[]) => (await run(join(folder, 'npm/bin', programName), args)).stdout
    expect(await ask('--help')).toMatch(/^ticketcd-box-office \[flags\]/)
    for (const name of ['audit', 'backup', 'restore', 'report', 'query'])
      expect(await ask(name, '--help')).toContain(`ticketcd-box-office ${name} `)
  },
  180_000,
)
