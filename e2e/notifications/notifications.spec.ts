import { put, remove } from '../../electron/cluster/etcd/txn/index'
import { keyspace, noEvent } from '../../electron/data/keyspace/index'
import { expectAccessible } from '../drivers/accessible'
import { tillsNow } from '../drivers/clock'
import { connectTo } from '../drivers/cluster'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'

test(
  'a notification during a sale takes no focus, keys or space, and is kept in a list',
  journey,
  async ({ counter, till }) => {
    const { page } = counter
    await counter.openEvent('The Salt Road')
    await page.keyboard.press('F1')
    await expect(counter.basket).toContainText('1 seat')
    const standing = async () => ({
      basket: await counter.basket.boundingBox(),
      pay: await counter.pay.boundingBox(),
      focus: await page.evaluate(() => document.activeElement?.tagName),
    })
    const before = await standing()

    const keys = connectTo(till.endpoints)
    const key = keyspace.inbox.key('nora', 'paper-out.T07')
    const at = new Date(tillsNow()).toISOString()
    const entry = { eventId: noEvent, at, text: '', news: { is: 'paper-out', terminalId: 'T07' } }
    try {
      await keys.txn({ compare: [], success: [put(key, keyspace.inbox.encode(entry))] })
      const line = page.getByRole('button', { name: 'T07 is out of paper' })
      await expect(line).toBeVisible()
      expect(await standing()).toEqual(before)
      await page.keyboard.press('F1')
      await expect(counter.basket).toContainText('2 seats')
      await expectAccessible(page)

      await line.click()
      const list = page.getByRole('dialog', { name: 'Notifications' })
      await expect(list).toContainText('The printer at till T07 is out of paper.')
      await page.keyboard.press('Escape')
      await expect(line).toBeHidden()
      await expect(counter.basket).toContainText('2 seats')

      await page.keyboard.press('Control+K')
      await page.getByRole('option', { name: 'Notifications' }).click()
      await expect(list.getByRole('listitem').filter({ hasText: 'T07' })).not.toContainText('New')
      await page.keyboard.press('Escape')
      await expect(list).toBeHidden()
      await counter.empty()
    } finally {
      await keys.txn({ compare: [], success: [remove(key)] })
      keys.close()
    }
  },
)

test(
  'Escape closes a dialog that does not have the focus yet, and leaves the basket alone',
  inSoak,
  async ({ counter }) => {
    const { page, basket } = counter
    await counter.openEvent('The Salt Road')
    await page.keyboard.press('F1')
    await expect(basket).toContainText('1 seat')

    for (const [moment, seats] of [
      ['loading', '2 seats'],
      ['rendered', '3 seats'],
    ] as const) {
      await page.keyboard.press('Control+K')
      await page
        .getByRole('option', { name: 'Notifications' })
        .evaluate(async (option: HTMLElement, when) => {
          const palette = option.closest('[role="dialog"]')
          await new Promise<void>(resolve => {
            new MutationObserver(() => {
              if (!palette?.isConnected && (when === 'loading' || document.querySelector('[role="dialog"]')))
                resolve()
            }).observe(document.body, { subtree: true, childList: true })
            option.click()
          })
          const key = { key: 'Escape', bubbles: true, cancelable: true }
          document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', key))
        }, moment)
      await page.keyboard.press('F1')
      await expect(basket).toContainText(seats)
      await expect(page.getByRole('dialog')).toBeHidden()
    }
    await counter.empty()
  },
)
