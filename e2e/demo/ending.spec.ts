import { readdir } from 'node:fs/promises'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'

const patiently = { timeout: 150_000 }

test(
  'the demo can be ended from the menu, and the till then offers to set up a venue',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const page = await till.openWindow()
    await page.getByRole('button', { name: /^Sell tickets/ }).click(patiently)
    await page
      .getByRole('banner')
      .getByRole('button', { name: /Nora Keane/ })
      .click()
    await page.getByRole('menuitem', { name: 'End the demo' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'End the demo' }).click()
    await expect(page.getByText('Set up your venue').first()).toBeVisible(patiently)
    expect(await readdir(till.dataDir)).toContainEqual(expect.stringMatching(/^house-until-/))
  },
)
