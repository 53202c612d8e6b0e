import { expect } from '@playwright/test'
import { test } from './gallery'

test('testing a missing port does not report success, and explains where to find the port name', async ({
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

test('an unreachable shared printer gets specific advice', async ({ gallery: { page, open } }) => {
  await open('printer/unreachable-share', 'en', 'FOYER-PC')
  await expect(page.getByRole('status').filter({ hasText: 'FOYER-PC' })).toContainText(
    'and the printer is shared',
  )
})

test('the counter lists the sales queued behind a paused one', async ({ gallery: { page, open } }) => {
  await open('printer/paused', 'en', 'T01-000412')
  await expect(page.getByRole('status', { name: 'Printing' })).toContainText(
    'Also waiting: T01-000414, T01-000413',
  )
})

test('in a short window, a printer problem leaves room for the basket’s lines', async ({
  gallery: { page, open },
}) => {
  await open('printer/paused-with-basket', 'de', 'T01-000412')
  // The space that a 960 by 600 window has left below its menu and the demo bar.
  await page.setViewportSize({ width: 960, height: 544 })
  const line = page.getByRole('complementary').getByRole('listitem').first()
  await expect(line).toBeInViewport({ ratio: 0.99 })
  await expect(page.getByText('Der Drucker ist angehalten.')).toBeInViewport()
})
