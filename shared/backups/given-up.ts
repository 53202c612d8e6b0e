import type { LostSale } from './lost-sale'

/**
 * Returns one record for each decision to give up an order's missing data. If the sale itself was missing too, its record
 * is preferred.
 */
export function givenUpAmong(all: readonly LostSale[]): LostSale[] {
  const decisions = new Map<string, LostSale>()
  for (const sale of all) {
    const { orderId, action, settled } = sale
    const decision = `${orderId} ${settled?.at}`
    if (settled && !settled.broughtBack && !(action && decisions.has(decision))) decisions.set(decision, sale)
  }
  return [...decisions.values()]
}
