import type { Page } from '@playwright/test'
import { editEvent } from '../drivers/edit-event'
import type { TillDriver } from '../drivers/till'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { inDays, ManagePage } from '../pages/manage-page'
import { demoPassword, SignInPage } from '../pages/sign-in-page'

async function manager(till: TillDriver): Promise<ManagePage> {
  const page = await till.openWindow()
  await new SignInPage(page).signInAs('manager')
  return new ManagePage(page)
}

const end = (page: Page) => page.close()

test(
  'row 13: a manager creates an event with a standing area and two prices, and a cashier sells it at another till',
  journey,
  async ({ till, startTill }) => {
    const other = await startTill({ endpoints: till.endpoints })
    const counter = await openCounter(other)
    const { page } = counter
    const manage = await manager(till)

    await manage.fillNewEvent({ name: 'Boat Songs', start: inDays(1, '10:00'), adult: '18', child: '9,50' })
    // Form input is preserved while another screen is open.
    await manage.open('Events')
    await manage.page.getByRole('button', { name: 'New event' }).click()
    await expect(manage.price('Adult')).toHaveValue(/^18/)
    await manage.putOnSale()
    await expect(manage.page.getByRole('heading', { level: 1, name: 'Boat Songs' })).toBeVisible()

    await expect(counter.eventRow('Boat Songs')).toBeVisible()
    await counter.openEvent('Boat Songs')
    await page.keyboard.press('F1')
    await page.keyboard.press('F2')
    await counter.expectTotal('€27.50')
    await page.keyboard.press('Enter')
    expect(await counter.orderNumber()).not.toMatch(/^T01-/)
    const sale = manage.page.getByRole('region', { name: 'Sales', exact: true })
    await expect(sale.getByText('118', { exact: true })).toBeVisible()

    await test.step('a price change applies to the next ticket', async () => {
      await manage.price('Adult').fill('20')
      await manage.save()
      await expect(manage.changes.getByText('Saved.')).toBeVisible()
      await expect(page.getByRole('main')).toContainText('€20.00')
      await page.keyboard.press('F1')
      await counter.expectTotal('€20.00')
      await page.keyboard.press('Escape')
    })

    await test.step('an area cannot be made smaller than the number of places already taken', async () => {
      await manage.page.getByLabel('Capacity of area 1').fill('1')
      await manage.save()
      await expect(
        manage.page.getByText('The capacity cannot be lower than the 2 already in use.'),
      ).toBeVisible()
      await expect(manage.page.getByLabel('Capacity of area 1')).toBeFocused()
      await manage.changes.getByRole('button', { name: 'Discard' }).click()
      await expect(manage.page.getByLabel('Capacity of area 1')).toHaveValue('120')
    })

    await test.step('cancelling explains the consequences first', async () => {
      await sale.getByRole('button', { name: 'Cancel or postpone…' }).click()
      await manage.page.getByRole('button', { name: 'Cancel the performance…' }).click()
      await expect(
        manage.page.getByText('2 tickets become invalid, and €27.50 must be refunded'),
      ).toBeVisible()
      await manage.page.keyboard.press('Alt+y')
      await expect(manage.page.getByText('Cancelled. The tickets are no longer valid.')).toBeVisible()
    })
    await end(manage.page)
  },
)

test(
  'when an event closes, an existing basket can still be paid for but nothing more can be held',
  inSoak,
  async ({ counter, till }) => {
    const manage = await manager(till)
    await counter.openEvent('The Salt Road')
    await counter.page.keyboard.press('F1')
    await expect(counter.basket.getByRole('timer')).toBeVisible()

    await manage.openEvent('The Salt Road')
    const sale = manage.page.getByRole('region', { name: 'Sales', exact: true })
    await sale.getByRole('button', { name: 'Close sales' }).click()
    await expect(sale.getByText('closed', { exact: true })).toBeVisible()

    await counter.page.keyboard.press('Enter')
    await counter.orderNumber()
    await counter.page.keyboard.press('F1')
    await expect(counter.page.getByRole('main')).toContainText(/closed/)
    await expect(counter.basket.getByRole('timer')).toBeHidden()

    await sale.getByRole('button', { name: 'Open sales' }).click()
    await expect(sale.getByText('on sale', { exact: true })).toBeVisible()
    await end(manage.page)
  },
)

