/**
 * `npm run figures:install` measures the time from installing the .deb in `dist` to making a sale in the demo as an
 * ordinary user. It then removes the package, reinstalls it and counts the orders. The script needs root, and leaves the
 * package uninstalled.
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { chown, mkdtemp, readdir, rm } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { programName } from '../../electron/platform/installation'
import { launchBrowser } from '../drivers/browser-host'
import { atHandSpeed } from '../drivers/hand-speed'
import { CounterPage } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

const deb = (existsSync('dist') ? await readdir('dist', { recursive: true }) : []).findLast(name =>
  name.endsWith('.deb'),
)
if (!deb) throw new Error('Run npm run package first.')
if (existsSync(`/opt/${programName}`))
  throw new Error('The package is in use here. Measure on another computer.')
const nobody = 65_534
const home = await mkdtemp(join(tmpdir(), 'Für die Kasse '))
await chown(home, nobody, nobody)
const asUser = {
  uid: nobody,
  gid: nobody,
  cwd: home,
  env: { HOME: home, PATH: '/usr/bin:/bin', TICKETCD_DISCOVERY: 'off' },
}
const dpkg = (...args: string[]) => execFileSync('dpkg', args, { encoding: 'utf8' })
const orders = () =>
  execFileSync(programName, ['audit', '--json'], { ...asUser, encoding: 'utf8' }).match(/"orders":(\d+)/)?.[1]
const print = (line: string) => process.stdout.write(`${line}\n`)

print(`load ${loadavg()[0]?.toFixed(2)}`)
const begun = performance.now()
const reached = (step: string) => print(`${((performance.now() - begun) / 1_000).toFixed(1)} s  ${step}`)
dpkg('--install', join('dist', deb))
reached('installed')
const till = spawn(programName, ['--headless'], { ...asUser, stdio: ['ignore', 'pipe', 'inherit'] })
const ended = once(till, 'exit')
const [[line], browser] = await Promise.all([once(createInterface(till.stdout), 'line'), launchBrowser()])
try {
  const page = atHandSpeed(await browser.newPage({ locale: 'en-GB' }))
  await page.goto(JSON.parse(line).url)
  await page.getByRole('button', { name: 'Load demo venue' }).click()
  reached('first screen')
  await new SignInPage(page).signInAs('cashier')
  const counter = new CounterPage(page)
  await counter.openEvent('Night Freight')
  for (const key of ['F1', 'F1', 'Enter']) await page.keyboard.press(key)
  reached(`sold ${await counter.orderNumber()}`)
  print(
    `installed size: ${Math.round(Number(dpkg('--field', join('dist', deb), 'Installed-Size')) * 0.001024)} MB`,
  )
  const before = orders()
  till.kill()
  await ended
  dpkg('--purge', programName)
  dpkg('--install', join('dist', deb))
  print(`orders before the package was removed: ${before}, and after it was installed again: ${orders()}`)
} finally {
  till.kill()
  await Promise.all([ended, browser.close()])
  dpkg('--purge', programName)
  await rm(home, { recursive: true })
}
