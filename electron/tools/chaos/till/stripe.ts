import { newId } from '#shared/base/ids'
import { paymentsCapability } from '../../../services/payments'
import { caughtUp } from '../../../terminal/caught-up'
import { patiently } from '../patiently'
import type { StripeAccess } from '../stripe'
import { makePollDue } from './operations/stripe'
import { type ChaosWindow, manager } from './window'

type Till = Omit<ChaosWindow['terminal'], 'id' | 'seller'>

/** Gives the till the stand-in's key, unless it has it from an earlier run. The till must have been started with `stripeAt`. */
export async function connectStripe(till: Till, { key }: StripeAccess): Promise<void> {
  if (!till.stripe.hasKey())
    await patiently(async () => till.stripeSetup.connect(manager, { operationId: newId(), key }))
}

/** Does the till's outstanding work for Stripe now. Its own job may be pausing after failures, so a new one follows it. */
export async function finishStripeWork(till: Till): Promise<void> {
  await patiently(() => makePollDue(till))
  await caughtUp(till)
  await till.paymentsJob.look()
  await caughtUp(till)
  const { paymentsJob } = await paymentsCapability.start({ ...till, mail: undefined as never })
  await paymentsJob.look()
  await paymentsJob.close()
}
