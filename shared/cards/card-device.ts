import { z } from 'zod'

/**
 * A card device whose result a person enters. `manual`: a card terminal on the counter, which the cashier reads.
 * `simulated`: buttons that imitate one for training, and move no money.
 */
export const answeredDeviceKind = z.enum(['manual', 'simulated'])

/** A till's card device. `driven`: a card terminal that the till itself talks to. */
export const cardDeviceKind = z.enum([...answeredDeviceKind.options, 'driven'])
export type CardDeviceKind = z.infer<typeof cardDeviceKind>

/**
 * The card device that a till's record names. A driven terminal is stored beside the kind `manual`, which is what
 * releases up to 0.8.0 make of it.
 */
export function cardDeviceOf(till?: {
  cardDevice?: z.infer<typeof answeredDeviceKind> | undefined
  cardTerminal?: object | undefined
}): CardDeviceKind {
  if (till?.cardDevice === 'simulated') return 'simulated'
  return till?.cardTerminal ? 'driven' : 'manual'
}
