import { expect, type Locator, type Page } from '@playwright/test'

/** Page object for the settings pages under Manage. */
export class SettingsPage {
  constructor(readonly page: Page) {}

  async open(name = 'This till'): Promise<void> {
    await this.page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: 'Manage' }).click()
    await this.page.getByRole('navigation', { name: 'Management' }).getByRole('link', { name }).click()
    await expect(this.page.getByRole('heading', { level: 1, name })).toBeVisible()
  }

  card(name: string): Locator {
    return this.page.getByRole('region', { name })
  }

  async save(): Promise<void> {
    const bar = this.card('Changes')
    await bar.getByRole('button', { name: 'Save' }).click()
    await expect(bar.getByText(/^Saved/)).toBeVisible()
  }

  /** Sets up a network printer on this computer that prints tickets after each sale. */
  async printOn(port: number): Promise<void> {
    const printer = this.card('This till’s printer')
    await printer.getByLabel('Connection').selectOption('Network printer')
    await printer.getByLabel('Address').fill('127.0.0.1')
    await printer.getByLabel('Port').fill(String(port))
    await this.save()
  }

  /** Fills in the settings for a card terminal on this computer, without saving. @returns the settings card with its fields */
  async typeCardTerminal({ port, password }: { port: number; password: string }): Promise<Locator> {
    const cards = this.card('Card payments at this till')
    await cards.getByLabel('Card terminal').selectOption('driven')
    await cards.getByLabel('Address').fill('127.0.0.1')
    await cards.getByLabel('Port').fill(String(port))
    await cards.getByLabel('Terminal password').fill(password)
    return cards
  }

  /** Chooses the device that takes this till's card payments. */
  async askCards(kind: 'Standalone card terminal' | 'Simulated terminal for training'): Promise<void> {
    const cards = this.card('Card payments at this till')
    await cards.getByLabel('Card terminal').selectOption(kind)
    await this.save()
  }
}
