import { z } from 'zod'

/**
 * A card device whose result is entered by hand. `manual` is a standalone card terminal, whose result the cashier reads
 * off. `simulated` is a set of buttons that imitate a card terminal for training and move no money.
 */
export const answeredDeviceKind = z.enum(['manual', 'simulated'])

/** A till's card device. The till controls a `driven` (ZVT) card terminal and a Stripe `reader`. */
export const cardDeviceKind = z.enum([...answeredDeviceKind.options, 'driven', 'reader'])
export type CardDeviceKind = z.infer<typeof cardDeviceKind>

/** A till's record stores an integrated card terminal alongside the kind `manual`, so releases up to 0.8.0 treat it as manual. */
export function cardDeviceOf(till?: {
  cardDevice?: z.infer<typeof answeredDeviceKind> | undefined
  cardTerminal?: object | undefined
  stripeReader?: object | undefined
}): CardDeviceKind {
  if (till?.cardDevice === 'simulated') return 'simulated'
  if (till?.cardTerminal) return 'driven'
  return till?.stripeReader ? 'reader' : 'manual'
}

/** Whether the till sends payments to the device itself. */
export const isIntegrated = (kind: CardDeviceKind | undefined): boolean =>
  kind === 'driven' || kind === 'reader'
