import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { SettingsPage } from '../pages/settings-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'the demo’s simulated Stripe reader declines a card, takes one by phone, and can be bypassed',
  inSoak,
  async ({ counter, till }) => {
    const { page } = counter
    const office = await till.openWindow()
    await new SignInPage(office).signInAs('manager')
    const settings = new SettingsPage(office)
    await settings.open()
    const cards = settings.card('Card payments at this till')
    await cards.getByLabel('Card terminal').selectOption('reader')
    await cards.getByRole('combobox', { name: /^Reader/ }).selectOption('Simulated reader')
    await settings.save()
    try {
      await counter.openEvent('Night Freight')
      const atReader = page.getByRole('status', { name: '€16.00 at the card terminal' })
      const stillDue = page.getByRole('alert', { name: '€16.00 is still due' })
      const pressWhen = async (status: string, key: string) => {
        await expect(atReader).toContainText(status)
        await page.keyboard.press(key)
      }
      await page.keyboard.press('F1')
      await page.keyboard.press('F9')
      await expect(atReader).toContainText('This reader is a simulation')
      await pressWhen('Please present the card', 'Alt+n')
      await expect(stillDue).toContainText('The card was declined.')
      await page.keyboard.press('F9')
      await pressWhen('Please present the card', 'Alt+p')
      await pressWhen('Key the caller’s card', 'Alt+y')
      await expect(counter.lastSale).toContainText('Last sale, paid')
      const first = await counter.orderNumber()

      await page.keyboard.press('F1')
      await page.keyboard.press('F9')
      await pressWhen('Please present the card', 'Escape')
      await stillDue.getByRole('button', { name: 'Use a standalone terminal' }).click()
      await page.getByRole('button', { name: /^Charged/ }).click()
      await expect.poll(() => counter.orderNumber()).not.toBe(first)

      await page.keyboard.press('F1')
      await page.keyboard.press('F9')
      await pressWhen('Please present the card', 'Alt+y')
      await expect(atReader).toBeHidden()
    } finally {
      await settings.askCards('Standalone card terminal')
      await office.close()
    }
  },
)
