import { expectAccessible } from '../drivers/accessible'
import { desktopOf } from '../drivers/desktop'
import { handedToSystem } from '../drivers/document-tab'
import { expect, test } from '../fixtures'
import { journey, onlyIn } from '../hosts'
import { openCounter } from '../pages/counter-page'

test(
  'a manager finds the online shop, switches it on, changes its settings and opens it',
  onlyIn('desktop', 'the desktop host hands the shop to the system’s browser', journey),
  async ({ till }) => {
    test.skip(process.platform !== 'linux', 'the system’s browser can be replaced only on Linux')
    const { page } = await openCounter(till, 'manager')
    const app = desktopOf(page)
    if (!app) throw new Error('not a desktop window')
    const main = page.getByRole('main')
    const press = (name: string) => main.getByRole('button', { name, exact: true }).click()
    await page.keyboard.press('Control+k')
    await page.keyboard.type('web shop')
    await page.getByRole('dialog').getByRole('option', { name: 'Online shop' }).click()
    await press('Switch on at this till')
    await expect(main).toContainText('It is open only while that computer is on.')
    const url = await handedToSystem(app, () => press('Open the online shop'))
    await expect(main).toContainText(`Point your tunnel or proxy at ${url}`)
    expect((await fetch(url)).status).toBe(200)

    await test.step('a wrong address is explained, and the other card is saved', async () => {
      await main.getByLabel('Address', { exact: true }).fill('http://tickets.example.org')
      await main.getByLabel('Seats in unpaid baskets').fill('80')
      await main.getByRole('checkbox', { name: 'Student' }).uncheck()
      await page.keyboard.press('Enter')
      await expect(main).toContainText('The address must begin with https://.')
      await main.getByLabel('Address', { exact: true }).fill('')
      await expect(main.getByRole('region', { name: 'Changes' }).getByRole('button')).toBeDisabled()
    })

    await test.step('an access code is added and removed', async () => {
      await press('Add an access code')
      const form = main.getByRole('form', { name: 'Add an access code' })
      await form.getByRole('checkbox', { name: 'Student' }).check()
      await form.getByRole('checkbox', { name: 'The Salt Road' }).check()
      await form.getByLabel('Code', { exact: true }).fill('fri ends')
      await press('Add code')
      await expect(form).toContainText('This code already exists.')
      await expectAccessible(page)
      await form.getByLabel('Code', { exact: true }).fill('CAMPUS27')
      await press('Add code')
      await expect(main).toContainText('CAMPUS27Unlocks Student · The Salt Road')
      await press('Remove CAMPUS27')
      await expect(main).not.toContainText('CAMPUS27')
    })

    await press('Pause sales')
    await expect(main).toContainText('Sales paused')
    await press('Switch off')
    await main.getByRole('button', { name: /^Take the shop offline/ }).click()
    await expect.poll(() => fetch(url).catch(() => 'closed')).toBe('closed')
    await main.getByRole('link', { name: 'Prices', exact: true }).click()
    const student = main.getByRole('listitem').filter({ hasText: 'Student' }).getByLabel('Sell online')
    await expect(student).not.toBeChecked()
    await student.click()
    await expect(student).toBeChecked()
  },
)
