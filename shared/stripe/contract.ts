import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { stripeMode } from './stripe'

const setup = z.looseObject({
  /** Absent until Stripe is set up. */
  mode: stripeMode.optional(),
  /** The demo or training mode, which accept only a test key. */
  isPractice: z.boolean(),
  account: z.looseObject({ accountId: z.string(), name: z.string() }).optional(),
  /** How this till stores the key. Absent if it has none. */
  keptBy: z.enum(['system', 'file']).optional(),
  /** The tills that have the key. */
  keyAt: z.array(z.looseObject({ terminalId: id, name: z.string(), isRunning: z.boolean() })),
  /** When the payment test last passed. */
  provenAt: instant.optional(),
})
export type StripeSetup = z.infer<typeof setup>

/** The venue's Stripe account. Its key is pasted at each till that needs it, and never leaves that till. */
export const stripeContract = {
  setup: reads('manager').output(setup),
  /** Checks a key with Stripe and stores it on this till. The first key also connects the venue to the key's account. */
  connect: writes('manager')
    .input(z.strictObject({ operationId: id, key: z.string().trim().max(300) }))
    .output(setup)
    .errors(
      refusing(
        'STRIPE_KEY_REFUSED',
        'STRIPE_FAILED',
        'STRIPE_IN_USE',
        'HOUSE_NOT_RAISED',
        'EDITED_MEANWHILE',
        'DISK_FAILED',
      ),
    ),
  /** Disconnects the venue from its account. Every till then deletes the key. */
  disconnect: writes('manager')
    .input(z.strictObject({ operationId: id }))
    .output(setup)
    .errors(refusing('STRIPE_IN_USE', 'EDITED_MEANWHILE')),
}
