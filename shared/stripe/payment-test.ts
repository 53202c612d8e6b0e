import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { message } from '../base/message'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'

const checkName = z.enum([
  'permissions',
  'reader',
  'sale',
  'decline',
  'abort',
  'repeat',
  'refund',
  'link',
  'released-link',
  'link-refund',
  'events',
  'clean-up',
])
export type CheckName = z.infer<typeof checkName>

/**
 * A check has `failed` only if the outcome for money was wrong. `differences` compares what happened with the right
 * outcome for money and with the simulation, in the terms of Stripe's API.
 */
const checkResult = z.looseObject({
  name: checkName,
  status: z.enum(['ok', 'warning', 'failed']),
  differences: z.array(z.looseObject({ what: z.string(), expected: z.string(), found: z.string() })),
})
export type CheckResult = z.infer<typeof checkResult>

const progress = z.looseObject({
  against: z.enum(['stripe', 'simulation']),
  /** `unfinished` means that something other than a check ended the test: see `refusal` or `problem`. */
  is: z.enum(['running', 'passed', 'failed', 'stopped', 'timed-out', 'unfinished']),
  checks: z.array(checkResult),
  /** The payment links that the user still has to pay. */
  links: z.array(z.looseObject({ name: checkName, url: z.string() })),
  refusal: z.looseObject({ code: z.string(), data: z.unknown() }).optional(),
  problem: message.optional(),
})
export type PaymentTestProgress = z.infer<typeof progress>

/** Tries payments in a temporary venue. A till runs one test at a time, which carries on if its page is closed. */
export const paymentTestContract = {
  /** The test that is running on this till, or else the last one. */
  state: reads('manager').output(eventIterator(z.looseObject({ test: progress.optional() }))),
  /** Does nothing while a test is running. Without a key, only the simulation is tested, and a pass is not recorded. */
  start: writes('manager')
    .input(z.strictObject({ key: z.string().trim().max(300).optional() }))
    .output(z.looseObject({}))
    .errors(refusing('STRIPE_KEY_REFUSED')),
  stop: reads('manager').output(z.looseObject({})),
}
