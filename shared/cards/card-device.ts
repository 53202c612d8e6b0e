import { z } from 'zod'

/**
 * A card device whose result is entered by hand. `manual`: a standalone card terminal, which the cashier reads.
 * `simulated`: buttons that imitate one for training, and move no money.
 */
export const answeredDeviceKind = z.enum(['manual', 'simulated'])

/** A till's card device. `driven`: an integrated card terminal that the till controls. */
export const cardDeviceKind = z.enum([...answeredDeviceKind.options, 'driven'])
export type CardDeviceKind = z.infer<typeof cardDeviceKind>

/** A driven terminal is stored in a till's record alongside the kind `manual`, so releases up to 0.8.0 treat it as manual. */
export function cardDeviceOf(till?: {
  cardDevice?: z.infer<typeof answeredDeviceKind> | undefined
  cardTerminal?: object | undefined
}): CardDeviceKind {
  if (till?.cardDevice === 'simulated') return 'simulated'
  return till?.cardTerminal ? 'driven' : 'manual'
}
