import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { chmod, link, mkdtemp, readdir, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { version } from '../../../package.json'
import { startVirtualDisplay } from '../../../resources/start/display.mjs'
import { installedElectron } from '../../../resources/start/runtime.mjs'
import { programName } from '../../platform/installation'
import { buildTarget } from '../../platform/os'
import { ensureBuilt } from '../testing/built'
import { copyOldPackage, hasOldPackage } from '../testing/packages/old-package'
import { linkAsVersion, offer } from '../testing/packages/releases'
import { admin, ordinaryUser, ownFolder, patiently } from '../testing/packages/user'
import { soaking } from '../testing/seed'
import { cash, newSale, seats } from '../testing/terminal'
import { openWindow } from '../testing/window'
import { inProject } from './application'
import { makeDeb } from './debian'
import { isForTests, runtimeOf } from './desktop'
import { layOutLinux, testMark } from './linux'

vi.setConfig({ testTimeout: 600_000, hookTimeout: 600_000 })

const run = promisify(execFile)
const electron = installedElectron()
const hasTools = await run('sh', ['-c', 'which dpkg-deb && which Xvfb && which xdotool']).then(
  Boolean,
  () => false,
)
const runtime = electron && hasTools ? await runtimeOf(electron.command) : undefined
let folder: string

beforeAll(async () => {
  await ensureBuilt()
  folder = await mkdtemp(join(tmpdir(), 'Für die Kasse é '))
  await chmod(folder, 0o755)
})
afterAll(() => rm(folder, { recursive: true, force: true }))

describe.skipIf(!runtime)('the Linux packages (only with Electron, dpkg-deb, Xvfb and xdotool)', () => {
  const installed = (...parts: string[]) => join(folder, 'root/opt', programName, ...parts)
  let thisRelease: string
  let display: Record<string, string>
  const user = (name: string, command = join(folder, 'root/usr/bin', programName)) =>
    ordinaryUser(join(folder, name), command, display)

  beforeAll(async () => {
    const laidOut = join(folder, 'release', programName)
    await layOutLinux(laidOut, runtime)
    thisRelease = await offer(laidOut, version)
    await makeDeb(laidOut, join(folder, 'packed.deb'), ['-Znone'])
    await run('dpkg-deb', ['-x', 'packed.deb', 'root'], { cwd: folder })
    // These tests send real key presses, which must not reach other tests' windows.
    const own = await startVirtualDisplay()
    display = own?.env ?? {}
    return own?.stop
  })

  it('include Electron with its fuses and sandbox helper, fit in 700 MB, and are marked if it is not the version we ship', async () => {
    const program = await readFile(installed('desktop', programName))
    // https://github.com/electron/fuses
    const mark = 'dL7pKGdnNz796PbbjQWNKmHXBZaB9tsX'
    const at = program.indexOf(mark) + mark.length + 2
    const [runAsNode, cookieEncryption, nodeOptions, inspect, asarIntegrity, onlyAsar, , fileProtocol] =
      program.toString('latin1', at, at + 8)
    expect([runAsNode, cookieEncryption, asarIntegrity, onlyAsar].join('')).toBe('1111')
    expect([nodeOptions, inspect, fileProtocol].join('')).toBe('000')
    expect((await stat(installed('desktop/resources/app.asar'))).size).toBeLessThan(30e6)

    const deb = async (...args: string[]) =>
      (await run('dpkg-deb', args, { cwd: folder, maxBuffer: 1e7 })).stdout
    expect(await deb('-c', 'packed.deb')).toMatch(/^-rwsr-xr-x root\/root .*\/desktop\/chrome-sandbox$/m)
    expect(Number(await deb('-f', 'packed.deb', 'Installed-Size')) * 1_024).toBeLessThanOrEqual(700e6)
    expect(existsSync(installed(testMark))).toBe(isForTests(runtime))
    expect((await deb('-f', 'packed.deb', 'Version')).includes('for.tests')).toBe(isForTests(runtime))
  })

  if (soaking)
    it.skipIf(!hasOldPackage)(
      'update a 0.10.0 package, after which the user can sell, export and back up in the new window (not in a shallow clone)',
      async () => {
        await copyOldPackage(join(folder, 'old'))
        const ada = await user('ada', join(folder, 'old', programName))
        expect(await ada.ask('--version')).toBe('0.10.0')
        const till = ada.start()
        const { terminal } = await till.setUp()
        await terminal.updates.lookIn({ source: thisRelease })
        await terminal.updates.install({})

        const { page, commandLine, pageStatus } = await till.nextDesktop()
        expect(commandLine).toContain(join(ada.dataDir, 'versions', version, 'desktop', programName))
        // The renderer runs as an unprivileged user, with a system call filter, in its own namespace.
        for (const line of [/^Uid:\t[1-9]/m, /^Seccomp:\t2$/m, /^NSpid:\t\d+\t\d+/m])
          expect(pageStatus).toMatch(line)

        const follow = (name: string) => page.getByRole('link', { name }).first().click()
        await follow('Counter')
        await page.getByRole('option', { name: /A Recital/ }).click()
        await page.getByRole('heading', { level: 1, name: 'A Recital' }).waitFor()
        await page.keyboard.press('F1')
        await page.getByRole('button', { name: /Exact cash.*€40.00/ }).click()
        await page.getByRole('status', { name: 'Last sale' }).getByText('T01-000001').waitFor()

        await follow('Reports')
        await page
          .getByRole('navigation', { name: 'Reports' })
          .getByRole('link', { name: 'Sales', exact: true })
          .click()
        await page.getByLabel('Group by').selectOption('Payment method')
        await page.getByRole('row', { name: /Cash.*€40.00/ }).waitFor()
        await page.getByRole('button', { name: 'Export' }).click()
        await page.getByRole('menuitem', { name: 'Table as CSV' }).click()
        const saved = await vi.waitFor(async () => {
          const name = (await readdir(ada.home)).find(each => each.endsWith('.csv'))
          if (name !== undefined) return join(ada.home, name)
          await pressSave(display)
          throw new Error('The save dialog has saved nothing.')
        }, patiently)
        await expect.poll(() => readFile(saved, 'utf8'), patiently).toMatch(/^Cash,1,40\.00/m)

        await follow('Cluster')
        await follow('Backups')
        await page.getByRole('button', { name: 'Back up and verify now' }).click()
        await page.getByRole('cell', { name: 'no errors' }).first().waitFor()
        expect(JSON.parse((await ada.ask('audit', '--json')).split('\n').at(-1) ?? '')).toMatchObject({
          ok: true,
          orders: 1,
        })
        expect(await till.stop()).toBe(0)
      },
    )

  it('install an update from the window, restart into that version, and roll back when its folder is deleted', async () => {
    const bob = await user('bob')
    const newer = join(folder, 'newer', programName)
    await linkAsVersion(installed(), newer, '99.0.0')
    const headless = bob.start('--headless')
    await (await headless.setUp()).terminal.updates.lookIn({ source: await offer(newer, '99.0.0') })
    await headless.stop()
    const versions = join(bob.dataDir, 'versions')
    await ownFolder(versions)
    for (const name of ['0.1.0', '0.2.0', 'draft-cut-short']) {
      await ownFolder(join(versions, name))
      await link(installed('desktop/resources/app.asar'), join(versions, name, 'app.asar'))
      await utimes(join(versions, name), 0, 0)
    }

    const till = bob.start()
    const { page, commandLine } = await till.nextDesktop()
    expect(commandLine).toContain(installed('desktop'))
    for (const name of ['Cluster', 'Tills']) await page.getByRole('link', { name }).first().click()
    await page.getByRole('button', { name: 'Install and restart' }).click()
    expect((await till.nextDesktop()).commandLine).toContain(join(versions, '99.0.0/desktop'))
    expect(await readdir(versions)).toEqual(['0.2.0', '99.0.0'])
    expect(await till.stop()).toBe(0)
    expect(await readdir(bob.dataDir)).not.toContain('run.json')
    expect(await bob.ask('--version')).toBe('99.0.0')
    await rm(join(versions, '99.0.0'), { recursive: true })
    expect(await bob.ask('--version')).toBe(version)
  })

  it('sell, report, render a ticket, back up and restart without Electron, and fall back to the browser if it cannot start', async () => {
    const broken = join(folder, 'broken', programName)
    await linkAsVersion(installed(), broken, version)
    await rm(join(broken, 'desktop/libffmpeg.so'))
    const cleo = await user('cleo', join(broken, programName))
    const till = cleo.start('--headless')
    const { terminal, address } = await till.setUp()
    expect(await (await fetch(address)).text()).toContain('<div id="root">')
    await terminal.session.signIn(admin)
    const ids = newSale()
    await vi.waitFor(() => terminal.selling.hold({ ...ids, wanted: seats(0) }), patiently)
    await terminal.selling.commit({ ...ids, payments: cash(40_00) })
    const { base64 } = await terminal.paper.pdf({ orderId: ids.orderId, what: 'tickets' })
    expect(atob(base64)).toMatch(/^%PDF.*Inter/s)
    const report = JSON.parse(await cleo.ask('report', 'overview', '--until', '2999-01-01', '--json'))
    expect(report.rows).toMatchObject([{ tickets: 1, gross: 40_00 }])
    const backup = await cleo.ask('backup', join(cleo.home, 'house.db'), '--json')
    expect(JSON.parse(backup.split('\n').at(-1) ?? '')).toMatchObject({ ok: true })
    expect(await readdir(cleo.home)).toEqual(['.local', 'house.db'])

    const browser = join(folder, 'browser')
    const opened = join(cleo.home, 'opened')
    await writeFile(browser, '#!/bin/sh\necho "$1" >"$HOME/opened"\n', { mode: 0o755 })
    const whole = await user('cleo')
    const noSandbox = { TICKETCD_ELECTRON_FLAGS: '--disable-namespace-sandbox --disable-setuid-sandbox' }
    for (const [who, args, env, said] of [
      [cleo, [], {}, /opens in a browser\. The library libffmpeg\.so is missing/],
      [whole, [], noSandbox, /opens in a browser\. .*sandbox.*install the \.deb/],
      [whole, [], { DISPLAY: join(folder, 'no such display') }, /opens in a browser/],
      [cleo, ['--port', '0'], {}, /^TickETCD Box Office is already running/],
    ] as const) {
      expect((await who.run([...args], { ...env, TICKETCD_BROWSER: browser })).stderr).toMatch(said)
      expect(await readFile(opened, 'utf8')).toMatch(/^--app=/)
      await rm(opened)
    }
    expect((await whole.run([], { DISPLAY: '' })).stderr).toContain('This computer has no display.')
    await expect(whole.run(['--dmeo'])).rejects.toMatchObject({
      code: 2,
      stderr: expect.stringContaining('--dmeo'),
    })

    // Simulate an update that another of this user's tills has already unpacked.
    const update = join(cleo.dataDir, 'versions/99.0.0')
    await ownFolder(update)
    await linkAsVersion(broken, update, '99.0.0')
    const archives = { [buildTarget]: { name: 'unpacked.tar', sha256: '' } }
    await writeFile(join(folder, 'latest.json'), JSON.stringify({ version: '99.0.0', archives }))
    await terminal.updates.lookIn({ source: folder })
    await terminal.updates.install({})
    await vi.waitFor(async () => {
      const window = await openWindow(address)
      const welcome = await window.terminal.system.welcome().finally(window.close)
      expect(welcome).toMatchObject({ version: '99.0.0', empty: false })
    }, patiently)
    await till.stop()
    expect(await readdir(join(cleo.dataDir, 'updates'))).toEqual(['before-99.0.0.db'])
    expect(till.said()).not.toContain('Electron')
  })

  it('reject a data folder from a newer package with an explanation, and leave it untouched', async () => {
    const eve = await user('eve')
    await ownFolder(eve.dataDir)
    await writeFile(join(eve.dataDir, 'terminal.json'), '{"v":99}')
    await expect(eve.ask('--headless')).rejects.toThrow(/written by a newer version.*Install that version/)
    expect(await readdir(eve.dataDir)).toEqual(['terminal.json'])
  })
})

/** Accepts the default name in the system's save dialog. Without a window manager, the dialog has to be focused explicitly. */
async function pressSave(display: Record<string, string>): Promise<void> {
  const focus = 'search --onlyvisible --name ^Save windowfocus --sync mousemove --window %1 300 26'
  const args = `${focus} key --window 0 alt+s`.split(' ')
  await run('xdotool', args, { env: { ...process.env, ...display } })
}

it.skipIf(process.platform === 'win32')(
  'the npm tarball provides a command with subcommands (Windows needs a shell for npm)',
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
)
