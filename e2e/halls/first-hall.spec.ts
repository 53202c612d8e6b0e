import type { Page } from '@playwright/test'
import { countKeys } from '../drivers/counted-keys'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

const mainStage = `Stalls: door 2
A-O 1-16 odd left, aisle in the middle
P 1-4 wheelchairs with companions, aisle in the middle
F 1-4 house seats
Balcony: door 3
A 22 curved
B-C 24 curved`

const field = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true })
const lines = (page: Page) => field(page, 'Description of the hall')

test(
  'a new venue enters its 314-seat hall and its studio, puts both on sale, and sells tickets',
  journey,
  async ({ startTill }) => {
    const page = await (await startTill({ nodes: 1 })).openWindow()
    await field(page, 'Your name').fill('Ines Calder')
    await field(page, 'Username').fill('ines')
    await page.getByLabel('Password', { exact: true }).fill('lighthouse-7')
    await page.keyboard.press('Enter')
    await field(page, 'Name').fill('Market Theatre')
    await page.keyboard.press('Enter')
    await expect(page.getByText('Saved.')).toBeVisible()
    const keys = countKeys(page)

    async function publishHall(name: string, typed: string, places: number) {
      await keys.click(page.getByRole('link', { name: 'Halls', exact: true }))
      await expect(field(page, 'Hall name')).toBeFocused()
      await keys.press(...name, 'Enter')
      await lines(page).fill(typed)
      await expect(page.getByText(`Capacity ${places}. No problems found.`)).toBeVisible()
      await keys.press('Control+Enter')
      await keys.click(page.getByRole('button', { name: 'Publish' }))
      await expect(page.getByText('Version 1 has been published.')).toBeVisible()
    }

    async function putOnSale(name: string, prices: string[]) {
      await keys.press('Alt+s')
      await field(page, 'Name').fill(name)
      await page.getByRole('combobox', { name: 'Type', exact: true }).fill('Play')
      await field(page, 'Starts').fill('tomorrow 19:30')
      for (const [n, price] of prices.entries()) await field(page, 'Adult').nth(n).fill(price)
      await page.getByRole('button', { name: 'Create and put on sale' }).click()
      await expect(page.getByRole('button', { name: 'Close sales' })).toBeVisible()
    }

    await publishHall('Main stage', mainStage, 314)
    process.stdout.write(
      `The plan of 314 places took ${keys.pressed} keys and clicks, beside 7 typed lines.\n`,
    )
    expect(keys.pressed).toBeLessThanOrEqual(120)
    await putOnSale('Hamlet', ['38', '24'])
    await publishHall('Studio', 'Floor: 80 standing', 80)
    await putOnSale('Late Reading', ['12'])

    await page.getByRole('link', { name: 'Counter', exact: true }).click()
    await expect(page.getByRole('option', { name: /Late Reading.*80 left/ })).toBeVisible()
    await page.getByRole('option', { name: /Hamlet.*306 left \+ 4 access/ }).click()
    await expect(page.getByRole('region', { name: 'Hamlet' })).toBeVisible()
    await keys.press('F1', 'F1')
    // The aisle runs between seats 1 and 2, so adjacent seats have either two odd or two even numbers.
    await expect(page.getByRole('complementary', { name: 'Basket' })).toContainText(
      /seat (3.*seat 1|2.*seat 4)/s,
    )
    await expect(page.getByRole('button', { name: /Exact cash.*76\.00/ })).toBeEnabled()
    await keys.press('Enter')
    // A new venue requires an open shift to take cash.
    await expect(page.getByLabel('Float')).toBeFocused()
    await keys.press(...'100', 'Enter')
    await expect(page.getByRole('option', { name: /Hamlet.*304 left \+ 4 access/ })).toBeVisible()
  },
)

test(
  'a second manager views a hall that is being edited and takes over, and the first manager loses no work',
  inSoak,
  async ({ till }) => {
    const [first, second] = [await till.openWindow(), await till.openWindow()]
    const places = (page: Page, count: number) =>
      expect(page.getByText(`Capacity ${count}. No problems found.`)).toBeVisible()
    const type = async (page: Page, typed: string) => {
      await page.keyboard.press('Alt+t')
      await lines(page).fill(typed)
      await page.keyboard.press('Control+Enter')
    }
    await new SignInPage(first).signInAs('manager')
    await new SignInPage(second).signInAs('admin')
    await first.getByRole('link', { name: 'Manage' }).click()
    await first.getByRole('link', { name: 'Halls' }).click()
    await field(first, 'Hall name').fill('Loft')
    await first.keyboard.press('Enter')
    await lines(first).fill('A-B 1-5\nB-A 3')
    await first.keyboard.press('Control+Enter')
    await expect(first.getByText('Line 2: B–A is not a valid range of rows.')).toBeVisible()
    await expect(first.getByText('Capacity 10. 1 line is not fully understood.')).toBeVisible()
    await expect(first.getByRole('button', { name: 'Use this plan' })).toBeDisabled()
    await lines(first).fill('A-B 1-5')
    await first.keyboard.press('Control+Enter')
    await places(first, 10)
    await first.keyboard.press('Alt+t')
    await lines(first).fill('B 1-2 press')
    await expect(first.getByText('Capacity 2. Stalls would lose 8 seats.')).toBeVisible()
    await first.keyboard.press('Escape')

    await second.evaluate(hash => location.assign(hash), new URL(first.url()).hash)
    await expect(second.getByText(/Aoife Sexton has been editing this hall at T01/)).toBeVisible()
    await places(second, 10)
    await second.getByRole('button', { name: 'Take over' }).click()
    await expect(first.getByText(/Fergal Dunne has been editing this hall/)).toBeVisible()
    await expect(second.getByRole('button', { name: 'Publish' })).toBeVisible()
    await type(second, 'Box: A 1-2')
    await places(first, 12)

    await first.keyboard.press('Alt+o')
    await expect(first.getByRole('button', { name: 'Publish' })).toBeVisible()
    await first.keyboard.press('Control+z')
    await places(second, 10)
    await first.reload()
    await places(first, 10)
    for (const page of [first, second]) await page.close()
  },
)
