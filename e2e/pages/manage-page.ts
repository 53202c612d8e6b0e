import { expect, type Locator, type Page } from '@playwright/test'
import { tillsNow } from '../drivers/clock'

/** The value to enter in a date-and-time field for a date `days` days from now. */
export const inDays = (days: number, time: string) => {
  const day = new Date(tillsNow() + days * 86_400_000)
  return `${day.toISOString().slice(0, 10)}T${time}`
}

export class ManagePage {
  readonly changes: Locator

  constructor(readonly page: Page) {
    this.changes = page.getByRole('region', { name: 'Changes' })
  }

  async open(name: string): Promise<void> {
    await this.page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: 'Manage' }).click()
    await this.page.getByRole('navigation', { name: 'Management' }).getByRole('link', { name }).click()
  }

  async openEvent(name: string): Promise<void> {
    await this.open('Events')
    // The row's date links to the performance, whereas its name may link to a production.
    const rows = this.page
      .getByRole('row')
      .filter({ has: this.page.getByRole('link', { name, exact: true }) })
    await rows.getByRole('link').first().click()
    await expect(this.page.getByRole('heading', { level: 1, name })).toBeVisible()
    await expect(this.changes).toBeVisible()
  }

  /** Fills in the form of a new event with one standing area and two prices, without submitting it. */
  async fillNewEvent(event: { name: string; start: string; adult: string; child: string }): Promise<void> {
    await this.open('Events')
    await this.page.getByRole('button', { name: 'New event' }).click()
    await this.page.getByLabel('Name', { exact: true }).fill(event.name)
    // If the venue has a hall, it is preselected.
    const hall = this.page.getByRole('combobox', { name: 'Hall', exact: true })
    if (await hall.isVisible()) await hall.selectOption('')
    await this.page.getByLabel('Type', { exact: true }).fill('Club')
    // Use a unique room, so that the event does not overlap with any other.
    await this.page.getByLabel('Location', { exact: true }).fill(`Room of ${event.name}`)
    await this.page.getByLabel('Starts', { exact: true }).fill(event.start)
    await this.page.getByLabel('Capacity of area 1').fill('120')
    await this.price('Adult').fill(event.adult)
    await this.price('Child').fill(event.child)
  }

  /** The input for one of the first ticket type's prices. */
  price(name: string): Locator {
    return this.page.getByRole('group', { name: 'Ticket 1', exact: true }).getByLabel(name, { exact: true })
  }

  async putOnSale(): Promise<void> {
    await this.page.getByRole('button', { name: 'Create and put on sale' }).click()
  }

  async save(): Promise<void> {
    await this.changes.getByRole('button', { name: 'Save changes' }).click()
  }
}
