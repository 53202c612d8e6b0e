import type { TerminalClient } from '#shared/contract/index'
import type { Order } from '#shared/domain/order'
import { inCash } from '../../../stores/terminal'

/** One payment of a collection, as the terminal takes it. */
export type CollectPart = Parameters<TerminalClient['orders']['collect']>[0]['payments'][number]
export type CollectWay = CollectPart['method']

/** The ways to pay for an order later, the likeliest first. */
export const waysToPay = ({ invoice }: Order): readonly [CollectWay, ...CollectWay[]] =>
  invoice ? ['transfer', 'cash', 'card', 'gift'] : ['cash', 'card', 'gift', 'transfer']

/** What a person has typed towards the next part. */
export interface TypedPart {
  way: CollectWay
  /** Undefined means the whole open amount. */
  typedMinor: number | undefined
  reference: string
}

/** The next part, and what it leaves: `openMinor` to pay, `changeMinor` to hand back. */
export interface NextPart {
  part: CollectPart
  openMinor: number
  changeMinor: number
}

/** What is still to pay. */
export function openMinor(totalMinor: number, parts: readonly CollectPart[]): number {
  return totalMinor - parts.reduce((sum, { amountMinor }) => sum + amountMinor, 0)
}

/**
 * Turns the typed input into the next payment. Cash above the open amount gives change.
 * @returns the payment, or its problem: no amount, too much by any method but cash, or a gift card without a code
 */
export function nextPart(
  leftMinor: number,
  typed: TypedPart,
  currency = '',
): NextPart | 'no-amount' | 'too-much' | 'no-code' {
  const allMinor = typed.way === 'cash' ? inCash(leftMinor, currency) : leftMinor
  const { way, typedMinor = allMinor, reference } = typed
  const said = reference.trim()
  if (typedMinor <= 0 && allMinor > 0) return 'no-amount'
  if (way !== 'cash' && typedMinor > leftMinor) return 'too-much'
  if (way === 'gift' && said === '') return 'no-code'
  const amountMinor = typedMinor >= allMinor ? leftMinor : Math.min(typedMinor, leftMinor)
  const rest = { openMinor: leftMinor - amountMinor, changeMinor: Math.max(0, typedMinor - allMinor) }
  if (way === 'cash') return { part: { method: way, amountMinor, tenderedMinor: typedMinor }, ...rest }
  if (way === 'gift') return { part: { method: way, amountMinor, code: said }, ...rest }
  return { part: { method: way, amountMinor, ...(said && { reference: said }) }, ...rest }
}
