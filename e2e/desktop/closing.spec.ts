import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { readRunning } from '../../electron/cluster/data-folder/index'
import { brokenLine } from '../drivers/broken-line'
import { appOf, chooseInMenu, closeWindow, exitOf, systemDialogs } from '../drivers/electron-main'
import { inMain, windowOf } from '../drivers/in-main'
import { npmStart } from '../drivers/npm-start'
import { testFolder } from '../drivers/saved-file'
import { expect, test } from '../fixtures'
import { inSoak, onlyIn } from '../hosts'
import { CounterPage, openCounter } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

const reason = 'a browser closes and reloads its own windows'
const desktop = onlyIn('desktop', reason, inSoak)

test(
  'the till running the nodes prompts before closing its last window, and remembers the window position',
  desktop,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1, endsWithLastWindow: true })
    const counter = await openCounter(till)
    const { page } = counter
    const app = appOf(page)
    const exit = exitOf(app)
    const place = { x: 40, y: 30, width: 1_000, height: 700 }
    await (await windowOf(app, page))((window, place) => window.setBounds(place), place)
    await counter.openEvent('The Salt Road')
    await page.keyboard.press('F1')
    await expect.poll(() => counter.seatsHeld()).toHaveLength(1)
    const held = await counter.seatsHeld()

    await test.step('seats held in a closed window can be recovered in another window', async () => {
      const second = await openCounter(till)
      await second.openEvent('The Salt Road')
      await second.page.keyboard.press('F1')
      await expect.poll(() => second.seatsHeld()).toHaveLength(1)
      await Promise.all([second.page.waitForEvent('close'), closeWindow(second.page)])
    })

    // Quitting asks for confirmation first. Enter answers the prompt and does not sell the basket behind it.
    const other = await till.openWindow()
    await new SignInPage(other).ready()
    // Either window may be the last to close.
    await (await windowOf(app, other))((window, place) => window.setBounds(place), place)
    await chooseInMenu(app, 'Quit')
    await expect(page.getByRole('button', { name: 'Keep it open' })).toBeFocused()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('alertdialog')).toBeHidden()
    expect(await counter.seatsHeld()).toEqual(held)
    await expect(counter.lastSale).toBeHidden()
    expect(other.isClosed()).toBe(false)

    async function quit(on: Page, name: string) {
      await chooseInMenu(app, 'Quit')
      await Promise.all([on.waitForEvent('close'), on.getByRole('button', { name }).dispatchEvent('click')])
    }
    await quit(page, 'Run in the background')
    await expect.poll(() => other.isClosed()).toBe(true)
    const [back] = await Promise.all([app.waitForEvent('window'), chooseInMenu(app, 'New window')])
    await new SignInPage(back).signInAs('cashier')
    await back.getByRole('button', { name: /Ctrl ↑/ }).click()
    await expect(
      back.getByRole('button', { name: 'Recall the basket for From a closed window' }),
    ).toHaveCount(2)
    expect(await (await windowOf(app, back))(window => window.getBounds())).toEqual(place)
    await back.keyboard.press('Escape')
    const again = new CounterPage(back)
    await again.openEvent('Night Freight')
    for (const key of ['F1', 'F9']) await back.keyboard.press(key)
    await expect(again.tender).toContainText('into the card terminal')
    await chooseInMenu(app, 'Quit')
    await expect(back.getByRole('alertdialog')).toContainText('A card payment is still pending')
    await back.getByRole('button', { name: 'Keep it open' }).click()
    await expect(back.getByRole('alertdialog')).toBeHidden()
    await quit(back, 'Stop all tills')
    expect(await exit).toBe(0)
    expect(await readRunning(till.dataDir)).toBeUndefined()
  },
)

