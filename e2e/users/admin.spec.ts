import { connectTo } from '../drivers/cluster'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { CounterPage } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

test(
  'an unreadable value is shown to the admin by its key, and sales continue',
  journey,
  async ({ till }) => {
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('admin')
    const keys = connectTo(till.endpoints)
    const key = 'ticket:night-freight:broken'
    await keys.txn({ compare: [], success: [{ op: 'put', key, value: '{"v":1,"half' }] })
    await page.getByRole('link', { name: 'Admin' }).click()
    await page.getByRole('link', { name: /Unreadable values/ }).click()
    await expect(page.getByText(key)).toBeVisible()

    await page.getByRole('link', { name: 'Counter' }).click()
    const counter = new CounterPage(page)
    await counter.openEvent('Night Freight')
    await page.keyboard.press('F1')
    await page.keyboard.press('Enter')
    await counter.orderNumber()

    await keys.txn({ compare: [], success: [{ op: 'delete', key }] })
    await page.getByRole('link', { name: 'Admin' }).click()
    await page.getByRole('link', { name: /Unreadable values/ }).click()
    await expect(page.getByText(key)).toBeHidden()
    keys.close()
    await page.close()
  },
)

test('the keyspace can be browsed, and no response contains a hash', async ({ till }) => {
  const page = await till.openWindow()
  await new SignInPage(page).signInAs('admin')
  await page.getByRole('link', { name: 'Admin' }).click()
  await page.getByRole('link', { name: 'Keyspace' }).click()
  await page.getByLabel('Key prefix').fill('user:fe')
  await page.getByRole('button', { name: 'Run', exact: false }).last().click()
  await expect(page.getByText('user:fergal').first()).toBeVisible()
  await expect(page.getByText('$argon2id$')).toHaveCount(0)
  await page.close()
})

test('sales can be queried in read-only SQL', inSoak, async ({ till }) => {
  const page = await till.openWindow()
  await new SignInPage(page).signInAs('admin')
  await page.getByRole('link', { name: 'Admin' }).click()
  await page.getByRole('link', { name: 'Query sales' }).click()
  const question = page.getByRole('textbox', { name: 'Query' })
  // The first query starts building the reporting database. Queries are refused until it is ready.
  await expect(async () => {
    await question.press('Control+Enter')
    await expect(page.getByRole('cell', { name: 'The Salt Road' })).toBeVisible({ timeout: 1_000 })
  }).toPass()
  await question.fill('DELETE FROM orders')
  await question.press('Control+Enter')
  await expect(page.getByText('Enter a single SELECT statement. You cannot change data here.')).toBeVisible()
  await page.close()
})
