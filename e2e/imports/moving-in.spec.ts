import { expect, test } from '../fixtures'
import { journey } from '../hosts'
import { openCounter } from '../pages/counter-page'

const file = (name: string, lines: string[]) => ({
  name,
  mimeType: 'text/csv',
  buffer: Buffer.from(`${lines.join('\r\n')}\r\n`, 'latin1'),
})

test(
  'a manager tries, imports and takes back her lists, and the counter sells what came',
  journey,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till, 'manager')
    const { page } = counter
    const main = page.getByRole('main')
    await page.getByRole('link', { name: 'Manage' }).click()
    await page.getByRole('link', { name: 'Import and export' }).click()
    const bring = (name: string, lines: string[]) =>
      page.locator('input[type=file]').setInputFiles(file(name, lines))

    const people = [
      'Kunden 2026',
      'Vorname;Nachname;E-Mail;Merker',
      ...Array.from({ length: 2_500 }, (_, n) => `Jörg;Gast${n};gast${n}@example.org;Reihe ${n}`),
    ]
    await bring('kunden.csv', people)
    await expect(main).toContainText('New: 2,500')
    await page.getByRole('combobox', { name: 'Merker' }).selectOption({ label: 'Notes' })
    await page.keyboard.press('Control+Enter')
    await expect(main).toContainText('Imported: 2,500 rows.', { timeout: 60_000 })
    await bring('kunden-2.csv', people)
    await expect(page.getByRole('combobox', { name: 'Merker' })).toHaveValue('notes')
    await expect(main).toContainText('Here already: 2,500')
    await page.keyboard.press('Escape')

    await bring('programme.csv', [
      'Show,Date,Time,Hall,Price',
      'Tide Tables,04/05/2099,7.30pm,Market Hall,21',
    ])
    const begin = page.getByRole('button', { name: /^Import 1 row/ })
    await expect(begin).toBeDisabled()
    await page.getByRole('combobox', { name: /two days/ }).selectOption('day-first')
    await expect(main).toContainText('Tide Tables · 2099-05-04 19:30')
    await begin.click()
    await expect(main).toContainText('Imported: 1 row.')

    await page
      .getByRole('listitem')
      .filter({ hasText: 'kunden.csv' })
      .getByRole('button', { name: 'Take back' })
      .click()
    await page.keyboard.press('Alt+y')
    await expect(main).toContainText('Taken back: 2,500 rows.', { timeout: 60_000 })

    await page.getByRole('link', { name: 'Counter' }).click()
    await counter.search('Tide Tables')
    await counter.openEvent('Tide Tables')
    await page.keyboard.press('F1')
    await counter.expectTotal('€21.00')
  },
)
