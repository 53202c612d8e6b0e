import { expect, type Locator, type Page } from '@playwright/test'
import type { TillDriver, TillWindowOptions } from '../drivers/till'
import { type DemoRole, SignInPage } from './sign-in-page'

/** Opens another window of `till` and signs in a demo user. */
export async function openCounter(
  till: TillDriver,
  role: DemoRole = 'cashier',
  options?: TillWindowOptions,
): Promise<CounterPage> {
  const page = await till.openWindow(options)
  await new SignInPage(page).signInAs(role)
  return new CounterPage(page)
}

export class CounterPage {
  readonly basket: Locator
  readonly tender: Locator
  readonly pay: Locator
  readonly lastSale: Locator
  readonly notice: Locator

  constructor(readonly page: Page) {
    this.basket = page.getByRole('complementary', { name: 'Basket' })
    this.tender = page.getByRole('region', { name: 'Payment', exact: true })
    this.pay = this.tender.locator('[aria-keyshortcuts="Enter"]')
    this.lastSale = page.getByRole('status', { name: 'Last sale' })
    this.notice = page.getByRole('alert')
  }

  eventRow(name: string): Locator {
    return this.page.getByRole('option', { name: new RegExp(`, ${name},`) }).first()
  }

  async openEvent(name: string): Promise<void> {
    await this.eventRow(name).click()
    await expect(this.page.getByRole('heading', { level: 1, name })).toBeVisible()
  }

  /** This till's id, from the top bar. */
  async terminalId(): Promise<string> {
    return (
      (await this.page
        .getByRole('banner')
        .getByText(/^T\d\d$/)
        .textContent()) ?? ''
    )
  }

  async search(text: string): Promise<void> {
    await this.page.getByRole('combobox', { name: 'Search events' }).fill(text)
  }

  /** The number of available places, as shown in the open event's header. It excludes access seats. */
  async placesLeft(): Promise<number> {
    const text = await this.page
      .getByText(/^[\d,]+ left( \+ [\d,]+ access)?$/)
      .last()
      .textContent()
    return Number(text?.replace(/,| left.*/g, ''))
  }

  /** Focuses a row, such as `Balcony, row T`. Its seats then become `option` elements, positioned where they are drawn. */
  async goToRow(row: string): Promise<void> {
    const [section = '', label = ''] = row.split(', row ')
    await this.page.getByLabel('Go to section').selectOption({ label: section })
    await this.page.getByLabel('Go to row').selectOption({ label })
  }

  /** A seat in the focused row. Its accessible name is the text of its tooltip: `… seat 4, Sold`. */
  seat(label: string): Locator {
    return this.page.getByRole('option', { name: new RegExp(`seat ${label}\\b`) })
  }

  /** The card that says who has a seat. */
  seatCard(label: string): Locator {
    return this.page.getByRole('region', { name: new RegExp(`seat ${label}$`) })
  }

  /** The numbers of the available seats in the focused row, from one side to the other. */
  async freeSeats(): Promise<number[]> {
    const names = await this.page
      .getByRole('option', { name: /seat \d+, Zone/ })
      .evaluateAll(seats => seats.map(seat => seat.getAttribute('aria-label') ?? ''))
    return names.map(name => Number(/seat (\d+)/.exec(name)?.[1]))
  }

  /** The on-screen centre of a seat. */
  async middleOf(label: string): Promise<{ x: number; y: number }> {
    // The map may still be scrolling to the row, so wait until two readings give the same position.
    let before = ''
    for (;;) {
      const box = await this.seat(label).boundingBox()
      if (!box) throw new Error(`seat ${label} is not on the screen`)
      const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 }
      if (JSON.stringify(middle) === before) return middle
      before = JSON.stringify(middle)
      await this.page.waitForTimeout(60)
    }
  }

  /** Clicks the seat where it is drawn. */
  async clickSeat(label: string): Promise<void> {
    const { x, y } = await this.middleOf(label)
    await this.page.mouse.click(x, y)
  }

  /** The labels of the numbered seats in the basket. */
  seatsHeld(): Promise<string[]> {
    return this.basket.getByText(/^Row [A-Z]+, seat \d+$/).allTextContents()
  }

  /** Presses Escape until the basket is empty. */
  async empty(): Promise<void> {
    await expect(async () => {
      await this.page.keyboard.press('Escape')
      await expect(this.basket).toContainText('The basket is empty', { timeout: 500 })
    }).toPass()
  }

  async expectTotal(total: string): Promise<void> {
    await expect(this.tender.getByRole('status', { name: 'Total' })).toHaveText(total)
  }

  /** Waits until the last sale's order number differs from `before`, and returns it. */
  async orderNumber(before?: string): Promise<string> {
    await expect(this.lastSale).toContainText(/T\d\d-\d{6}/)
    if (before) await expect(this.lastSale).not.toContainText(before)
    return /T\d\d-\d{6}/.exec((await this.lastSale.textContent()) ?? '')?.[0] ?? ''
  }
}