test('a voucher created by a manager applies its discount at the till', inSoak, async ({ counter, till }) => {
  const manage = await manager(till)
  await manage.open('Vouchers')
  const code = await manage.page.getByLabel('Code', { exact: true }).inputValue()
  expect(code).toMatch(/^[A-Z34679]{4}-[A-Z34679]{4}$/)
  await manage.page.getByRole('textbox', { name: 'Percentage off' }).fill('150')
  await manage.page.getByLabel('Name', { exact: true }).fill('Friends of the house')
  await manage.page.getByRole('button', { name: 'Create voucher' }).click()
  await expect(
    manage.page.getByText('Enter a percentage from 0.01 to 100, with up to two decimal places.'),
  ).toBeVisible()
  await manage.page.getByRole('textbox', { name: 'Percentage off' }).fill('25')
  await manage.page.getByLabel('Number of uses').fill('1')
  await manage.open('Gift cards')
  await manage.open('Vouchers')
  await expect(manage.page.getByLabel('Name', { exact: true })).toHaveValue('Friends of the house')
  await manage.page.getByRole('button', { name: 'Create voucher' }).click()
  await expect(manage.page.getByText(`${code} has been saved and is available at every till.`)).toBeVisible()

  await counter.openEvent('Night Freight')
  await counter.page.keyboard.press('F1')
  await counter.expectTotal('€16.00')
  await counter.page.keyboard.press('Alt+v')
  await counter.page.getByLabel('Voucher or discount code').fill(code)
  await counter.page.keyboard.press('Enter')
  await counter.expectTotal('€12.00')
  await counter.page.keyboard.press('Enter')
  await counter.orderNumber()

  await manage.open('Gift cards')
  await manage.open('Vouchers')
  await expect(manage.page.getByRole('row', { name: new RegExp(code) })).toContainText('1 of 1')
  await end(manage.page)
})

test('a fee set by a manager applies to the next ticket', inSoak, async ({ counter, till }) => {
  const manage = await manager(till)
  await manage.open('Tax and fees')
  const card = manage.page.getByRole('region', { name: 'Ticket fee' })
  await card.getByLabel('Charge a fee on every paid ticket').check()
  await card.getByLabel('Fee name').fill('Service')
  await card.getByLabel('Fee per ticket').fill('-1')
  await manage.changes.getByRole('button', { name: 'Save' }).click()
  await expect(card.getByText('Enter an amount above zero', { exact: false })).toBeVisible()
  await card.getByLabel('Fee per ticket').fill('1.50')
  await manage.changes.getByRole('button', { name: 'Save' }).click()
  await expect(manage.changes.getByText('Saved.')).toBeVisible()

  await counter.openEvent('Night Freight')
  await counter.page.keyboard.press('F1')
  await counter.expectTotal('€17.50')
  await counter.page.keyboard.press('Escape')

  await card.getByLabel('Charge a fee on every paid ticket').uncheck()
  await manage.changes.getByRole('button', { name: 'Save' }).click()
  await expect(manage.changes.getByText('Saved.')).toBeVisible()
  await manage.open('Venue')
  await expect(manage.page.getByRole('region', { name: 'Venue details' })).toContainText(
    'Only an admin can change these settings.',
  )
  await end(manage.page)
})

test('an invalid form shows the error next to the field, and creates nothing', inSoak, async ({ till }) => {
  const manage = await manager(till)
  const { page } = manage
  await manage.fillNewEvent({ name: 'Past Tense', start: inDays(-2, '20:00'), adult: '-5', child: '9' })
  await manage.putOnSale()
  await expect(page.getByText('This time is in the past.')).toBeVisible()
  await expect(page.getByText('The price cannot be negative.')).toBeVisible()
  await expect(page.getByLabel('Starts', { exact: true })).toBeFocused()
  await page.getByLabel('Name', { exact: true }).fill('n'.repeat(10_000))
  await expect(page.getByText('This is 10,000 characters long. The limit is 160.')).toBeVisible()
  await page.getByLabel('Name', { exact: true }).fill('Past Tense')
  await page.getByLabel('Starts', { exact: true }).fill(inDays(3, '20:00'))
  await manage.price('Adult').fill('0')
  await page.getByRole('button', { name: 'Save as draft' }).click()
  await expect(page.getByRole('heading', { level: 1, name: 'Past Tense' })).toBeVisible()

  await manage.open('Events')
  await expect(page.getByRole('link', { name: 'Past Tense' })).toBeHidden()
  await page.getByRole('button', { name: 'Drafts' }).click()
  await page.getByRole('link', { name: 'Past Tense' }).click()
  await page.getByRole('button', { name: 'Remove event' }).click()
  await page.getByRole('button', { name: 'Remove it' }).click()
  await page.getByRole('button', { name: 'Drafts' }).click()
  await expect(page.getByText('There are no drafts.')).toBeVisible()
  await end(page)
})

test('postponing an event also moves its doors-open time', inSoak, async ({ till }) => {
  const manage = await manager(till)
  const { page } = manage
  await manage.openEvent('Schubert After Dark')
  const starts = page.getByLabel('Starts', { exact: true })
  const doors = page.getByLabel('Doors', { exact: true })
  await starts.fill(inDays(60, '20:00'))
  await doors.fill('45')
  await starts.fill('7.30')
  await manage.save()
  await expect(starts).toHaveAccessibleDescription('07:30 or 19:30? Add am or pm.')
  await starts.fill(inDays(61, '15:00'))
  await expect(doors).toHaveAccessibleDescription('Doors open at 14:15')
  await manage.changes.getByRole('button', { name: 'Discard' }).click()
  await end(page)
})

