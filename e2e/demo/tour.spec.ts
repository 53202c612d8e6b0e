import { catalogues } from '#shared/languages/all'
import { auditKeyspace } from '../../electron/checks/audit/audit-keyspace'
import { expectAccessible } from '../drivers/accessible'
import { connectTo } from '../drivers/cluster'
import { expect, test } from '../fixtures'
import { journey } from '../hosts'
import { CounterPage } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

const patiently = { timeout: 150_000 }

test(
  'the first five minutes with a mouse: a tour card, a sale, a second cashier and each role',
  journey,
  async ({ startTill }) => {
    // Uses its own till, because the second cashier leaves a terminal, a user and a Z report behind in the venue.
    const till = await startTill({ demo: true, nodes: 1 })
    const page = await till.openWindow()
    const errors: string[] = []
    page.on('pageerror', ({ message }) => errors.push(message))
    const counter = new CounterPage(page)
    const bar = page.getByRole('region', { name: 'Demo' })
    const secondCashier = bar.getByRole('switch', { name: 'Second cashier' })
    const heading = page.getByRole('heading', { level: 1 })

    await test.step('a tour card opens its screen, and one click switches role', async () => {
      await page.getByRole('button', { name: /^Check the cluster.*Sign in as Fergal Dunne/ }).click(patiently)
      await expect(heading).toHaveText('Health')
      await expect(page.getByText('Sales stop, because this is the only node.')).toBeVisible()
      await bar.getByRole('button', { name: 'Sell tickets' }).click()
      await expect(page.getByRole('banner')).toContainText('Nora Keane')
      await expect(page.getByRole('link', { name: 'Cluster' })).toBeHidden()
    })

    await test.step('three clicks sell two tickets', async () => {
      const adult = page.locator('button[aria-keyshortcuts="F1"]')
      await adult.click()
      await adult.click()
      await expect(counter.basket).toContainText('2 tickets')
      await counter.pay.click()
      await counter.orderNumber()
    })

    await counter.search('Salt Road')
    await counter.openEvent('The Salt Road')
    await page.locator('button[aria-keyshortcuts="F1"]').click()
    await expect.poll(() => counter.seatsHeld()).toHaveLength(1)
    const held = await counter.seatsHeld()

    await test.step('a second cashier sells tickets for the performance on screen', async () => {
      const sold = () => page.getByText(/^[\d,]+ of [\d,]+ sold$/).textContent()
      const before = await sold()
      await expect(secondCashier).not.toBeChecked()
      await secondCashier.click()
      await expect.poll(sold, patiently).not.toBe(before)
      await expect(bar).toContainText(/Róisín Furlong at T\d\d sold/)
      await expectAccessible(page)
    })

    await test.step('the manager sees the second cashier’s sales arrive, and turns her off', async () => {
      await bar.getByRole('button', { name: 'See revenue' }).click()
      await expect(page.getByRole('banner')).toContainText('Aoife Sexton')
      const figures = page
        .getByRole('main')
        .getByText(/^€[\d,.]+$/)
        .first()
      const before = await figures.textContent(patiently)
      await expect(figures).not.toHaveText(before ?? '', patiently)
      await secondCashier.click()
      await expect(bar).toContainText(/sold \d+ tickets? in her shift/)
    })

    await test.step('the basket is preserved, and the demo bar can be hidden and shown', async () => {
      await bar.getByRole('button', { name: 'Sell tickets' }).click()
      await expect.poll(() => counter.seatsHeld()).toEqual(held)
      await expect(heading).toHaveText('The Salt Road')
      await counter.empty()
      await bar.getByRole('button', { name: 'See revenue' }).click()
      await expect(page).toHaveURL(/#\/reports\/overview/)
      await bar.getByRole('button', { name: 'Sell tickets' }).click()
      await expect(heading).toHaveText('The Salt Road')
      await bar.getByRole('button', { name: 'Hide this bar' }).click()
      await expect(bar).toBeHidden()
      await page.getByRole('button', { name: 'appearance and sign-out' }).click()
      await page.getByRole('menuitem', { name: 'Show the demo bar' }).click()
      await expect(secondCashier).not.toBeChecked()
      await new SignInPage(page).signOut()
      await page.getByRole('button', { name: /^See revenue.*Sign in as Aoife Sexton/ }).click()
      await expect(page).toHaveURL(/#\/reports\/overview/)
    })

    await test.step('the chosen language carries over to the next role', async () => {
      await page.getByRole('button', { name: 'appearance and sign-out' }).click()
      await page.getByRole('menuitemradio', { name: 'Deutsch' }).click()
      await page.getByRole('button', { name: catalogues.de.tourText.tours.admin.title }).click()
      await expect(page.getByRole('banner')).toContainText('Fergal Dunne')
      await expect(page).toHaveURL(/#\/cluster\/health/)
      await expect(page.locator('html')).toHaveAttribute('lang', 'de')
    })

    const keys = connectTo(till.endpoints)
    try {
      expect((await auditKeyspace(keys)).violations).toEqual([])
    } finally {
      keys.close()
    }
    expect(errors).toEqual([])
  },
)
