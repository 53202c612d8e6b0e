import type { LostSale } from './lost-sale'

/** One record for each decision to give up an order's missing data. Prefers the sale's own record, if that was missing too. */
export function givenUpAmong(all: readonly LostSale[]): LostSale[] {
  const decisions = new Map<string, LostSale>()
  for (const sale of all) {
    const { orderId, action, settled } = sale
    const decision = `${orderId} ${settled?.at}`
    if (settled && !settled.broughtBack && !(action && decisions.has(decision))) decisions.set(decision, sale)
  }
  return [...decisions.values()]
}
