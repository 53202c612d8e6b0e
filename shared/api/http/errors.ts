import { ORPCError } from '@orpc/contract'
import { z } from 'zod'

/** Errors specific to the API. Every other code is one of the counter's refusals. */
export const apiErrors = {
  KEY_UNKNOWN: {
    status: 401,
    what: 'The key is missing, mistyped or revoked.',
    next: 'Send it as “Authorization: Bearer KEY”. An admin can create keys under Admin → Integrations.',
  },
  KEY_IN_ADDRESS: {
    status: 401,
    what: 'Only keys for reading events or sales can be used in a URL, because URLs are often shared.',
    next: 'Send this key as “Authorization: Bearer KEY”.',
  },
  KEY_NOT_FOR_THIS: {
    status: 403,
    what: 'This key’s task does not allow this request.',
    next: 'Use a key with one of the tasks in “details”.',
  },
  TOO_MANY_CALLS: {
    status: 429,
    what: 'This key has reached its request limit for this minute.',
    next: 'Wait for the number of seconds given in the Retry-After header.',
  },
  NO_SUCH_CALL: {
    status: 404,
    what: 'There is no endpoint with this method and path.',
    next: 'See the list of endpoints at /api/v1 or in /api/v1/openapi.json.',
  },
  BODY_UNREADABLE: {
    status: 400,
    what: 'The body must be a JSON object.',
    next: 'Send JSON with the header “Content-Type: application/json”.',
  },
  BODY_TOO_LARGE: {
    status: 413,
    what: 'The body is larger than 256 kB.',
    next: 'Send less in one request.',
  },
  CALL_ID_MISSING: {
    status: 400,
    what: 'A request that changes data needs a unique id of at most 200 characters.',
    next: 'Send a new UUID in the Idempotency-Key header, and reuse it when you retry the request.',
  },
  CALL_ID_REUSED: {
    status: 422,
    what: 'This Idempotency-Key has already been used for a different request.',
    next: 'Nothing was changed. Use a new value for each new request.',
  },
  CALL_RUNNING: {
    status: 409,
    what: 'Another till is still processing this request.',
    next: 'Retry in a few seconds with the same Idempotency-Key.',
  },
  SHARE_USED_UP: {
    status: 409,
    what: 'This would exceed the key’s limit on unpaid seats for this event.',
    next: 'No more seats were held. Pay for or release some holds and reservations, or ask the admin for a larger share.',
  },
  NOT_DUE: {
    status: 409,
    what: 'This refund is not yours to pay. The box office may have paid it already.',
    next: 'Do not send any money. Check the order’s “refunds” again.',
  },
  HOUSE_SENDS_NO_MAIL: {
    status: 409,
    what: 'The venue has no mail server.',
    next: 'Fetch the tickets and send them yourself, or ask the admin to set up email.',
  },
  RECOVERING: {
    status: 503,
    what: 'A backup has been restored, and the box office is recovering the changes made since.',
    next: 'Retry in 30 seconds with the same Idempotency-Key.',
  },
  DISCARDED_AFTER_RESTORE: {
    status: 409,
    what: 'This request was carried out, but conflicted with other sales after a restore, and the box office has discarded it.',
    next: 'Do not retry. Any tickets from it are invalid. Settle the money with the box office.',
  },
  FAILED: {
    status: 500,
    what: 'The request failed because of an internal error.',
    next: 'Retry with the same Idempotency-Key. If it fails again, contact the admin, who can find the details in the till’s log.',
  },
} as const
export type ApiErrorCode = keyof typeof apiErrors

export const apiError = (code: ApiErrorCode, data: object = {}) =>
  new ORPCError(code, { defined: true, status: apiErrors[code].status, data })

/** The body of every response with a status of 400 or above. */
export const errorBody = z.object({
  code: z.string().describe('Each endpoint lists its error codes by status. Later releases may add more.'),
  message: z.string().describe('What happened, in a sentence.'),
  next: z.string().describe('What to do.'),
  details: z
    .record(z.string(), z.unknown())
    .describe('For example, `taken` lists the seats that are unavailable.'),
})
export type ErrorBody = z.infer<typeof errorBody>
