import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expectAccessible } from '../drivers/accessible'
import { brokenLine } from '../drivers/broken-line'
import { type TillDriver, temporaryDataDir } from '../drivers/till'
import { expect, test } from '../fixtures'
import { inSoak, onlyIn } from '../hosts'
import { CounterPage, openCounter } from '../pages/counter-page'
import { OrdersPage } from '../pages/orders-page'
import { SignInPage } from '../pages/sign-in-page'

/** Kills the till during a sale (two adults, paid with €30) that has not reached the cluster. */
async function dieInSale(
  till: TillDriver,
  line: Awaited<ReturnType<typeof brokenLine>>,
): Promise<CounterPage> {
  const counter = await openCounter(till)
  await counter.openEvent('The Big Céilí')
  line.proxy.stall('requests')
  for (const key of ['F1', 'F1', '3', '0', 'Enter']) await counter.page.keyboard.press(key)
  await expect.poll(() => readFile(join(till.dataDir, 'journal.ndjson'), 'utf8')).toContain('"t":"begin"')
  await till.kill()
  line.proxy.cut()
  await line.proxy.resume()
  return counter
}

test(
  'after a crash during an uncommitted sale, every window shows the amount to refund until one acknowledges it',
  inSoak,
  async ({ till, startTill }, { project }) => {
    await using line = await brokenLine(till.endpoints)
    const folder = await temporaryDataDir()
    const options = { endpoints: [line.proxy.address], dataDir: folder.dataDir }
    const { page: old } = await dieInSale(await startTill(options), line)

    const again = await startTill(options)
    const fresh = await openCounter(again)
    // A browser page reconnects to its till automatically, but a desktop window closes when the till dies.
    const isOpen = project.metadata.host === 'browser'
    if (isOpen) await new SignInPage(old).signInAs('manager')
    const other = isOpen ? new CounterPage(old) : await openCounter(again, 'manager')

    for (const counter of [fresh, other]) {
      const told = counter.basket.getByRole('alert', { name: 'Not sold: the till was interrupted' })
      await expect(told).toContainText('2 tickets · The Big Céilí')
      await expect(told).toContainText('Return €30.00')
      await expect(counter.basket).toContainText('The basket is empty')
    }
    await expectAccessible(fresh.page)
    await other.basket.getByRole('button', { name: 'Money returned' }).click()
    for (const counter of [fresh, other]) await expect(counter.basket.getByRole('alert')).toBeHidden()
    await again.stop()
    await folder.remove()
  },
)

test(
  'a refund interrupted by a crash is reported once, on the page that was waiting for it, and not again at the counter',
  onlyIn('browser', 'a window of the desktop ends with its till', inSoak),
  async ({ till, startTill }) => {
    await using line = await brokenLine(till.endpoints)
    const folder = await temporaryDataDir()
    const options = { endpoints: [line.proxy.address], dataDir: folder.dataDir }
    const first = await startTill(options)
    const counter = await openCounter(first, 'manager')
    const { page } = counter
    await counter.openEvent('The Big Céilí')
    for (const key of ['F1', 'Enter']) await page.keyboard.press(key)
    const number = await counter.orderNumber()
    const orders = new OrdersPage(page)
    await orders.open()
    await orders.openOrder(number)
    const stalled = line.proxy.stallAt(/"refunds":\[\{/)
    await page.keyboard.press('Alt+r')
    await orders.confirm.click()
    await stalled
    await first.kill()
    line.proxy.cut()
    await line.proxy.resume()

    const again = await startTill(options)
    const other = await openCounter(again)
    const notice = other.basket.getByRole('alert', { name: 'Not refunded' })
    await expect(notice).toBeVisible()
    await new SignInPage(page).signInAs('manager')
    await expect(orders.acts).toContainText('It did not go through')
    await expect(notice).toBeHidden()
    await again.stop()
    await folder.remove()
  },
)

test(
  'a cash refund that the cashier has already seen is not reported again after a crash',
  inSoak,
  async ({ till, startTill }) => {
    const folder = await temporaryDataDir()
    const options = { endpoints: till.endpoints, dataDir: folder.dataDir }
    const first = await startTill(options)
    const counter = await openCounter(first, 'manager')
    const { page } = counter
    await counter.openEvent('The Big Céilí')
    for (const key of ['F1', 'Enter']) await page.keyboard.press(key)
    const number = await counter.orderNumber()
    const orders = new OrdersPage(page)
    await orders.open()
    await orders.openOrder(number)
    await page.keyboard.press('Alt+r')
    await orders.confirm.click()
    await expect
      .poll(() => readFile(join(folder.dataDir, 'journal.ndjson'), 'utf8'))
      .toMatch(/"t":"step-done".*\n(.*\n)*.*"t":"told"/)
    await first.kill()

    const again = await startTill(options)
    const next = await openCounter(again)
    await next.openEvent('The Big Céilí')
    await expect(next.basket.getByRole('alert', { name: 'Refunded' })).toBeHidden()
    await again.stop()
    await folder.remove()
  },
)

test(
  'an open page reloads and carries on when its till restarts with a newer build',
  onlyIn('browser', 'a window of the desktop ends with its build', inSoak),
  async ({ till, startTill }) => {
    const folder = await temporaryDataDir()
    const options = { endpoints: till.endpoints, dataDir: folder.dataDir }
    const first = await startTill(options)
    const page = await first.openWindow()
    await new SignInPage(page).ready()
    await first.kill()
    // The first response from the restarted till refers to a script from a newer build.
    let isNewer = true
    await page.route(
      url => url.pathname === '/',
      async route => {
        if (!isNewer) return route.continue()
        const response = await route.fetch().catch(() => undefined)
        // Continuing could reach a till that has started in the meantime.
        if (!response) return route.abort()
        isNewer = false
        await route.fulfill({ response, body: (await response.text()).replaceAll('first-', 'newer-') })
      },
    )
    const loaded = page.waitForEvent('load')
    const second = await startTill(options)
    await loaded
    await new SignInPage(page).signInAs('cashier')
    await second.stop()
    await folder.remove()
  },
)
