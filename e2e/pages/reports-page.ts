import { expect, type Locator, type Page } from '@playwright/test'
import { savedFile } from '../drivers/saved-file'

/** A till builds its reporting database for the first report, which can take over half a minute on a busy computer. */
export const firstReport = { timeout: 120_000 }

export class ReportsPage {
  constructor(readonly page: Page) {}

  async open(): Promise<void> {
    await this.page
      .getByRole('navigation', { name: 'Screens' })
      .getByRole('link', { name: 'Reports' })
      .click()
    await expect(this.page.getByText(/^As of \d/)).toBeVisible(firstReport)
  }

  /** @param way a view, optionally followed by one of its pages: `Sales → Day` */
  async openReport(way: string, title = way): Promise<void> {
    const [name = '', label] = way.split(' → ')
    await this.page
      .getByRole('navigation', { name: 'Reports' })
      .getByRole('link', { name, exact: true })
      .click()
    if (label) await this.page.getByRole('combobox', { name: /^(Group by|Show)$/ }).selectOption({ label })
    await expect(this.heading(title)).toBeVisible()
  }

  heading(title: string): Locator {
    return this.page.getByRole('heading', { level: 1, name: title })
  }

  /** The named figure on the overview. */
  async figure(name: string): Promise<number> {
    const term = this.page.getByRole('term').filter({ hasText: name })
    const value = await term.locator('xpath=following-sibling::dd[1]').textContent()
    return Number(value?.replace(/[^\d.]/g, ''))
  }

  /** Chooses an item of the Export menu. @returns the saved file's path */
  async export(item: string): Promise<string> {
    await this.page.getByRole('button', { name: 'Export' }).click()
    return (await savedFile(this.page, () => this.page.getByRole('menuitem', { name: item }).click())).path
  }

  /** The table row containing a link with this name. */
  row(name: string): Locator {
    return this.page.getByRole('row').filter({ has: this.page.getByRole('link', { name }) })
  }
}
