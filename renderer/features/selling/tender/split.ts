import { z } from 'zod'
import { amountMinor } from '#shared/base/money'
import { inCash } from '../../../stores/terminal'

/** A part of a payment, as the cashier put it together. `tenderedMinor`: the cash that was handed over for it. */
export const part = z.discriminatedUnion('method', [
  z.object({ method: z.literal('cash'), amountMinor, tenderedMinor: amountMinor }),
  z.object({ method: z.literal('card'), amountMinor }),
  z.object({ method: z.literal('transfer'), amountMinor, reference: z.string().optional() }),
  z.object({ method: z.literal('gift'), amountMinor, code: z.string(), balanceMinor: amountMinor }),
])
export type Part = z.infer<typeof part>

/** A gift card as it was looked up. */
export interface LookedUpGift {
  code: string
  balanceMinor: number
  currency: string
}

/** Why a part is refused. */
export type PartRefused =
  | 'no-amount'
  | 'nothing-due'
  | 'too-much'
  | 'too-many'
  | 'one-card'
  | 'gift-twice'
  | 'gift-empty'

const mostParts = 10

/** What is left to pay. */
export function dueMinor(parts: readonly Part[], totalMinor: number): number {
  return totalMinor - parts.reduce((sum, own) => sum + own.amountMinor, 0)
}

/**
 * The parts for a total that has changed since they were entered: none pays more than is left, and cash that was change
 * pays first. A part that is not needed at all stays whole, so that the cashier sees it and gives it back.
 */
export function fitted(parts: readonly Part[], totalMinor: number, currency = ''): Part[] {
  let leftMinor = totalMinor
  return parts.map(own => {
    const mostMinor = own.method === 'cash' ? own.tenderedMinor : own.amountMinor
    const coversAll = mostMinor >= (own.method === 'cash' ? inCash(leftMinor, currency) : leftMinor)
    const paysMinor =
      leftMinor <= 0 ? own.amountMinor : coversAll ? leftMinor : Math.min(mostMinor, leftMinor)
    leftMinor -= paysMinor
    return { ...own, amountMinor: paysMinor }
  })
}

/** The parts, with this sum as what was handed over for the last cash. Undefined if it does not cover such a part. */
export function withCashHanded(
  parts: readonly Part[],
  tenderedMinor: number,
  currency = '',
): Part[] | undefined {
  const last = parts.findLast(({ method }) => method === 'cash')
  if (!last || tenderedMinor < inCash(last.amountMinor, currency)) return undefined
  return parts.map(own => (own === last ? { ...own, tenderedMinor } : own))
}

/** Adds cash that replaces a declined card. The change that the cashier still holds counts as handed over for it. */
export function withCashInstead(
  parts: readonly Part[],
  cash: Part & { method: 'cash' },
  currency = '',
): Part[] {
  const { changeMinor } = cashOf(parts, currency)
  const rest = parts.map(own =>
    own.method === 'cash'
      ? { ...own, tenderedMinor: Math.min(own.tenderedMinor, inCash(own.amountMinor, currency)) }
      : own,
  )
  return [...rest, { ...cash, tenderedMinor: cash.tenderedMinor + changeMinor }]
}

/**
 * The parts and their change, where the cashier still holds `spareMinor` of change. If that covers the last cash part,
 * and no larger note was typed for it, nothing more is handed over.
 */
export function withSpare(parts: readonly Part[], spareMinor: number, currency = '') {
  const last = parts.findLast(own => own.method === 'cash')
  const isCovered = last && last.tenderedMinor <= Math.min(spareMinor, inCash(last.amountMinor, currency))
  return {
    parts: parts.map(own => (isCovered && own === last ? { ...last, tenderedMinor: 0 } : own)),
    changeMinor: cashOf(parts, currency).changeMinor + spareMinor - (isCovered ? last.tenderedMinor : 0),
  }
}

/** The cash received, and the change due. */
export function cashOf(
  parts: readonly Part[],
  currency = '',
): { tenderedMinor: number; changeMinor: number } {
  const cash = parts.filter(own => own.method === 'cash')
  const tenderedMinor = cash.reduce((sum, own) => sum + own.tenderedMinor, 0)
  return {
    tenderedMinor,
    changeMinor: cash.reduce(
      (sum, own) => sum + Math.max(0, own.tenderedMinor - inCash(own.amountMinor, currency)),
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
  further:
    | { method: 'cash' }
    | { method: 'card' }
    | { method: 'transfer'; reference: string }
    | { method: 'gift'; gift: LookedUpGift },
  askedMinor?: number,
  cards: 'one' | 'any' = 'any',
  currency = '',
): { parts: Part[] } | { refused: PartRefused } {
  const left = dueMinor(parts, totalMinor)
  const wanted = askedMinor ?? left
  if (left <= 0) return { refused: 'nothing-due' }
  if (parts.length >= mostParts) return { refused: 'too-many' }
  if (wanted <= 0) return { refused: 'no-amount' }
  if (further.method === 'cash') {
    const tenderedMinor = askedMinor ?? inCash(left, currency)
    const cash: Part = {
      method: 'cash',
      amountMinor: tenderedMinor >= inCash(left, currency) ? left : Math.min(wanted, left),
      tenderedMinor,
    }
    return { parts: [...parts, cash] }
  }
  if (further.method === 'card') {
    if (cards === 'one' && parts.some(({ method }) => method === 'card')) return { refused: 'one-card' }
    if (wanted > left) return { refused: 'too-much' }
    return { parts: [...parts, { method: 'card', amountMinor: wanted }] }
  }
  if (further.method === 'transfer') {
    if (wanted > left) return { refused: 'too-much' }
    const { method, reference } = further
    return { parts: [...parts, { method, amountMinor: wanted, ...(reference && { reference }) }] }
  }
  const { code, balanceMinor } = further.gift
  if (parts.some(own => own.method === 'gift' && own.code === code)) return { refused: 'gift-twice' }
  if (balanceMinor <= 0) return { refused: 'gift-empty' }
  const paysMinor = Math.min(wanted, left, balanceMinor)
  return { parts: [...parts, { method: 'gift', amountMinor: paysMinor, code, balanceMinor }] }
}

/** Converts `parts` to the terminal's format. Of several cash parts, the last one carries the change. */
export function tendersOf(parts: readonly Part[]) {
  return parts.map(own => {
    if (own.method === 'gift')
      return { method: 'gift' as const, amountMinor: own.amountMinor, code: own.code }
    return own
  })
}

/** The same for a basket, whose panel offers no transfer. */
export const counterTendersOf = (parts: readonly Part[]) =>
  tendersOf(parts).filter(own => own.method !== 'transfer')
