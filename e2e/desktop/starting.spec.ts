import { spawnSync } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { chromium } from '@playwright/test'
import { readRunning } from '../../electron/cluster/data-folder/index'
import { kill } from '../../electron/platform/os/processes'
import { installedElectron } from '../../resources/start/runtime.mjs'
import { atHandSpeed } from '../drivers/hand-speed'
import { npmStart } from '../drivers/npm-start'
import { testFolder } from '../drivers/saved-file'
import { expect, test } from '../fixtures'
import { onlyIn } from '../hosts'
import { CounterPage } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

const desktop = onlyIn('desktop', 'it starts Electron')
const debugging = '--remote-debugging-port=0'

async function windowsOf(start: ReturnType<typeof npmStart>) {
  const address = await start.says(/DevTools listening on ws:(\/\/[^/]+)\//)
  // Playwright can hang on a page that starts loading while it is connecting.
  const listed = async () => (await fetch(`http:${address}/json/list`)).text()
  await expect.poll(listed, { timeout: 90_000 }).toContain('"title": "TickETCD')
  const browser = await chromium.connectOverCDP(`http:${address}`, { timeout: 90_000 })
  return () => browser.contexts()[0]?.pages() ?? []
}

test(
  'npm start opens a window where a cashier can sell, without contacting any server',
  desktop,
  async () => {
    const dataDir = await testFolder('till-')
    const netLog = join(dataDir, 'net-log.json')
    const flags = ['--data-dir', dataDir, '--demo', '--nodes', '1']
    await using first = npmStart([...flags, debugging, `--log-net-log=${netLog}`])
    const pages = await windowsOf(first)
    const [page] = pages()
    if (!page) throw new Error('The window is gone')
    await new SignInPage(page).signInAs('cashier')
    const counter = new CounterPage(atHandSpeed(page))
    // This till uses the real clock, so sell the last night of the run, which is always in the future.
    await page
      .getByRole('option', { name: /, The Salt Road,/ })
      .last()
      .click()
    await expect(page.getByLabel('Go to section')).toBeVisible()
    for (const key of ['F1', 'Enter']) await page.keyboard.press(key)
    await counter.orderNumber()

    await test.step('an invalid flag produces a readable error', async () => {
      await using wrong = npmStart([...flags, '--nodes', '2'])
      await wrong.says(/--nodes takes 1, 3 or 5, not "2"\./)
      expect(await wrong.ended).toBe(1)
    })

    await test.step('a second launch opens another window in the first instance', async () => {
      await using second = npmStart(flags)
      expect(await second.ended).toBe(0)
      await expect.poll(() => pages().length).toBe(2)
    })

    expect(await first.stop()).toBe(0)
    expect(await readRunning(dataDir)).toBeUndefined()
    const { events } = JSON.parse(await readFile(netLog, 'utf8'))
    expect(JSON.stringify(events).match(/(https?|wss?):\/\/[^"]+|wpad/g)).toBeNull()
  },
)

test(
  'npm start reports when it cannot open a window, and falls back to the browser host',
  desktop,
  async () => {
    test.skip(
      process.platform !== 'linux',
      'it breaks the display and the page’s process as only Linux allows',
    )
    const folder = await testFolder('broken-')
    const browser = join(folder, 'browser')
    await writeFile(browser, '#!/bin/sh\necho "$@" > "$0.args"\n', { mode: 0o755 })
    // An explicitly configured runtime is first tried with GPU acceleration.
    const env = {
      ELECTRON_OVERRIDE_DIST_PATH: dirname(installedElectron()?.command ?? ''),
      TICKETCD_BROWSER: browser,
    }
    const flags = (dataDir: string) => ['--data-dir', dataDir, '--endpoints', 'http://127.0.0.1:1']
    async function expectBrowser(start: ReturnType<typeof npmStart>, dataDir: string, said: RegExp) {
      await start.says(said)
      await expect
        .poll(() => readFile(`${browser}.args`, 'utf8').catch(String), { timeout: 90_000 })
        .toContain(dataDir)
      expect(await readRunning(dataDir)).toMatchObject({ host: 'browser' })
    }

    await test.step('an unavailable display', async () => {
      const dataDir = join(folder, 'no-display')
      await using start = npmStart(flags(dataDir), { ...env, DISPLAY: ':4711', WAYLAND_DISPLAY: '' })
      await expectBrowser(start, dataDir, /opens in a browser\. The display .* For the desktop window/)
    })

    await test.step('a page that keeps crashing', async () => {
      const dataDir = join(folder, 'dying')
      await using start = npmStart(flags(dataDir), env)
      const killing = setInterval(() => killPagesOf(dataDir), 500)
      const said = /without the graphics card.*opens in a browser\. Electron exited with/s
      await expectBrowser(start, dataDir, said).finally(() => clearInterval(killing))
      await start.says(/The page keeps breaking down.*status 69/s)
    })
  },
)

/** Kills the renderer processes (those with a compositor thread) of the application that uses this data folder. */
async function killPagesOf(dataDir: string): Promise<void> {
  const running = await readRunning(dataDir)
  if (running?.host !== 'desktop') return
  const { stdout } = spawnSync('ps', ['-eL', '-o', 'pid=,ppid=,comm='], { encoding: 'utf8' })
  const threads = stdout.split('\n').map(line => line.trim().split(/ +/))
  const parents = new Map(threads.map(([pid, parent]) => [Number(pid), Number(parent)]))
  const isOurs = (pid = 0): boolean => pid > 1 && (pid === running.pid || isOurs(parents.get(pid)))
  for (const [pid, , name] of threads)
    if (name === 'Compositor' && isOurs(parents.get(Number(pid)))) kill(Number(pid), 'SIGKILL')
}
