import { z } from 'zod'
import { id } from '../base/ids'
import { currency } from '../base/money'
import { amountOf } from './figures'
import type { Movement } from './movement'
import type { OrderPosting } from './report'

/** The net cash that a till took on one day while it had no drawer. */
export const looseCash = z.object({ till: id, currency, amountMinor: z.number().int() })
export type LooseCash = z.infer<typeof looseCash>

/** The loose cash that these movements assigned to drawers. */
export const takenIn = (movements: readonly Movement[]): LooseCash[] =>
  movements.flatMap(({ takenAt: till, currency, amountMinor, to }) =>
    till ? { till, currency, amountMinor: to ? amountMinor : -amountMinor } : [],
  )

/** The cash that was posted outside any shift on one day and is still unassigned after that day's movements. */
export function looseCashOf(outside: readonly OrderPosting[], movements: readonly Movement[]): LooseCash[] {
  const sums = new Map<string, LooseCash>()
  for (const { terminalId: till, posting, action } of outside) {
    // Correcting a payment's method moves no cash.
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