test(
  'Cmd+Q and the Dock prompt before quitting, even in the background, but a signal never does',
  desktop,
  async ({ startTill }) => {
    const till = await startTill({ nodes: 1, endsWithLastWindow: true })
    const page = await till.openWindow()
    await expect(page.getByRole('button', { name: 'Restore a backup…' })).toBeVisible()
    const app = appOf(page)
    const exit = exitOf(app)
    // This is the call that Cmd+Q and the Dock make on a Mac.
    const quit = () => inMain(app, ({ app }) => app.quit())

    await quit()
    await Promise.all([
      page.waitForEvent('close'),
      page.getByRole('button', { name: 'Run in the background' }).dispatchEvent('click'),
    ])
    await expect.poll(() => inMain(app, ({ BaseWindow }) => BaseWindow.getAllWindows().length)).toBe(0)
    const [asking] = await Promise.all([app.waitForEvent('window'), quit()])
    await asking.getByRole('button', { name: 'Keep it open' }).click()
    await expect(asking.getByRole('alertdialog')).toBeHidden()

    process.kill(till.pid, 'SIGTERM')
    expect(await exit).toBe(0)
    expect(await readRunning(till.dataDir)).toBeUndefined()
  },
)

test('a system shutdown does not wait for the prompt to be answered', desktop, async ({ startTill }) => {
  const page = await (await startTill({ nodes: 1, endsWithLastWindow: true })).openWindow()
  await expect(page.getByRole('button', { name: 'Restore a backup…' })).toBeVisible()
  const app = appOf(page)
  const exit = exitOf(app)
  await inMain(app, ({ app }) => app.quit())
  await expect(page.getByRole('button', { name: 'Keep it open' })).toBeVisible()
  await inMain(app, ({ powerMonitor }) => void setTimeout(() => powerMonitor.emit('shutdown')))
  expect(await exit).toBe(0)
})

test(
  'the kiosk quits when its window closes, and prompts first if other tills depend on it',
  desktop,
  async ({ startTill }) => {
    const foyer = await startTill({ nodes: 1, demo: true, isWindow: true, endsWithLastWindow: true })
    const page = await foyer.openWindow()
    const app = appOf(page)
    const exit = exitOf(app)
    const dialogs = await systemDialogs(app)
    expect(await inMain(app, ({ Menu }) => Menu.getApplicationMenu())).toBeNull()
    const counter = await startTill({ endpoints: foyer.endpoints })
    await new SignInPage(await counter.openWindow()).ready()

    await using staff = npmStart(['--data-dir', foyer.dataDir])
    await staff.says(/is using .* with --window\. Stop it, then try again/)
    expect(await staff.ended).toBe(1)

    await closeWindow(page)
    const reopened = app.waitForEvent('window')
    await dialogs.answer(/^Closing this window will stop all tills\./, 'Cancel')
    await expect((await reopened).getByText('Night Freight').first()).toBeVisible()
    await counter.stop()
    await inMain(app, ({ BrowserWindow }) => void setTimeout(() => BrowserWindow.getAllWindows()[0]?.close()))
    expect(await exit).toBe(0)
  },
)

test(
  'closing a window reveals an unsaved customer note and asks for confirmation',
  desktop,
  async ({ counter }) => {
    const { page } = counter
    const dialogs = await systemDialogs(appOf(page))
    const notes = page.getByLabel('Notes')
    await page.getByRole('link', { name: 'Customers' }).click()
    await page.getByLabel('Name, email or phone').fill('Ragnhild Tveit')
    await page.keyboard.press('Alt+n')
    await page.getByLabel('Phone').fill('030 5550177')
    await page.keyboard.press('Enter')
    await notes.fill('Likes the aisle')
    await page.getByRole('link', { name: 'Counter' }).click()
    await expect(notes).toBeHidden()

    await closeWindow(page)
    await dialogs.answer(/^You have unsaved changes\./, 'Cancel')
    await expect(notes).toHaveValue('Likes the aisle')
    await notes.fill('')

    // A visible form that does not save drafts also triggers the prompt.
    await page.evaluate('location.hash = "/customers"')
    await page.getByLabel('Name, email or phone').fill('')
    await page.keyboard.press('Alt+n')
    await page.getByLabel('Phone', { exact: true }).pressSequentially('030', { delay: 120 })
    await closeWindow(page)
    await dialogs.answer(/^You have unsaved changes\./, 'Cancel')
    // There is no prompt if nothing has changed.
    await page.getByLabel('Phone', { exact: true }).fill('')
    await Promise.all([page.waitForEvent('close'), closeWindow(page)])
  },
)

