import type { Locator, Page } from '@playwright/test'

/** Page object that operates the kiosk by touch and counts the taps. */
export class AudiencePage {
  readonly basket: Locator
  readonly cards: Locator
  readonly heading: Locator
  touches = 0

  constructor(readonly page: Page) {
    this.basket = page.getByRole('region', { name: 'Your tickets' })
    this.cards = page.getByRole('main').getByRole('listitem').getByRole('button')
    this.heading = page.getByRole('heading', { level: 1 })
  }

  button(name: string | RegExp, within: Page | Locator = this.page): Locator {
    return within.getByRole('button', { name, exact: true })
  }

  async touch(target: string | RegExp | Locator): Promise<void> {
    await (typeof target === 'string' || target instanceof RegExp ? this.button(target) : target).tap()
    this.touches++
  }

  /** Opens the earliest performance with this name. */
  open(name: string): Promise<void> {
    return this.touch(this.cards.filter({ hasText: name }).first())
  }

  choose(name: string): Promise<void> {
    return this.touch(this.page.getByRole('radio', { name }))
  }

  /** Fills in the named form field by field, and submits it. */
  async send(name: string, fields: Record<string, string>): Promise<void> {
    const form = this.page.getByRole('form', { name })
    for (const [label, value] of Object.entries(fields)) await form.getByLabel(label).fill(value)
    await this.page.keyboard.press('Enter')
  }

  /** The names of the controls that are too small for a finger. */
  smallTargets(): Promise<string[]> {
    return this.page.locator('button, input, select').evaluateAll(controls =>
      controls.flatMap(control => {
        const { width, height } = control.getBoundingClientRect()
        return width > 0 && Math.min(width, height) < 48 ? [control.outerHTML] : []
      }),
    )
  }
}
