import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'

test('events are found by word prefix, type and location', inSoak, async ({ counter }) => {
  const rows = counter.page.getByRole('listbox', { name: 'Events' }).getByRole('option')
  await counter.search('schub')
  await expect(rows).toHaveCount(1)
  await expect(rows.first()).toHaveAccessibleName(/Schubert After Dark/)
  await counter.search('comedy')
  await expect(rows.first()).toHaveAccessibleName(/Comedy/)
  await counter.search('cooperage club')
  await expect(rows.first()).toHaveAccessibleName(/Night Freight/)
  await counter.search('no such thing')
  await expect(rows).toHaveCount(0)
  await expect(counter.page.getByText(/No event matches/)).toBeVisible()
})

test('events can be searched, selected and opened by keyboard', inSoak, async ({ counter }) => {
  await counter.page.keyboard.press('/')
  await counter.page.keyboard.type('shandon')
  await expect(counter.eventRow('Night Freight')).toBeHidden()
  await counter.page.keyboard.press('ArrowDown')
  await counter.page.keyboard.press('Enter')
  await expect(counter.page.getByRole('heading', { level: 1, name: 'Schubert After Dark' })).toBeVisible()
})

test(
  'a long list follows the cursor, and renders rows at any scroll position',
  inSoak,
  async ({ counter }) => {
    const list = counter.page.getByRole('listbox', { name: 'Events' })
    const rows = list.getByRole('option')
    await expect(rows.first()).toBeVisible()
    const first = list.locator(`[id="${await rows.first().getAttribute('id')}"]`)
    await list.focus()
    for (let pages = 0; pages < 4; pages++) await counter.page.keyboard.press('PageDown')
    await expect(first).toHaveCount(0)
    const active = list.locator(`[id="${await list.getAttribute('aria-activedescendant')}"]`)
    await expect(active).toBeInViewport({ ratio: 1 })
    await list.locator('..').evaluate(scroller => scroller.scrollTo(0, 0))
    await expect(first).toBeInViewport({ ratio: 1 })
  },
)
