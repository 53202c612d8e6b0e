import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'

test(
  'a new American venue shows no euros, and a change of format waits for an unsaved form',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ nodes: 1 })
    const page = await till.openWindow()
    const select = (name: string) => page.getByRole('combobox', { name })
    const open = (path: string) => page.evaluate(hash => location.assign(hash), `#${path}`)
    await page.getByLabel('Your name').fill('Dana Ruiz')
    await page.getByLabel('Username').fill('dana')
    await page.getByLabel('Password').fill('lighthouse-7')
    await select('Country').selectOption('United States')
    await page.getByRole('button', { name: 'Create admin' }).click()
    await expect(page.getByText(/^Dec 31, 2027.*7:30 PM · \$1,250\.00/)).toBeVisible()
    await expect(page.getByText('may not be legal')).toBeHidden()
    await expect(select('Currency for new events')).toHaveValue('USD')
    await select('Country').selectOption('Australia')
    await expect(select('Currency for new events')).toHaveValue('AUD')
    await select('Country').selectOption('United States')

    for (const path of ['/counter', '/reports']) {
      await open(path)
      await expect(page.getByRole('main')).toContainText('$0', { timeout: 30_000 })
      await expect(page.getByRole('main')).not.toContainText('€')
    }

    await open('/manage/settings/house')
    await page.getByLabel('Name', { exact: true }).fill('The Lyric')
    await page.getByLabel(/Accent colou?r/).fill('blue')
    await page.getByText('Change formats').click()
    await select('Paper size').selectOption('A4')
    await page.getByRole('button', { name: 'Save' }).click()
    await expect(page.getByText('Not saved yet: Venue details', { exact: true })).toBeVisible()
    await expect(page.locator('html')).toHaveAttribute('data-paper', 'Letter')
    await page.getByLabel(/Accent colou?r/).fill('')
    await page.getByRole('button', { name: 'Save' }).click()
    await expect(page.locator('html')).toHaveAttribute('data-paper', 'A4')
    await expect(page.getByLabel('Name', { exact: true })).toHaveValue('The Lyric')

    await select('Country').selectOption('Canada')
    await expect(page.getByText('Your currency stays USD.')).toBeVisible()
    await expect(page.getByText('Quebec is not covered')).toBeVisible()
    await select('Country').selectOption('United States')

    await open('/manage/settings/money')
    await select('Round cash payments').selectOption('To the nearest $0.05')
    const reloaded = page.waitForEvent('load')
    await page.getByRole('button', { name: 'Save' }).click()
    await reloaded
    await expect(select('Round cash payments')).toHaveValue('5')
  },
)
