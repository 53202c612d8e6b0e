import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { aggregate } from './aggregate'

const since = '0.10.0'

/** How a call ended: its answer, or its refusal. Neither has a person's name or address. */
const outcome = z.looseObject({
  answer: z.unknown().optional(),
  refusal: z.looseObject({ code: z.string(), status: z.number().int(), data: z.unknown() }).optional(),
})

/** A writing call of the API, on a lease of a day. The last part is the hash of its `Idempotency-Key`. */
export const apiCall = aggregate(
  'api-call',
  ['keyId', 'hash'],
  z.looseObject({
    callId: id,
    /** Tells a repetition from another call under the same id. It needs the key's secret, so it gives no body away. */
    fingerprint: z.string(),
    /** The till that carries the call out, and since when. */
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

/** A customer who is signed in through a program, on a lease of a day. It is of no use without that program's key. */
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

/** How long the API's calls and sessions are remembered, at least. */
export const rememberedForMs = 86_400_000
