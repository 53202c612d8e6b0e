import { expectAccessible } from '../drivers/accessible'
import { savedFile } from '../drivers/saved-file'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { firstReport } from '../pages/reports-page'
import { SignInPage } from '../pages/sign-in-page'

const event = 'Night Freight'

test(
  'a duplicate is flagged at the counter, merged and unmerged by keyboard, and the customer is then exported and erased',
  journey,
  async ({ counter, till }) => {
    const { page } = counter
    const { keyboard } = page
    const title = page.getByRole('heading', { level: 1 })
    await page.getByRole('link', { name: 'Customers' }).click()
    await page.getByLabel('Name, email or phone').fill('Ottilie <b>Brückner')
    await keyboard.press('Alt+n')
    await page.getByLabel('Language').selectOption('de')
    await page.getByLabel('Phone').fill('030 5550199')
    await keyboard.press('Enter')
    await expect(title).toHaveText('Ottilie <b>Brückner')

    await test.step('the counter suggests the existing customer before saving a duplicate, and uses her language', async () => {
      await page.getByRole('link', { name: 'Counter' }).click()
      await counter.openEvent(event)
      await keyboard.press('F1')
      await counter.basket.getByRole('button', { name: 'Add a customer' }).click()
      await keyboard.insertText('Otilie Brueckner')
      await keyboard.press('Enter')
      await expect(counter.basket.getByRole('region', { name: 'Already a customer?' })).toContainText(
        '030 5550199',
      )
      await expectAccessible(page)
      await keyboard.press('ArrowDown')
      await keyboard.press('Enter')
      await expect(counter.basket.getByRole('button', { name: 'Deutsch' })).toBeVisible()
      await page.evaluate('document.activeElement?.blur()')
      await keyboard.press('Enter')
    })
    const number = await counter.orderNumber()
    const order = page.getByRole('region', { name: 'Orders' }).getByRole('link', { name: number })

    await test.step('a merge moves her order to another record, and one key undoes it', async () => {
      await page.getByRole('link', { name: 'Customers' }).click()
      await page.getByLabel('Name, email or phone').fill('Ottilie Brückner')
      await keyboard.press('Alt+n')
      await page.getByRole('button', { name: 'Save as new' }).click()
      await expect(page.getByText('Possible duplicates')).toBeVisible()
      await keyboard.press('Alt+m')
      // In the empty field, Enter only moves the focus to the suggestion.
      await keyboard.press('Enter')
      await expect(page.locator('[data-choice]').first()).toBeFocused()
      await keyboard.press('Enter')
      await expect(order).toBeVisible()
      await expectAccessible(page)
      await keyboard.press('Alt+z')
      await expect(page.getByText('No orders yet.')).toBeVisible()
    })

    await test.step('the palette finds her by number, and her order links back to her', async () => {
      await keyboard.press('Control+k')
      await page.getByRole('dialog').getByRole('combobox').fill('5550199')
      await page.getByRole('group', { name: 'Customers' }).getByRole('option').click()
      await order.click()
      await page.getByRole('link', { name: 'Ottilie <b>Brückner' }).click()
      await expect(title).toHaveText('Ottilie <b>Brückner')
    })
    await expect(page.getByRole('button', { name: 'Erase…' })).toBeHidden()

    await test.step('a manager views her data and erases her record', async () => {
      const office = await till.openWindow()
      // Navigate before signing in. After sign-in, the counter opens tonight's performance and may replace the URL.
      await office.evaluate(`location.hash = '${new URL(page.url()).hash}/export'`)
      await new SignInPage(office).signInAs('manager')
      await expect(office.getByRole('article')).toContainText(number)
      await office.keyboard.press('Escape')
      await office.getByRole('button', { name: 'Erase…' }).click()
      await expect(office.getByRole('region', { name: 'Kept for bookkeeping' })).toContainText(number)
      await office.keyboard.press('Alt+y')
      await expect(office.getByText('The customer has been erased.')).toBeVisible()
      await expectAccessible(office)
    })
    await order.click()
    await expect(page.getByText('Erased customer')).toBeVisible()

    await test.step('a reservation for an existing customer does not ask for a name', async () => {
      await page.getByRole('link', { name: 'Counter' }).click()
      await counter.openEvent(event)
      await keyboard.press('F1')
      await counter.basket.getByRole('button', { name: 'Add a customer' }).click()
      await keyboard.insertText('Ottilie')
      await counter.basket.getByRole('option', { name: 'Ottilie Brückner' }).click()
      await counter.tender.getByRole('button', { name: 'Reserve' }).click()
      await expect(page.getByLabel('Name for collection')).toHaveAttribute('placeholder', 'Ottilie Brückner')
      await counter.tender.getByRole('button', { name: 'Reserve until' }).click()
      await expect(counter.lastSale).toContainText('Reserved until')
    })
  },
)

