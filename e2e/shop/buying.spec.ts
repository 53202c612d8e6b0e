import { readFile } from 'node:fs/promises'
import type { Locator } from '@playwright/test'
import { first } from '../../renderer/gallery/first'
import { expectAccessible } from '../drivers/accessible'
import { expect } from '../fixtures'
import { journey } from '../hosts'
import { button, byKeyboard, heading, inBrowser, link, test } from './shop'

async function downloadedBy(control: Locator): Promise<string> {
  const [file] = await Promise.all([control.page().waitForEvent('download'), byKeyboard(control)])
  return readFile(await file.path(), 'latin1')
}

test(
  'a customer buys for two performances by keyboard, and the counter sees the seats sold',
  inBrowser(journey),
  async ({ phone, shop: { staff } }) => {
    async function sold(): Promise<number[]> {
      const feed = await first(staff.events.feed({}))
      const rows = feed.kind === 'snapshot' ? feed.value.events : []
      return rows
        .filter(({ eventId }) => /^salt-road-[23]$/.test(eventId))
        .sort((a, b) => a.eventId.localeCompare(b.eventId))
        .map(row => row.sold)
    }
    async function arriveAt(title: string) {
      await expect(heading(phone)).toHaveText(title)
      await expect(heading(phone)).toBeFocused()
      await expect(phone).toHaveTitle(`${title} – The Weighhouse`)
      await expectAccessible(phone)
    }
    async function book(date: number, count: number) {
      await byKeyboard(link(phone, /^Book: /).nth(date))
      for (let n = 0; n < count; n++) await byKeyboard(button(phone, 'Add one: Zone B, Adult'))
      await byKeyboard(button(phone, 'Find seats'))
      await expect(phone.getByRole('timer')).toBeVisible()
    }
    const [second = 0, third = 0] = await sold()

    await phone.goto('/')
    await expect(heading(phone)).toHaveText('What’s on')
    await expectAccessible(phone)
    await byKeyboard(link(phone, 'The Salt Road'))
    await arriveAt('The Salt Road')
    await phone.goBack()
    await expect(link(phone, 'The Salt Road')).toBeInViewport()
    await phone.goForward()
    await book(1, 2)
    await expectAccessible(phone)
    await byKeyboard(link(phone, 'Back to all dates'))
    await expect(link(phone, /^Change: /)).toBeVisible()
    await book(1, 1)
    await byKeyboard(button(phone, 'Continue'))

    await arriveAt('Checkout')
    await expect(phone.getByRole('heading', { level: 3 })).toHaveText([
      /The Salt Road .+\d:\d\d/,
      /The Salt Road .+\d:\d\d/,
    ])
    await expect(phone.getByLabel('Email me news')).not.toBeChecked()
    await byKeyboard(button(phone, 'Pay €96.00'))
    await expect(phone.getByLabel('Full name')).toBeFocused()
    await expectAccessible(phone, { isMain: true })
    await phone.keyboard.type('Nora Keane')
    await phone.keyboard.press('Tab')
    await phone.keyboard.type('nora@example.test')
    await byKeyboard(phone.getByLabel('No, thanks'), 'ArrowRight')
    await byKeyboard(phone.getByLabel('I accept'), 'Space')
    await byKeyboard(button(phone, 'Pay €98.00'))
    await expect(phone.getByRole('row', { name: 'Total' })).toContainText('€98.00')
    expect(await sold()).toEqual([second, third])
    await byKeyboard(button(phone, 'Pay with a test card'))

    await expect(heading(phone)).toHaveText('Here are your tickets')
    await expect(phone.getByRole('img', { name: 'Show this code at the door.' })).toHaveCount(3)
    await expectAccessible(phone)
    await expect.poll(sold).toEqual([second + 2, third + 1])
    expect(await downloadedBy(button(phone, 'Download tickets'))).toMatch(/^%PDF/)
    expect(await downloadedBy(button(phone, 'Add to calendar').last())).toContain('UID:salt-road-3@')
  },
)
