import { isRefusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import type { MailService } from '../mail'
import type { SellingService, Unattended } from '../selling'
import type { StripeAccount } from '../stripe'
import { dismissing } from './alerts'
import { startBatch } from './batches'
import { createCheckouts } from './checkouts'
import { keepPayments } from './job'
import { notTakenWriter } from './letter'
import { emailLink, reviewLink } from './links'
import { createTurns, type PaymentParts } from './parts'
import { followState } from './state'

export type { Checkouts } from './checkouts'

type Needs = {
  customers: PaymentParts['customers']
  stripe: StripeAccount
  selling: SellingService
  /** Training mode has neither of these. */
  unattended?: () => Promise<Unattended>
  mail?: MailService
}

/** Stripe payments for which no card is present: payment links, refunds, and whatever Stripe reports later. */
export const paymentsCapability = capability({
  alsoIn: ['training'],
  start(terminal: Terminal & Needs) {
    const steps = async () => ((await terminal.unattended?.()) ?? terminal).selling
    const parts: PaymentParts = { ...terminal, steps, ...createTurns() }
    terminal.mail?.addWriter(notTakenWriter(parts))
    const service: Service<'payments', 'emailLink' | 'check' | 'refundPerformance' | 'dismiss'> = {
      emailLink: (by, input) => emailLink(parts, by, input),
      // An order that is not ready is left to the background job.
      check: ({ orderId }) =>
        reviewLink(parts, orderId).catch((error: unknown) => {
          if (!isRefusal(error, 'EDITED_MEANWHILE')) throw error
        }),
      refundPerformance: (by, input) => startBatch(parts, by, input),
      dismiss: dismissing(parts),
    }
    const state = (_: unknown, signal: AbortSignal | undefined) => followState(parts, signal)
    return {
      payments: { ...service, state },
      checkouts: createCheckouts(parts),
      paymentsJob: keepPayments(parts),
    }
  },
  backgroundJobs: ({ paymentsJob }) => [paymentsJob],
  routes: ({ payments }): Routes<'payments'> => ({ payments }),
})
