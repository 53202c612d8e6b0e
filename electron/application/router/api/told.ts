import { ORPCError } from '@orpc/server'
import { apiErrors, type ErrorBody } from '#shared/api/http/errors'
import { situations } from '#shared/api/http/situations'
import type { RefusalCode, RefusalData } from '#shared/contract/refusals'
import { englishOf } from '#shared/languages/coded'
import { refusalText } from '#shared/languages/en/refusals/index'
import type { Sentence } from '#shared/languages/sentence'
import { isCoded } from '#shared/languages/wording'

/** Refusal fields that only staff are allowed to see: who has taken a place or uses an address, and at which till. */
const forStaff = new Set(['sellerName', 'byName', 'usedBy', 'email', 'terminalId'])

/** Returns a refusal's data in a form that is safe to store and to show to API clients. Messages become English text. */
export const publicData = (data: unknown): Record<string, unknown> =>
  JSON.parse(
    JSON.stringify(data ?? {}, function (this: { state?: string }, name, value: unknown) {
      if (isCoded(value)) return englishOf(value)
      return forStaff.has(name) || (name === 'reason' && this.state === 'block') ? undefined : value
    }),
  )

const again = 'Retry in a few seconds with the same Idempotency-Key.'
const onceThereIsRoom =
  'The storage is full. Once an admin has reclaimed space, retry with the same Idempotency-Key.'
const holdAgain = {
  what: 'The hold has ended: it expired, was released or became an order, or its event was cancelled.',
  next: 'Unless it became an order, create a new hold or refund what you have charged.',
}

/** Replacements for those counter messages that refer to the screen or mention people by name. */
const forPrograms: { [Code in RefusalCode]?: (data: RefusalData<Code>) => Partial<Sentence> } = {
  SEAT_TAKEN: ({ taken }) => ({
    what: `Not available: ${taken.map(({ placeLabel }) => placeLabel).join('; ') || 'the requested seats'}.`,
    next: 'Nothing was held. Choose other seats.',
  }),
  SOLD_OUT: () => ({ next: 'Nothing was held. Request fewer tickets or another ticket type.' }),
  HOLD_EXPIRED: () => holdAgain,
  HELD_LONG_ENOUGH: () => ({
    what: 'The hold cannot be extended again.',
    next: 'Sell it, or turn it into a reservation.',
  }),
  NO_MAIL_ADDRESS: () => ({
    what: 'The order has no usable email address.',
    next: 'If the order has no buyer, include “email”. Otherwise, fetch the tickets and send them yourself.',
  }),
  BASKET_TAKEN: () => holdAgain,
  BASKET_CHANGED: () => ({ what: 'The box office has changed the hold.', next: 'Fetch the hold again.' }),
  NOT_FOUND: ({ what, id }) => ({
    ...(what === 'place' && { what: `Seat “${id}” is not sold under this ticket type.` }),
    next:
      what === 'order'
        ? 'Check the id. A sell key can only see its own orders. For an order from /orders/mine, also send “session”.'
        : what === 'place'
          ? 'Check “areaId” and “slot”, and use a ticket type that covers the seat’s zone.'
          : 'Check the id.',
  }),
  PAYMENT_WRONG: () => ({
    next: 'Nothing was sold. Send payments that add up to “dueMinor” in “details”, with a new Idempotency-Key.',
  }),
  ORDER_EXISTS: () => ({
    what: 'This hold has already become an order.',
    next: 'Fetch that order. Do not charge the customer twice.',
  }),
  ORDER_ABANDONED: () => ({ what: 'The order was not created.', next: 'Create a new hold.' }),
  APPROVAL_NEEDED: () => ({
    next: 'This cannot be done through the API. Refer the customer to the box office.',
  }),
  EMAIL_TAKEN: () => ({
    what: 'Another customer already has this email address.',
    next: 'To sell, send the name and email address as the order’s “guest”. To set up an account or a password, continue with POST /auth/password-code.',
  }),
  SIGN_IN_FAILED: () => ({ what: 'The email address or password is incorrect.' }),
  NOT_SIGNED_IN: () => ({ what: 'This session has ended.', next: 'Sign the customer in again.' }),
  OUTCOME_UNKNOWN: ({ isFull }) => ({ next: isFull ? onceThereIsRoom : again }),
  NO_QUORUM: () => ({ next: again }),
  LOCKED_AFTER_RESTORE: () => ({
    next: 'Do not order or charge again. Retry later with the same Idempotency-Key.',
  }),
  REPORTS_NOT_READY: () => ({ next: 'Retry in a minute.' }),
  STARTING: () => ({ next: again }),
}

type ApiErrorTexts = Partial<Record<string, (data: never) => Partial<Sentence>>>
const own: Partial<Record<string, Sentence>> = apiErrors
const ofSituation: Partial<Record<string, Sentence>> = situations

/** Converts a router error into the response for an API client. No details of a bug are exposed. */
export function told(error: unknown): { status: number; body: ErrorBody } {
  const { code = '', status = 500, data = {} } = error instanceof ORPCError ? error : {}
  const usual = (refusalText as ApiErrorTexts)[code]
  if (!usual && !own[code]) return told(new ORPCError('FAILED'))
  const details = publicData(data)
  const instead =
    ofSituation[String(details.situation)] ??
    own[code] ??
    (forPrograms as ApiErrorTexts)[code]?.(details as never)
  // The counter's message may need data that has been removed.
  const { what = '', next = '' } =
    instead?.what && instead.next ? instead : { ...usual?.(details as never), ...instead }
  return { status, body: { code, message: what, next, details } }
}