test(
  'a customer’s name and address stay in parts, and their invoice starts with the address',
  inSoak,
  async ({ counter }) => {
    const { page } = counter
    const field = (label: string) => page.getByLabel(label, { exact: true })
    await page.getByRole('link', { name: 'Customers' }).click()
    await page.getByLabel('Name, email or phone').fill('St John')
    await page.keyboard.press('Alt+n')
    await field('First name').fill('Mary')
    await page.keyboard.press('Enter')
    await field('Street and number').fill('12 Quay\nFlat 4')
    await field('Town').fill('Ludlow')
    await field('Country').fill('England')
    await page.keyboard.press('Control+Enter')
    await expect(page.getByText('Saved.', { exact: true })).toBeVisible()
    await expect(field('Last name or full name')).toHaveValue('St John')

    await page.keyboard.press('Alt+s')
    await counter.openEvent(event)
    await page.keyboard.press('F1')
    await counter.tender.getByRole('button', { name: 'Invoice' }).click()
    const filled = {
      'Name or company': 'Mary St John',
      'Address line 2': 'Flat 4',
      City: 'Ludlow',
    }
    for (const [label, value] of Object.entries(filled)) await expect(field(label)).toHaveValue(value)
    await expect(page.getByLabel('Country')).toHaveValue('GB')
  },
)

test(
  'a manager exports a newsletter list, and an opt-out removes a customer from the next export',
  inSoak,
  async ({ till }) => {
    const { page } = await openCounter(till, 'manager')
    const link = (name: string) => page.getByRole('link', { name, exact: true })
    const firstRow = page.getByRole('row').getByRole('link').first()
    const save = page.getByRole('button', { name: 'Export newsletter list' })
    const file = async () => (await savedFile(page, () => save.click())).bytes.toString().split('\r\n')
    await link('Customers').click()
    await page.getByRole('button', { name: 'Lists and mailings' }).click()
    await page.getByLabel('Minimum spend').fill('100', { timeout: 60_000 })
    const before = await file()
    await expect(page).toHaveURL(/leastSpentMinor=10000/)
    await page.getByRole('combobox', { name: 'Consent' }).selectOption('Contact details for promoters')
    await expect(page.getByRole('button', { name: 'Export promoter list' })).toBeDisabled()
    await page.getByRole('combobox', { name: 'Consent' }).selectOption('News by email')
    expect(await file()).toEqual(before)

    await firstRow.click()
    const no = page.getByRole('group', { name: 'News by email' }).getByRole('button', { name: 'No' })
    await no.click()
    await expect(no).toHaveAttribute('aria-pressed', 'true')
    await page.goBack()
    expect(await file()).toEqual(before.toSpliced(1, 1))
    const optOuts = await savedFile(page, () => page.getByRole('button', { name: 'Export opt-outs' }).click())
    const [heading, ...addresses] = optOuts.bytes.toString().split('\r\n')
    expect(heading).toBe('Email Address')
    expect(addresses).toContain(before[1]?.split(',')[0])

    for (const title of ['Best customers', 'Lapsed customers']) {
      await page.getByRole('combobox', { name: 'Show' }).selectOption(title)
      await expect(page.getByRole('heading', { name: title })).toBeVisible()
      await expect(page.getByText(/^As of \d/)).toBeVisible(firstReport)
      await expect(firstRow).toBeVisible()
    }
    await link('First visits').click()
    await page.getByRole('link', { name: 'The Heron Who Delivered the Post' }).click()
    await expect(page.getByRole('combobox', { name: 'Visits' })).toHaveValue('First visit to this production')
    await expect(save).toBeVisible()
  },
)
