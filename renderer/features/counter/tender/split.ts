import { inCash } from '../../../stores/terminal'
/** A part of a payment, as the cashier put it together. `tenderedMinor`: the cash that was handed over for it. */
export type Part =
  | { method: 'cash'; amountMinor: number; tenderedMinor: number }
  | { method: 'card'; amountMinor: number }
  | { method: 'gift'; amountMinor: number; code: string; balanceMinor: number }

/** A gift card as it was looked up. */
export interface LookedUpGift {
  code: string
  balanceMinor: number
  currency: string
}

/** Why a part is refused. */
export type PartRefused = 'no-amount' | 'nothing-due' | 'too-much' | 'one-card' | 'gift-twice' | 'gift-empty'

/** What is left to pay. */
export function dueMinor(parts: readonly Part[], totalMinor: number): number {
  return totalMinor - parts.reduce((sum, { amountMinor }) => sum + amountMinor, 0)
}

/** The cash received, and the change due. */
export function cashOf(
  parts: readonly Part[],
  currency = '',
): { tenderedMinor: number; changeMinor: number } {
  const cash = parts.filter(part => part.method === 'cash')
  const tenderedMinor = cash.reduce((sum, part) => sum + part.tenderedMinor, 0)
  return {
    tenderedMinor,
    changeMinor: cash.reduce(
      (sum, part) => sum + Math.max(0, part.tenderedMinor - inCash(part.amountMinor, currency)),
      0,
    ),
  }
}

/**
 * Adds a part to `parts`.
 * @param askedMinor the typed amount; undefined means the rest. Excess cash gives change; a gift card pays at most its
 *   balance; a card pays at most the rest.
 * @param cards how many cards are allowed: an exchange allows one
 */
export function withPart(
  parts: readonly Part[],
  totalMinor: number,
  further: { method: 'cash' } | { method: 'card' } | { method: 'gift'; gift: LookedUpGift },
  askedMinor?: number,
  cards: 'one' | 'any' = 'any',
  currency = '',
): { parts: Part[] } | { refused: PartRefused } {
  const left = dueMinor(parts, totalMinor)
  const wanted = askedMinor ?? left
  if (left <= 0) return { refused: 'nothing-due' }
  if (wanted <= 0) return { refused: 'no-amount' }
  if (further.method === 'cash') {
    const tenderedMinor = askedMinor ?? inCash(left, currency)
    const part: Part = {
      method: 'cash',
      amountMinor: tenderedMinor >= inCash(left, currency) ? left : Math.min(wanted, left),
      tenderedMinor,
    }
    return { parts: [...parts, part] }
  }
  if (further.method === 'card') {
    if (cards === 'one' && parts.some(({ method }) => method === 'card')) return { refused: 'one-card' }
    if (wanted > left) return { refused: 'too-much' }
    return { parts: [...parts, { method: 'card', amountMinor: wanted }] }
  }
  const { code, balanceMinor } = further.gift
  if (parts.some(part => part.method === 'gift' && part.code === code)) return { refused: 'gift-twice' }
  if (balanceMinor <= 0) return { refused: 'gift-empty' }
  const amountMinor = Math.min(wanted, left, balanceMinor)
  return { parts: [...parts, { method: 'gift', amountMinor, code, balanceMinor }] }
}

/** Converts `parts` to the terminal's format. Of several cash parts, the last one carries the change. */
export function tendersOf(parts: readonly Part[]) {
  return parts.map(part => {
    if (part.method === 'gift')
      return { method: 'gift' as const, amountMinor: part.amountMinor, code: part.code }
    return part
  })
}
