import { createHash } from 'node:crypto'
import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import { consent, profile } from '#shared/customers/profile'
import { instant } from '#shared/events/event'
import { brought } from '#shared/imports/brought'
import { orderState } from '#shared/orders/order-states'
import { role } from '#shared/users/roles'
import { aggregate } from './aggregate'

/** A member of staff or a customer. The hashes (argon2id, PHC strings) never leave the main process. */
export const user = aggregate(
  'user',
  ['username'],
  z.looseObject({
    ...profile.shape,
    role,
    state: z.enum(['active', 'disabled']),
    /** A customer created at the counter has no password, and cannot sign in. */
    passwordHash: z.string().startsWith('$argon2id$').optional(),
    pinHash: z.string().startsWith('$argon2id$').optional(),
    /** Consecutive wrong PINs, counted across all terminals. */
    wrongPins: z.number().int().min(0).optional(),
    brought: brought.optional(),
    /** A promoter has opted out of sales emails. */
    stopsSalesMail: z.boolean().optional(),
    /**
     * What this duplicate contributed when it was merged into the record `to`: its fields, its consents, and the answers
     * that those consents replaced.
     */
    gave: z
      .looseObject({
        to: nameId.optional(),
        fields: z.array(z.string()),
        replaced: z.record(z.string(), consent.nullable()),
      })
      .optional(),
  }),
  {
    kept: true,
    person: 'by-own-rule',
    secrets: ['passwordHash', 'pinHash'],
    repeats: ['username'],
    training: 'none',
    comesBack: 'alone',
  },
)
export type User = ReturnType<typeof user.read>

/** The promoter whose events a user is allowed to see. A record that was merged into another has no access. */
export const presenterIn = ({ role, state, mergedInto, presenter }: User): string | undefined =>
  role === 'customer' && state === 'active' && mergedInto === undefined ? presenter : undefined

/** A fingerprint that changes with the password, for code that must not get the password hash. */
export const passwordMark = (passwordHash = ''): string =>
  createHash('sha256').update(passwordHash).digest('base64url')

/**
 * The owner of an email address (in lower case). The key is created only if it does not exist, so two tills cannot assign
 * the address to different people.
 */
export const email = aggregate('email', ['address'], z.looseObject({ username: nameId }), {
  kept: false,
  person: 'by-own-rule',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'alone',
})

/** An index of orders by buyer, with enough fields for a list. The order has the rest. */
export const purchase = aggregate(
  'purchase',
  ['username', 'eventId', 'orderId'],
  z.looseObject({
    orderId: id,
    number: z.string(),
    status: orderState,
    at: instant,
    totalMinor: z.number().int(),
    currency: z.string(),
    tickets: z.array(z.looseObject({ ticketType: id, priceType: id, quantity: z.number().int().min(1) })),
    /** How many of the tickets have been returned since. */
    givenBack: z.number().int().min(1).optional(),
  }),
  {
    kept: false,
    person: 'by-own-rule',
    secrets: [],
    repeats: ['orderId'],
    training: 'none',
    comesBack: 'alone',
  },
)

/** An erased customer's invoice. Once the accounts no longer need its address, the address and then this key are deleted. */
export const keptInvoice = aggregate('kept-invoice', ['issuedAt', 'orderId'], z.looseObject({}), {
  kept: false,
  person: 'by-own-rule',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'alone',
  since: '0.10.0',
})

export const favourite = aggregate('favourite', ['username', 'eventId'], z.looseObject({ at: instant }), {
  kept: false,
  person: 'in-key',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'alone',
})
