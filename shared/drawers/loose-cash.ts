import { z } from 'zod'
import { id } from '../base/ids'
import { currency } from '../base/money'
import { amountOf } from './figures'
import type { Movement } from './movement'
import type { OrderPosting } from './report'

/** What a till took in cash on one day while no drawer was in it, less what it paid out. */
export const looseCash = z.object({ till: id, currency, amountMinor: z.number().int() })
export type LooseCash = z.infer<typeof looseCash>

/** The loose cash that these movements have booked to drawers. */
export const takenIn = (movements: readonly Movement[]): LooseCash[] =>
  movements.flatMap(({ takenAt: till, currency, amountMinor, to }) =>
    till ? { till, currency, amountMinor: to ? amountMinor : -amountMinor } : [],
  )

/** What is left of the cash of a day's postings without a shift, after that day's movements. */
export function looseCashOf(outside: readonly OrderPosting[], movements: readonly Movement[]): LooseCash[] {
  const sums = new Map<string, LooseCash>()
  for (const { terminalId: till, posting, action } of outside) {
    // A payment that is booked to another method moves no cash.
    if (action === 'payment-corrected') continue
    const { currency, money } = posting
    const own = sums.get(`${till} ${currency}`) ?? { till, currency, amountMinor: 0 }
    own.amountMinor += amountOf(money.filter(({ method }) => method === 'cash'))
    sums.set(`${till} ${currency}`, own)
  }
  for (const { till, currency, amountMinor } of takenIn(movements)) {
    const own = sums.get(`${till} ${currency}`)
    if (own) own.amountMinor -= amountMinor
  }
  return [...sums.values()].filter(({ amountMinor }) => amountMinor !== 0)
}
