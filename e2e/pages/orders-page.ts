import { expect, type Locator, type Page } from '@playwright/test'

/** Page object for the Orders screen: the search, its results and the order page. */
export class OrdersPage {
  readonly search: Locator
  readonly list: Locator
  readonly acts: Locator
  readonly menu: Locator
  readonly timeline: Locator

  constructor(readonly page: Page) {
    this.search = page.getByRole('textbox', { name: 'Find an order' })
    this.list = page.getByRole('table', { name: 'Orders' })
    this.acts = page.getByRole('complementary', { name: 'Actions' })
    this.menu = page.getByRole('menu', { name: 'More actions' })
    this.timeline = page.getByRole('region', { name: 'History' })
  }

  /** Opens the Orders screen from any other screen. */
  async open(): Promise<void> {
    await this.page.getByRole('link', { name: 'Orders', exact: true }).first().click()
    await expect(this.search).toBeVisible()
  }

  /** Types the text into the search field and presses Enter. */
  async find(text: string): Promise<void> {
    await this.search.fill(text)
    await this.search.press('Enter')
  }

  /** Opens an order by its number and waits for its page. */
  async openOrder(number: string): Promise<void> {
    await this.find(number)
    await expect(this.page.getByRole('heading', { level: 1, name: number })).toBeVisible()
  }

  /** Waits for the order's actions and finds one, opening the menu if the page does not lead with it. */
  async action(name: string | RegExp): Promise<Locator> {
    const [button, more] = [this.act(name), this.act('More actions')]
    await expect(button.or(more).first()).toBeEnabled()
    if (await button.isVisible()) return button
    if (!(await this.menu.isVisible())) await more.click()
    return this.menu.getByRole('menuitem', { name })
  }

  /** Chooses one of the order's actions, wherever the page shows it. */
  async choose(name: string | RegExp): Promise<void> {
    await (await this.action(name)).click()
  }

  /** Closes the menu of actions and returns the focus to the page. */
  async closeMenu(): Promise<void> {
    await this.page.keyboard.press('Escape')
    await expect(this.menu).toBeHidden()
    await this.act('More actions').blur()
  }

  /** A button in the side panel, such as one in the open form. */
  act(name: string | RegExp): Locator {
    return this.acts.getByRole('button', { name })
  }

  /** The submit button of the open form. */
  get confirm(): Locator {
    return this.acts.getByRole('form').locator('button[type=submit]')
  }
}
