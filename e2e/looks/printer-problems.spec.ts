import { expect } from '@playwright/test'
import { test } from './gallery'

test('the tests of a missing port claim no success, and say where to find its name', async ({
  gallery: { page, open },
}) => {
  await open('printer/missing-port', 'en', 'not responding')
  const advice = page.getByRole('status').filter({ hasText: 'Device Manager' })
  await expect(advice).toContainText('COM7')
  await page.getByRole('button', { name: 'Print a test ticket' }).click()
  await expect(page.getByText('The test ticket has not been printed.')).toBeVisible()
  await page.getByRole('button', { name: 'Open the drawer' }).click()
  await expect(advice.filter({ hasText: 'The drawer did not open' })).toBeVisible()
})

test('a share that cannot be reached has advice of its own', async ({ gallery: { page, open } }) => {
  await open('printer/unreachable-share', 'en', 'FOYER-PC')
  await expect(page.getByRole('status').filter({ hasText: 'FOYER-PC' })).toContainText(
    'and the printer is shared',
  )
})

test('the counter names the sales that wait behind a paused one', async ({ gallery: { page, open } }) => {
  await open('printer/paused', 'en', 'T01-000412')
  await expect(page.getByRole('status', { name: 'Printing' })).toContainText(
    'Also waiting: T01-000414, T01-000413',
  )
})

test('in a short window, a printer problem leaves room for the basket’s lines', async ({
  gallery: { page, open },
}) => {
  await open('printer/paused-with-basket', 'de', 'T01-000412')
  // What a window of 960 by 600 leaves below its menu and the demo bar.
  await page.setViewportSize({ width: 960, height: 544 })
  const line = page.getByRole('complementary').getByRole('listitem').first()
  await expect(line).toBeInViewport({ ratio: 0.99 })
  await expect(page.getByText('Der Drucker ist angehalten.')).toBeInViewport()
})