test('an event whose times have seconds can be moved', inSoak, async ({ startTill }) => {
  const till = await startTill({ demo: true, nodes: 1 })
  const manage = await manager(till)
  const { page } = manage
  await manage.openEvent('Schubert After Dark')
  const starts = page.getByLabel('Starts', { exact: true })
  const before = await starts.inputValue()
  const api = await editEvent(till, page)
  const [start, salesUntil] = [`${inDays(60, '20:00')}:30Z`, `${inDays(60, '18:59')}:59Z`]
  await api.event(event => ({ ...event, start, salesUntil, end: undefined, doors: undefined }))
  await expect(starts).not.toHaveValue(before)
  await starts.fill(inDays(61, '20:00'))
  await manage.save()
  await expect(manage.changes).toContainText('Saved')
  await api.back()
})

test('row 7: when two people edit an event, both changes are kept, and the second is warned if they edited the same field', async ({
  till,
}) => {
  const first = await manager(till)
  const second = await manager(till)
  const name = 'Schubert After Dark'
  for (const { page, openEvent } of [first, second].map(one => ({
    page: one.page,
    openEvent: () => one.openEvent(name),
  }))) {
    await openEvent()
    await page.getByText('Promoter, description, sales period, currency').click()
  }
  await second.page.getByLabel('Description').fill('By candle light')
  await second.page.getByLabel('Promoter', { exact: true }).fill('Second')
  await first.page.getByLabel('Promoter', { exact: true }).fill('First')
  // Form input survives a visit to another screen.
  await first.page.getByRole('link', { name: 'Counter', exact: true }).first().click()
  await expect(first.changes).toBeHidden()
  await first.page.goBack()
  await expect(first.changes).toContainText('unsaved changes')
  await first.page.getByText('Promoter, description, sales period, currency').click()
  await first.save()
  await expect(first.changes.getByText('Saved.')).toBeVisible()

  await expect(second.changes.getByText('Someone else has just changed this event.')).toBeVisible()
  await second.save()
  await expect(second.changes.getByRole('alert')).toContainText('Someone else changed')
  await second.changes.getByRole('button', { name: 'Discard' }).click()
  await expect(second.page.getByLabel('Promoter', { exact: true })).toHaveValue('First')
  await second.page.getByLabel('Description').fill('By candle light')
  await second.save()
  await expect(second.changes.getByText('Saved.')).toBeVisible()
  await expect(first.page.getByLabel('Description')).toHaveValue('By candle light')

  // Later specs on this till search for the event by its promoter.
  await first.page.getByLabel('Promoter', { exact: true }).fill('Shandon Chamber Players')
  await first.save()
  await expect(second.page.getByLabel('Promoter', { exact: true })).toHaveValue('Shandon Chamber Players')
  await end(first.page)
  await end(second.page)
})

test('a manager sets their own PIN, and an admin sets one for another user', inSoak, async ({ till }) => {
  const manage = await manager(till)
  await manage.open('Your PIN')
  await manage.page.getByLabel('PIN', { exact: true }).fill('47')
  await manage.page.getByRole('button', { name: 'Set PIN' }).click()
  await expect(manage.page.getByText('Enter four to eight digits.', { exact: true })).toBeVisible()
  await manage.page.getByLabel('PIN', { exact: true }).fill('4711')
  await manage.page.getByLabel('Confirm PIN').fill('4711')
  await manage.page.getByLabel('Current password').fill('somebody else’s')
  await manage.page.getByRole('button', { name: 'Set PIN' }).click()
  await expect(manage.page.getByText('Your current password is incorrect.')).toBeVisible()
  await manage.page.getByLabel('Current password').fill(demoPassword.manager)
  await manage.page.keyboard.press('Enter')
  await expect(manage.page.getByText('Your new PIN now works at every till.')).toBeVisible()
  await end(manage.page)

  const page = await till.openWindow()
  await new SignInPage(page).signInAs('admin')
  await page.getByRole('link', { name: 'Admin' }).click()
  await page.getByRole('button', { name: 'Aoife Sexton' }).click()
  await page.getByLabel('New PIN').fill('12 34')
  await page.keyboard.press('Enter')
  await expect(page.getByText('Enter four to eight digits.')).toBeVisible()
  await page.getByLabel('New PIN').fill('123456')
  await page.keyboard.press('Enter')
  await expect(page.getByText('Saved. The change now applies at every till.')).toBeVisible()
  await end(page)
})
