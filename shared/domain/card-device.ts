import { z } from 'zod'

/**
 * A till's card device. `manual`: a card terminal on the counter, which the cashier reads. `simulated`: buttons that
 * imitate one for training, and move no money.
 */
export const cardDeviceKind = z.enum(['manual', 'simulated'])
export type CardDeviceKind = z.infer<typeof cardDeviceKind>
