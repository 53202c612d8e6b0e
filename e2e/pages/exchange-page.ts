import type { Locator } from '@playwright/test'
import type { CounterPage } from './counter-page'

/** Page object for the counter during a ticket exchange. */
export class ExchangePage {
  readonly strip: Locator
  /** The tickets being returned. */
  readonly old: Locator

  constructor(readonly counter: CounterPage) {
    this.strip = counter.page.getByRole('region', { name: 'Exchange', exact: true })
    this.old = counter.basket.getByRole('region', { name: 'Returning' })
  }

  /** The confirmation that `count` tickets were exchanged. */
  done(count: number): Locator {
    const name = count === 1 ? '1 ticket exchanged' : `${count} tickets exchanged`
    return this.counter.basket.getByRole('status', { name })
  }

  /** Moves the keyboard focus from the seats back to the counter. */
  async leaveTheMap(): Promise<void> {
    await this.counter.page.evaluate('document.activeElement?.blur()')
  }
}