test(
  'an unsaved seating plan triggers a prompt on close, and survives a shutdown',
  desktop,
  async ({ till, startTill }) => {
    await using line = await brokenLine(till.endpoints)
    const options = { endpoints: [line.proxy.address], dataDir: await testFolder('till-') }
    const first = await startTill(options)
    const { page } = await openCounter(first, 'manager')
    const dialogs = await systemDialogs(appOf(page))
    const exit = exitOf(appOf(page))
    await page.evaluate('location.hash = "/manage/halls"')
    const name = page.getByRole('textbox', { name: 'Hall name' })
    const newHall = page.getByRole('button', { name: 'New hall' })
    await expect(name.or(newHall).first()).toBeVisible()
    if (!(await name.isVisible())) await newHall.click()
    await name.fill('Boathouse')
    await page.keyboard.press('Enter')
    await page.locator('textarea').fill('A-C 1-7')
    await expect(page.getByText('Capacity 21. No problems found.')).toBeVisible()
    const plan = new URL(page.url()).hash
    line.proxy.stall()
    await page.keyboard.press('Control+Enter')
    await expect(page.getByText(/^(Saving…|Not saved)$/)).toBeVisible()

    await closeWindow(page)
    await dialogs.answer(/^You have unsaved changes\./, 'Cancel')
    expect(page.isClosed()).toBe(false)
    process.kill(first.pid, 'SIGTERM')
    // Without its cluster, the till takes several seconds to exit, and the next launch has to wait for it.
    await expect
      .poll(async () => (await readRunning(options.dataDir))?.isEnding ?? page.isClosed())
      .toBe(true)
    const { page: later } = await openCounter(
      await startTill({ ...options, endpoints: till.endpoints }),
      'manager',
    )
    expect(await exit).toBe(0)
    await later.evaluate(plan => location.assign(plan), plan)
    await expect(later.getByText('Your unsaved changes have been restored.')).toBeVisible()
    await expect(later.getByText('Capacity 21. No problems found.')).toBeVisible()
    await later.keyboard.press('Alt+t')
    await expect(later.locator('textarea')).toHaveValue('Stalls:\nA-C 1-7')
  },
)

test(
  'a page killed in the middle of a sale reloads and reports that the sale went through',
  desktop,
  async ({ till, startTill }) => {
    await using line = await brokenLine(till.endpoints)
    const own = await startTill({ endpoints: [line.proxy.address] })
    const counter = await openCounter(own)
    // Playwright abandons a page whose process has died, so use the main process to read the window and type into it.
    const window = await windowOf(appOf(counter.page), counter.page)
    const shown = () =>
      window(({ webContents }) =>
        webContents.isCrashed() ? '' : webContents.executeJavaScript('document.body.innerText'),
      )
    const kill = async (whileDead?: () => Promise<unknown>) => {
      await window(window => {
        const { webContents } = window
        const loaded = new Promise(resolve => webContents.once('did-finish-load', () => resolve(undefined)))
        Reflect.set(window, 'loadedAgain', loaded)
        process.kill(webContents.getOSProcessId(), 'SIGKILL')
      })
      await whileDead?.()
      await window(window => Reflect.get(window, 'loadedAgain'))
    }
    await counter.openEvent('The Big Céilí')
    line.proxy.stall('requests')
    for (const key of ['F1', 'F1', '3', '0', 'Enter']) await counter.page.keyboard.press(key)
    await expect.poll(() => readFile(join(own.dataDir, 'journal.ndjson'), 'utf8')).toContain('"t":"begin"')
    await kill(() => line.proxy.resume())
    await expect.poll(shown).toMatch(/Sale completed.*T\d\d-\d{6}/s)

    await kill()
    await expect.poll(shown).toContain('The Big Céilí')
    await window(({ webContents }) => {
      for (const keyCode of ['F1', 'Enter'])
        for (const type of ['keyDown', 'keyUp'] as const) webContents.sendInputEvent({ type, keyCode })
    })
    await expect.poll(shown).toMatch(/T\d\d-000002/)
  },
)
