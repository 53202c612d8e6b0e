import type { Locator, Page } from '@playwright/test'
import { expectAccessible } from '../drivers/accessible'
import { brokenLine } from '../drivers/broken-line'
import { expect, test } from '../fixtures'
import { type CounterPage, openCounter } from '../pages/counter-page'

const seated = 'The Salt Road'

const pendingIn = ({ basket }: CounterPage) => basket.locator('li', { hasText: /^[\d×]*Finding/ })

/** Keeps the page's hold requests from the terminal. @returns a function that sends them, and lets later ones pass */
async function pauseHolds(page: Page): Promise<() => Promise<void>> {
  const paused = await page.evaluateHandle(() => {
    const state: { kept?: (() => void)[] } = { kept: [] }
    const pausing = <Line, Message>(send: (this: Line, message: Message) => void) =>
      function (this: Line, message: Message) {
        if (state.kept && String(message).includes('/selling/hold'))
          state.kept.push(() => send.call(this, message))
        else send.call(this, message)
      }
    WebSocket.prototype.send = pausing(WebSocket.prototype.send)
    MessagePort.prototype.postMessage = pausing(MessagePort.prototype.postMessage)
    return state
  })
  return () =>
    paused.evaluate(state => {
      for (const send of state.kept ?? []) send()
      delete state.kept
    })
}

/** Records each number of lines that the basket has from now on, however briefly. */
async function watchLineCounts(basket: Locator): Promise<() => Promise<number[]>> {
  const seen = await basket.evaluateHandle(panel => {
    const counts = new Set<number>()
    const count = () => counts.add(panel.querySelectorAll('li').length)
    new MutationObserver(count).observe(panel, { subtree: true, childList: true })
    return counts
  })
  return () => seen.evaluate(counts => [...counts])
}

test('a seat is pending at once, is not counted or payable, and is confirmed in the same place', async ({
  counter,
}) => {
  const { page, basket } = counter
  const pending = pendingIn(counter)
  const held = basket.getByRole('listitem')
  await counter.openEvent(seated)
  // The strip that reports a sale shrinks for the next customer, which must not wait for the confirmation.
  await page.keyboard.press('F1')
  await page.keyboard.press('Enter')
  await counter.orderNumber()

  const resume = await pauseHolds(page)
  await page.keyboard.press('F1')
  await expect(pending).toHaveText('Finding a seat…Zone A · Adult')
  await page.keyboard.press('F2')
  await expect(pending).toHaveCount(2)
  await expect(held).toHaveCount(0)
  await counter.expectTotal('€0.00')
  await expect(counter.pay).toBeDisabled()
  await expectAccessible(page)
  const boxesOf = async (lines: Locator) => Promise.all((await lines.all()).map(line => line.boundingBox()))
  const boxes = await boxesOf(pending)

  const lineCounts = await watchLineCounts(basket)
  await resume()
  await expect(basket).toContainText('2 seats')
  await counter.expectTotal('€57.00')
  expect(await lineCounts()).toEqual([2])
  expect(await boxesOf(held)).toEqual(boxes)

  await test.step('no change is shown until the total is final', async () => {
    const resumeThird = await pauseHolds(page)
    for (const key of ['F1', '6', '0']) await page.keyboard.press(key)
    await expect(counter.tender.getByRole('textbox')).toHaveValue('60')
    await expect(page.getByRole('main')).not.toContainText('€3.00')
    await resumeThird()
    await expect(counter.tender).toContainText('€35.00 short')
  })
  await counter.empty()
})

test('no pending seat is left after Escape, a refusal or a change of event', async ({ counter }) => {
  const { page, basket } = counter
  const pending = pendingIn(counter)
  const whilePending = async (keys: string[], act = async () => {}) => {
    const resume = await pauseHolds(page)
    for (const key of keys) await page.keyboard.press(key)
    await expect(pending).toHaveCount(1)
    await act()
    await resume()
    await expect(pending).toHaveCount(0)
  }
  await counter.openEvent(seated)

  await whilePending(['F1'], () => page.keyboard.press('Escape'))
  await expect(basket).toContainText('The basket is empty')

  await whilePending(['9', '9', 'F1'], () => expect(pending).toContainText('Finding seats (99)…'))
  await expect(counter.notice).toContainText('Zone A')
  await expect(basket).toContainText('The basket is empty')

  await whilePending(['F1'], async () => {
    await counter.openEvent('Night Freight')
    await expect(basket.getByRole('heading', { name: seated })).toBeVisible()
  })
  await expect(basket).toContainText('1 seat')
  await counter.empty()
})

test('no pending seat is left when the connection to the cluster is lost', async ({ till, startTill }) => {
  await using line = await brokenLine(till.endpoints)
  const counter = await openCounter(await startTill({ endpoints: [line.proxy.address] }))
  await counter.openEvent(seated)
  const resume = await pauseHolds(counter.page)
  await counter.page.keyboard.press('F1')
  await expect(pendingIn(counter)).toHaveCount(1)
  line.proxy.refuse()
  line.proxy.cut()
  await resume()
  await expect(counter.basket).toContainText('The basket is empty')
  await line.proxy.resume()
})
