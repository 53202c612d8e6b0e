import { watchBooks } from '../drivers/watched-books'
import { expect, test } from '../fixtures'
import { inSoak, onlyIn } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { surnames } from './names'

/** Milliseconds between keys. The till treats the faster speed as scanner input. */
const speeds = [0, 45]

test.describe.configure({ mode: 'parallel' })

for (const screen of ['counter', 'order', 'orders', 'drawer', 'customers', 'reports/day', 'manage'])
  test(
    `no surname and Enter changes an order, a place or a drawer: ${screen}`,
    onlyIn('browser', 'the page hears keys alike in both hosts', inSoak),
    async ({ startTill }) => {
      test.setTimeout(1_800_000)
      const till = await startTill({ demo: true, nodes: 1 })
      const counter = await openCounter(till, 'manager')
      const { page } = counter
      const search = page.getByRole('dialog', { name: 'Search' })
      await counter.openEvent('The Salt Road')
      for (const key of ['F1', 'Enter']) await page.keyboard.press(key)
      const paths: Record<string, string | null> = {
        order: await counter.lastSale.getByRole('link').getAttribute('href'),
        counter: new URL(page.url()).hash,
      }
      using books = await watchBooks(till)
      for (const name of surnames)
        for (const delay of speeds) {
          await page.evaluate(path => location.assign(path), paths[screen] ?? `#/${screen}`)
          await page.keyboard.type(delay ? name.toLowerCase() : name, { delay })
          await page.keyboard.press('Enter')
          await expect(page.getByText('Searching…')).toHaveCount(0)
          if (await search.isVisible()) await page.keyboard.press('Escape')
          expect(await books.areUnchanged(), name).toBe(true)
        }
    },
  )
