import { create } from 'zustand'
import type { TerminalClient } from '#shared/contract/index'
import type { Basket } from '#shared/selling/contract'
import type { TillStore } from '../till-store'

/** A basket's price after applying the customer's vouchers. */
export type Quote = Awaited<ReturnType<TerminalClient['selling']['quote']>>

/** A quote, valid only for the basket, lines and vouchers in `for`. */
export interface QuoteState {
  for: { basketId: string; lines: Basket['lines']; vouchers: readonly string[] } | undefined
  quote: Quote | undefined
}

export const createQuotes = () => create<QuoteState>(() => ({ for: undefined, quote: undefined }))
export type Quotes = ReturnType<typeof createQuotes>

export interface QuotingOptions {
  till: TillStore
  quotes: Quotes
  selling: Pick<TerminalClient['selling'], 'quote'>
  basket: () => Basket | undefined
  /** Called when a voucher no longer gives a discount. */
  onUnusable(failure: unknown): void
}

/** Keeps a basket's quote up to date. A quote redeems no vouchers and is not binding, since the sale checks them again. */
export function createQuoting({ till, quotes, selling, basket, onUnusable }: QuotingOptions) {
  let asked = 0

  /** Requests a new quote if the basket or its vouchers have changed. */
  async function renew() {
    const held = basket()
    const { vouchers } = till.getState()
    if (!held || vouchers.length === 0) {
      asked++
      if (quotes.getState().quote) quotes.setState({ for: undefined, quote: undefined })
      return
    }
    const { for: known } = quotes.getState()
    const isKnown =
      known?.basketId === held.basketId && known.lines === held.lines && known.vouchers === vouchers
    if (isKnown) return
    const own = ++asked
    quotes.setState({ for: { basketId: held.basketId, lines: held.lines, vouchers } })
    try {
      const quote = await selling.quote({ basketId: held.basketId, vouchers: [...vouchers] })
      if (own === asked) quotes.setState({ quote })
    } catch (failure) {
      if (own !== asked) return
      till.setState({ vouchers: [] })
      quotes.setState({ for: undefined, quote: undefined })
      onUnusable(failure)
    }
  }

  return {
    renew,
    /**
     * Adds a voucher code to the basket.
     * @throws a `CallFailure` if the code gives no discount. Earlier codes are kept.
     */
    async add(basketId: string, code: string) {
      const { vouchers } = till.getState()
      if (vouchers.includes(code)) return
      // The total is uncertain until the quote arrives.
      till.setState(({ underWay }) => ({ underWay: underWay + 1 }))
      try {
        const { discounts } = await selling.quote({ basketId, vouchers: [...vouchers, code] })
        // Store the code in its canonical form.
        till.setState(now => ({ vouchers: [...new Set([...now.vouchers, discounts.at(-1)?.code ?? code])] }))
        await renew()
      } finally {
        till.setState(({ underWay }) => ({ underWay: underWay - 1 }))
      }
    },
    remove(code: string) {
      till.setState(state => ({ vouchers: state.vouchers.filter(voucher => voucher !== code) }))
      return renew()
    },
  }
}
