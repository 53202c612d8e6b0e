import { z } from 'zod'

/**
 * A card device whose result is entered by hand. `manual` is a standalone card terminal, whose result the cashier reads
 * off. `simulated` is a set of buttons that imitate a card terminal for training and move no money.
 */
export const answeredDeviceKind = z.enum(['manual', 'simulated'])

/** A till's card device. `driven`: an integrated card terminal that the till controls. */
export const cardDeviceKind = z.enum([...answeredDeviceKind.options, 'driven'])
export type CardDeviceKind = z.infer<typeof cardDeviceKind>

/** A till's record stores an integrated card terminal alongside the kind `manual`, so releases up to 0.8.0 treat it as manual. */
export function cardDeviceOf(till?: {
  cardDevice?: z.infer<typeof answeredDeviceKind> | undefined
  cardTerminal?: object | undefined
}): CardDeviceKind {
  if (till?.cardDevice === 'simulated') return 'simulated'
  return till?.cardTerminal ? 'driven' : 'manual'
}
