import { expectAccessible } from '../drivers/accessible'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { demoPassword, SignInPage } from '../pages/sign-in-page'

test(
  'a disabled cashier is signed out automatically at another till, and the basket stays there',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const office = await till.openWindow()
    await new SignInPage(office).signInAs('admin')
    const counter = await openCounter(await startTill({ endpoints: till.endpoints }))
    await counter.openEvent('The Salt Road')
    await counter.page.keyboard.press('F1')
    await counter.expectTotal('€38.00')

    await office.getByRole('link', { name: 'Admin' }).click()
    await office.getByRole('button', { name: 'Nora Keane' }).click()
    await office.getByLabel('Can sign in').uncheck()
    const saved = office.getByText('Saved. The change now applies at every till.')
    await office.getByLabel('Name', { exact: true }).press('Enter')
    await expect(saved).toBeVisible()
    const over = counter.page.getByText('You were signed out because this account has been disabled.')
    await expect(over).toBeVisible()
    await expectAccessible(counter.page)

    const signIn = new SignInPage(counter.page)
    await expect(counter.page.getByRole('button', { name: 'Sign in as Nora Keane' })).toBeHidden()
    await signIn.signIn('nora', demoPassword.cashier)
    await expect(counter.page.getByText('This account is disabled.', { exact: true })).toBeVisible()
    await signIn.signInAs('manager')
    await counter.expectTotal('€38.00')

    // The admin lets the user sign in again, and demotes another user.
    await office.getByLabel('Can sign in').check()
    await office.getByLabel('Name', { exact: true }).press('Enter')
    await office.getByRole('button', { name: 'Aoife Sexton' }).click()
    await office.getByLabel('Role').selectOption({ label: 'Cashier' })
    await office.getByLabel('Name', { exact: true }).press('Enter')
    await expect(saved).toBeVisible()
    await expect(counter.page.getByRole('link', { name: 'Manage' })).toBeHidden()
    await counter.expectTotal('€38.00')
  },
)

test(
  'a user changes their own password during a sale, and the next key goes to the sale',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till)
    const { page } = counter
    await counter.openEvent('Night Freight')
    await page.keyboard.press('F1')
    await page.getByRole('button', { name: 'appearance and sign-out' }).click()
    await page.getByRole('menuitem', { name: 'Change password' }).click()
    const present = page.getByLabel('Current password')
    await expect(present).toBeFocused()
    await present.fill('a guess')
    await page.getByLabel('New password', { exact: true }).fill('  four words and spaces ')
    await page.getByLabel('Repeat the new password').fill('four words and spaces')
    await page.keyboard.press('Enter')
    await expect(page.getByText('The two passwords do not match.')).toBeVisible()
    await page.getByLabel('Repeat the new password').fill('  four words and spaces ')
    await page.keyboard.press('Enter')
    await expect(page.getByText('Your current password is incorrect.')).toBeVisible()
    await expect(present).toBeFocused()
    await expectAccessible(page)
    await present.fill(demoPassword.cashier)
    await page.keyboard.press('Enter')
    await expect(page.getByText('Your new password works at every till.')).toBeVisible()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('dialog')).toBeHidden()
    await page.keyboard.press('Enter')
    await counter.orderNumber()

    const signIn = new SignInPage(page)
    await signIn.signOut()
    await page.getByRole('button', { name: 'Sign in as Nora Keane' }).click()
    await expect(page.getByText('Nora Keane’s password was changed.')).toBeVisible()
    await signIn.signIn('nora', '  four words and spaces ')
    await expect(page.getByRole('navigation', { name: 'Screens' })).toBeVisible()
  },
)
