import type { Page } from '@playwright/test'
import { expectAccessible } from '../drivers/accessible'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

const palette = (page: Page) => page.getByRole('dialog', { name: 'Search' })
const sheet = (page: Page) => page.getByRole('region', { name: 'Keyboard shortcuts' })

test(
  '? shows the shortcuts without interrupting the sale, and ? or Escape closes the list',
  inSoak,
  async ({ counter }) => {
    const { page } = counter
    await counter.openEvent('Night Freight')
    await page.keyboard.press('F1')
    await page.keyboard.press('?')
    await expect(sheet(page)).toContainText('Remove a ticket')
    await expectAccessible(page)
    // The sheet covers only the seating area.
    await page.keyboard.press('F1')
    await counter.expectTotal('€32.00')
    await page.keyboard.press('Escape')
    await expect(sheet(page)).toBeHidden()
    await counter.expectTotal('€32.00')
    await page.keyboard.press('?')
    await page.keyboard.press('?')
    await expect(sheet(page)).toBeHidden()
    await page.keyboard.press('Escape')
    await counter.expectTotal('€0.00')
  },
)

test('Ctrl+K finds and opens an event, and captures the keyboard while open', inSoak, async ({ counter }) => {
  const { page } = counter
  await counter.openEvent('Night Freight')
  await page.keyboard.press('F1')
  await page.keyboard.press('Control+k')
  await expect(palette(page).getByRole('combobox')).toBeFocused()
  await expectAccessible(page)
  await page.keyboard.press('F1')
  await type(page, 'salt road')
  await expect(
    palette(page)
      .getByRole('option', { name: /The Salt Road/ })
      .first(),
  ).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { level: 1, name: 'The Salt Road' })).toBeVisible()
  await expect(palette(page)).toBeHidden()
  await counter.expectTotal('€16.00')
  await page.keyboard.press('Escape')
})

test(
  'Ctrl+K runs an action and reports when nothing matches, and Escape restores the focus',
  inSoak,
  async ({ counter }) => {
    const { page } = counter
    await counter.openEvent('Night Freight')
    const search = page.getByRole('combobox', { name: 'Search events' })
    await search.focus()
    await page.keyboard.press('Control+k')
    await type(page, 'zzzz')
    await expect(palette(page)).toContainText('Nothing matches “zzzz”')
    await page.keyboard.press('Escape')
    await expect(palette(page)).toBeHidden()
    await expect(search).toBeFocused()
    await page.keyboard.press('Control+k')
    await type(page, 'Show keyboard shortcuts')
    await page.keyboard.press('Enter')
    await expect(sheet(page)).toBeVisible()
  },
)

test(
  'a surname finds the reservation ahead of any event, and the counter then shows its true status but hides it from the next cashier',
  inSoak,
  async ({ counter }) => {
    const { page, lastSale } = counter
    await counter.openEvent('Night Freight')
    for (const key of ['F1', 'F1', 'Control+Enter']) await page.keyboard.press(key)
    await page.keyboard.type('Brennan')
    await page.keyboard.press('Enter')
    await expect(lastSale).toContainText('not paid yet')
    const number = await counter.orderNumber()

    await page.keyboard.press('Control+k')
    await type(page, 'brennan')
    const found = palette(page).getByRole('option')
    await expect(found.first()).toContainText(/^Brennan.*22:30.*Night Freight.*€32.00 · reserved$/)
    await expect(found.filter({ hasText: 'Amara Diallo' }).first()).toContainText('Kofi Brennan')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('heading', { level: 1, name: number })).toBeVisible()
    await page.keyboard.press('Alt+t')
    await page.keyboard.press('Enter')
    await expect(page.getByText('Sold').first()).toBeVisible()

    await page.getByRole('link', { name: 'Counter' }).click()
    await expect(lastSale).toContainText(number)
    await expect(lastSale).not.toContainText('not paid yet')
    const signIn = new SignInPage(page)
    await signIn.signOut()
    await signIn.signInAs('manager')
    await expect(page.getByRole('option').first()).toBeVisible()
    await expect(lastSale).toBeHidden()
  },
)

/** Types at human speed once the field has appeared. */
async function type(page: Page, text: string): Promise<void> {
  await expect(palette(page).getByRole('combobox')).toBeFocused()
  await page.keyboard.type(text)
}

test('the palette opens the Manage and Admin pages', inSoak, async ({ till }) => {
  const { page } = await openCounter(till, 'admin')
  await page.keyboard.press('Control+k')
  await page.keyboard.type('users', { delay: 60 })
  await page.getByRole('option', { name: /Users/ }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Users')
})

test(
  'secondary shortcuts appear on hover, on focus and while Alt is held, and nothing moves',
  inSoak,
  async ({ counter }) => {
    const { page, basket } = counter
    await counter.openEvent('Night Freight')
    await page.keyboard.press('F1')
    const button = basket.getByRole('button', { name: 'Discount Alt V' })
    const expectKey = (isShown: boolean) =>
      expect(button.locator('kbd')).toHaveCSS('opacity', isShown ? '1' : '0')
    await expectKey(false)
    for (const key of ['F1', 'F9'])
      await expect(page.locator(`[aria-keyshortcuts="${key}"] kbd`)).not.toHaveCSS('opacity', '0')
    const box = await button.boundingBox()

    await page.keyboard.down('Alt')
    await expectKey(true)
    expect(await button.boundingBox()).toEqual(box)
    await page.keyboard.up('Alt')
    await expectKey(false)

    // After Alt+Tab, the window loses the focus and never sees the key being released.
    await page.keyboard.down('Alt')
    await page.evaluate(`dispatchEvent(new Event('blur'))`)
    await expectKey(false)
    await page.keyboard.up('Alt')

    await button.hover()
    await expectKey(true)
    await page.mouse.move(0, 0)
    await basket.getByRole('button', { name: /^Price/ }).focus()
    await page.keyboard.press('Shift+Tab')
    await expectKey(true)
    await counter.empty()
  },
)
