import { expect } from '@playwright/test'
import { openCounter } from '../pages/counter-page'
import { ManagePage } from '../pages/manage-page'
import { demoPassword } from '../pages/sign-in-page'
import type { TillDriver } from './till'

/** Sets the demo manager's PIN in a separate window. */
export async function setPin(till: TillDriver, pin: string): Promise<void> {
  const { page } = await openCounter(till, 'manager')
  await new ManagePage(page).open('Your PIN')
  await page.getByLabel('Current password').fill(demoPassword.manager)
  await page.getByLabel('PIN', { exact: true }).fill(pin)
  await page.getByLabel('Confirm PIN').fill(pin)
  await page.getByRole('button', { name: 'Set PIN' }).click()
  await expect(page.getByText('Your new PIN now works at every till.')).toBeVisible()
  await page.close()
}
