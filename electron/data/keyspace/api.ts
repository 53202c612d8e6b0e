import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { aggregate } from './aggregate'

const since = '0.10.0'

/** The outcome of a call: its response or its refusal. Neither contains a person's name or address. */
const outcome = z.looseObject({
  answer: z.unknown().optional(),
  refusal: z.looseObject({ code: z.string(), status: z.number().int(), data: z.unknown() }).optional(),
})

/** A mutating API call, on a one-day lease. The last key part is the hash of its `Idempotency-Key`. */
export const apiCall = aggregate(
  'api-call',
  ['keyId', 'hash'],
  z.looseObject({
    callId: id,
    /**
     * Distinguishes a retry from another call with the same id. Computing it requires the API key's secret, so it reveals
     * nothing about the body.
     */
    fingerprint: z.string(),
    /** The till that is handling the call, and when it started. */
    terminalId: id,
    at: instant,
    outcome: outcome.optional(),
  }),
  {
    kept: false,
    person: 'nobody',
    secrets: ['collectCode'],
    repeats: [],
    training: 'none',
    comesBack: 'newest',
    onLease: true,
    since,
  },
)
export type StoredCall = ReturnType<typeof apiCall.read>

/** The session of a customer signed in through an API client, on a one-day lease. It is useless without that client's API key. */
export const apiSession = aggregate(
  'api-session',
  ['keyId', 'session'],
  z.looseObject({ username: nameId, passwordMark: z.string(), until: instant }),
  {
    kept: false,
    person: 'by-own-rule',
    secrets: ['passwordMark'],
    repeats: [],
    training: 'none',
    comesBack: 'never',
    onLease: true,
    since,
  },
)

/** The minimum time for which API calls and sessions are kept. */
export const rememberedForMs = 86_400_000
