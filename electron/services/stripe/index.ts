import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import { onceSwitchedOn, type SettingsService } from '../settings'
import { type AccountOptions, createAccount } from './account'
import { type KeyOptions, keepKey } from './key'
import { createSetup } from './setup'

export type { StripeAccount } from './account'
export { isRejected, listAll, openClient, type StripeCall, unlessMissing, unlessRejected } from './client'
export { missingPermissions } from './permissions'
export { changeStatus, keyHolders, stripeModeOf, venueMarkOf } from './status'

type Needs = { settings: SettingsService } & Pick<KeyOptions, 'secrets'> & Pick<AccountOptions, 'stripeAt'>

/** The venue's Stripe account. Card readers and online payments are built on it. */
export const stripeCapability = capability({
  alsoIn: ['training'],
  async start(terminal: Terminal & Needs) {
    const key = await keepKey(terminal)
    const setup = createSetup({ ...terminal, key })
    const connect = onceSwitchedOn(terminal.settings, setup.connect, 'entries')
    return {
      stripe: createAccount({ ...terminal, key }),
      stripeSetup: { ...setup, connect },
      stripeKeyJob: key.job,
    }
  },
  backgroundJobs: ({ stripeKeyJob }) => [stripeKeyJob],
  routes: ({ stripeSetup }): Routes<'stripe'> => ({ stripe: stripeSetup }),
})
