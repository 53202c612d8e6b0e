import type { Page } from '@playwright/test'
import { expectAccessible } from '../drivers/accessible'
import { appOf } from '../drivers/electron-main'
import { inMain } from '../drivers/in-main'
import { expect, test } from '../fixtures'
import { inSoak, journey, onlyIn } from '../hosts'
import { CounterPage } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'Help opens the manual page for the current screen, with its picture, working links and search',
  journey,
  async ({ counter: { page } }) => {
    await page.getByRole('link', { name: 'Cash drawer', exact: true }).first().click()
    await page.getByRole('button', { name: /appearance and sign-out/ }).click()
    await page.getByRole('menuitem', { name: 'Help' }).click()
    const help = page.getByRole('dialog', { name: 'Help' })
    await expect(help.getByRole('heading', { level: 1 })).toHaveText('Cash drawer')
    await expect(help.getByRole('img').first()).toHaveJSProperty('naturalWidth', 1280)
    await expectAccessible(page)

    await help.getByRole('button', { name: 'Contents' }).click()
    await help.getByRole('button', { name: 'After the sale' }).click()
    await expect(help.getByRole('heading', { level: 1 })).toHaveText('After the sale')
    for (let times = 0; times < 2; times++)
      await help.getByRole('button', { name: 'Back', exact: true }).click()
    await expect(help.getByRole('heading', { level: 1 })).toHaveText('Cash drawer')

    const farDown = help.getByRole('article').getByRole('button', { name: 'the daily reconciliation' }).last()
    await farDown.click()
    await help.getByRole('button', { name: 'Back', exact: true }).click()
    await expect(farDown).toBeInViewport()

    await page.keyboard.type('spot che', { delay: 80 })
    await expect(help.getByRole('listitem').first()).toContainText('Cash drawer')
    await page.keyboard.press('Enter')
    await expect(help.getByText('Spot check').first()).toBeInViewport()
    await help.getByRole('button', { name: 'Back', exact: true }).click()
    await expect(help.getByRole('listitem').first()).toContainText(
      'Spot check, to count without closing the shift',
    )
    await page.keyboard.press('Escape')
    await expect(help).toBeHidden()

    await page.keyboard.type('cash up', { delay: 80 })
    await expect(page.getByRole('combobox')).toHaveValue('cash up')
    await page.keyboard.press('Shift+Enter')
    await expect(help.getByRole('listitem').first()).toContainText('Cash up and close a shift')
    await page.keyboard.press('Escape')
    await expect(help).toBeHidden()
    await page.keyboard.type('help', { delay: 80 })
    await page.getByRole('option', { name: 'Help', exact: true }).click()
    await expect(help.getByRole('textbox')).toBeFocused()
    await page.keyboard.press('PageDown')
    await expect(help.getByRole('heading', { level: 1 })).not.toBeInViewport()
    await page.keyboard.press('Escape')
    await page.getByRole('link', { name: 'Counter', exact: true }).first().click()
  },
)

test(
  'the menu opens the manual when no one is signed in',
  onlyIn('desktop', 'a browser has no such menu', inSoak),
  async ({ startTill }) => {
    const page = await (await startTill({ demo: true, nodes: 1 })).openWindow()
    await new SignInPage(page).ready()
    await inMain(appOf(page), ({ BrowserWindow, Menu }) => {
      const manual = Menu.getApplicationMenu()?.items.at(-1)?.submenu?.items[0]
      manual?.click(undefined, BrowserWindow.getAllWindows()[0])
    })
    const help = page.getByRole('dialog', { name: 'Help' })
    await help.getByRole('button', { name: 'After the sale' }).click()
    await expect(help.getByRole('heading', { level: 1 })).toHaveText('After the sale')
  },
)

async function readHelp(page: Page, heading: string) {
  const help = page.getByRole('dialog', { name: 'Help' })
  await page.getByRole('button', { name: /appearance and sign-out/ }).click()
  await page.getByRole('menuitem', { name: 'Help' }).click()
  await expect.soft(help.getByRole('heading', { name: heading, exact: true })).toBeInViewport()
  await page.keyboard.press('Escape')
  await expect(help).toBeHidden()
}

test(
  'Help restores the focus, follows an exchange, and gives working steps for checking a gift card balance',
  inSoak,
  async ({ startTill }) => {
    const page = await (await startTill({ demo: true, nodes: 1 })).openWindow()
    await new SignInPage(page).signInAs('admin')
    const counter = new CounterPage(page)
    const press = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key)
    }
    await counter.openEvent('Night Freight')
    await readHelp(page, 'Selling tickets')
    await press('Control+k')
    await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused()
    await press('Escape')
    await expect(page.getByRole('dialog')).toBeHidden()
    await expect(page.getByRole('button', { name: /appearance and sign-out/ })).not.toBeFocused()
    await press('F1', 'Alt+a', 'Alt+g', '5', '0')
    const code = page.getByLabel('Pre-printed code')
    await code.fill('HELP-4711')
    await readHelp(page, 'Selling tickets')
    await expect.soft(code).toBeFocused()
    await code.press('Enter')
    await counter.expectTotal('€66.00')
    await page.getByRole('button', { name: /Exact cash/ }).click()
    await counter.orderNumber()

    await press('Control+k')
    await page.getByRole('dialog').getByRole('combobox').fill('help-4711')
    await page.getByRole('option', { name: /HELP-4711.*€50.00/ }).click()
    await page
      .getByRole('checkbox', { name: /^Select (?!Gift|all)/ })
      .first()
      .check()
    await press('Alt+x')
    await expect(page.getByRole('region', { name: 'Exchange', exact: true })).toBeVisible()
    await readHelp(page, 'Exchange tickets')
  },
)

test(
  'after using the menu and Help, Enter still selects the seat, and Help explains the open form',
  inSoak,
  async ({ startTill }) => {
    const page = await (await startTill({ demo: true, nodes: 1 })).openWindow()
    await new SignInPage(page).signInAs('admin')
    const counter = new CounterPage(page)
    const map = page.locator('[role=listbox][aria-multiselectable]')
    await counter.openEvent('Songs for the Homeward Boat')
    await page.keyboard.press('F1')
    await expect(page.getByRole('button', { name: /Exact cash/ })).toBeEnabled()
    await page.keyboard.press('ArrowRight')
    await expect(map).toBeFocused()
    await readHelp(page, 'Selling tickets')
    await expect.soft(map).toBeFocused()
    await map.focus()
    await page.getByRole('button', { name: /appearance and sign-out/ }).click()
    await page.getByRole('menuitem', { name: /^Notifications/ }).click()
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^Close/ })
      .click()
    await expect.soft(map).toBeFocused()

    await page.keyboard.press('F9')
    await expect(page.getByRole('button', { name: /^Charged/ })).toBeVisible()
    await readHelp(page, 'Take a card payment')
    await page.getByRole('button', { name: /^Charged/ }).click()
    await counter.orderNumber()
    await readHelp(page, 'Selling tickets')
  },
)
