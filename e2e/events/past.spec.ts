import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'

test(
  'going back from a past event returns to the past events list and keeps the search',
  inSoak,
  async ({ till }) => {
    const { page } = await openCounter(till, 'manager')
    await page.evaluate(() => location.assign('#/manage/events'))
    const past = page.getByRole('button', { name: 'Past', exact: true })
    const search = page.getByRole('main').getByRole('textbox')
    await past.click()
    await search.fill('Market')
    await page.getByRole('table').getByRole('link').nth(1).click()
    await expect(past).toBeHidden()
    await page.goBack()
    await expect(past).toHaveAttribute('aria-pressed', 'true')
    await expect(search).toHaveValue('Market')

    for (const path of ['#/orders', '#/manage/events']) {
      await page.evaluate(to => location.assign(to), path)
      await expect(past).toBeVisible({ visible: path !== '#/orders' })
    }
    await expect(search).toHaveValue('')
  },
)

test(
  'a future date for a long-past performance is rejected immediately, with no customers listed to notify',
  inSoak,
  async ({ startTill }) => {
    // All windows in an Electron instance share the clock that this test sets.
    const { page } = await openCounter(await startTill({ demo: true, nodes: 1 }), 'manager')
    await page.evaluate(() => location.assign('#/manage/events'))
    await page.getByRole('button', { name: 'Past', exact: true }).click()
    await page.getByRole('main').getByRole('textbox').fill('Market')
    await page.getByRole('table').getByRole('link').nth(1).click()
    const starts = page.getByLabel('Starts', { exact: true })
    const tellThem = page.getByRole('list', { name: 'Tickets for the old date' })
    await expect(starts).toBeVisible()
    await page.clock.setSystemTime(Date.now() + 60 * 86_400_000)
    await starts.fill('2099-06-01 20:00')
    await expect(page.getByText('This performance is too far in the past to change its date.')).toBeVisible()
    await expect(tellThem).toBeHidden()
  },
)
