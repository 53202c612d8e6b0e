import { expectAccessible } from '../drivers/accessible'
import { nodePids } from '../drivers/nodes'
import { expect, test } from '../fixtures'
import { type CounterPage, openCounter } from '../pages/counter-page'

const event = 'The Big Céilí'
const seated = 'The Salt Road'

const sellOne = async (counter: CounterPage, before?: string) => {
  await counter.page.keyboard.press('F1')
  await counter.page.keyboard.press('Enter')
  return counter.orderNumber(before)
}

test('row 24: sales continue with one of three nodes down, stop with a message without a quorum, and resume automatically', async ({
  startTill,
}) => {
  test.skip(process.platform === 'win32', 'a process cannot be frozen there')
  const till = await startTill({ demo: true })
  const counter = await openCounter(till)
  const { page } = counter
  await counter.openEvent(event)
  let last = await sellOne(counter)

  const [one = 0, two = 0] = await nodePids(till.dataDir)
  process.kill(one, 'SIGKILL')
  last = await sellOne(counter, last)

  // A customer is being served when the second node dies.
  await counter.openEvent(seated)
  // A hold sent to the dead node may have an unknown outcome, in which case the cashier starts again.
  await expect(async () => {
    await counter.empty()
    await page.keyboard.press('F1')
    await expect.poll(() => counter.seatsHeld(), { timeout: 4_000 }).toHaveLength(1)
  }).toPass()
  const frozen = [...new Set([...(await nodePids(till.dataDir)).filter(pid => pid !== one), two])].slice(0, 2)
  for (const pid of frozen) process.kill(pid, 'SIGSTOP')
  const banner = page
    .getByRole('alert')
    .filter({ hasText: 'Sales have stopped: the venue’s data cannot be reached' })
  await expect(banner).toBeVisible()
  await expect(banner).toContainText(/Since \d\d:\d\d:\d\d\./)

  await test.step('nothing is sold, and the tender panel itself explains why', async () => {
    await expect(page.getByText(/Last updated \d+ s ago\. Availability may have changed/)).toBeVisible()
    await expect(counter.pay).toBeDisabled()
    await expect(counter.pay).toContainText(/Sales have stopped\s*since \d\d:\d\d/)
    for (const key of ['F1', 'Enter', 'F9', 'F10']) await page.keyboard.press(key)
    expect(await counter.seatsHeld()).toHaveLength(1)
    await counter.expectTotal('€38.00')
  })

  await test.step('reads still work', async () => {
    await counter.goToRow('Balcony, row T')
    await expect(counter.seat('2')).toBeAttached()
    await counter.search('night')
    await expect(counter.eventRow(event)).toBeHidden()
    await expect(counter.eventRow('Night Freight')).toBeVisible()
    await page.getByRole('button', { name: 'Clear search' }).click()
    await expectAccessible(page)
  })

  for (const pid of frozen) process.kill(pid, 'SIGCONT')
  await expect(banner).toBeHidden()
  // Sales resume automatically, and the seat is still held for the customer.
  await page.evaluate('document.activeElement?.blur()')
  await expect(counter.pay).toBeEnabled()
  await page.keyboard.press('Enter')
  await counter.orderNumber(last)
  await counter.page.close()
})
