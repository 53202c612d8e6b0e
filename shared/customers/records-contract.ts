import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { language } from '../base/language'
import { mailAddress } from '../base/mail-address'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { buyerName } from '../orders/find-orders'
import { order } from '../orders/order'
import { personName } from './contract'
import { phoneNumber } from './phone-number'
import { consent, consentSources, longestAddress, profile, purposes, retention } from './profile'

const orNothing = <S extends z.ZodType>(field: S) => field.or(z.literal(''))

/** The fields of a customer that can be edited. An empty text removes what was stored. */
export const personFields = z.strictObject({
  name: personName,
  email: orNothing(mailAddress),
  phone: orNothing(phoneNumber),
  language: orNothing(language),
  address: z.string().trim().max(longestAddress),
  postalCode: z.string().trim().max(20),
  city: z.string().trim().max(80),
  country: z.string().trim().max(60),
  accessNeeds: z.string().trim().max(300),
  notes: z.string().trim().max(2_000),
})
export type PersonFields = z.infer<typeof personFields>

/** A customer with the people that they are linked to. */
const personView = z.looseObject({
  person: profile.loose(),
  maySignIn: z.boolean(),
  household: z.array(buyerName),
  doubles: z.array(profile.loose()),
})
export type PersonView = z.infer<typeof personView>

/** Everything that the venue has stored about a person. */
const personExport = z.looseObject({
  format: z.literal('ticketcd-person/1'),
  exportedAt: z.string(),
  /** The person's own record, then those that were merged into it. */
  records: z.array(profile.loose()),
  orders: z.array(order),
  /** Favourites, notifications and messages, as they are stored. */
  others: z.array(z.looseObject({ kind: z.string(), key: z.string(), value: z.unknown() })),
})
export type PersonExport = z.infer<typeof personExport>

/** What an erasure deletes, and what stays. */
const erasure = z.looseObject({
  at: z.string(),
  /** The names of the fields that the person's records have. */
  fields: z.array(z.string()),
  /** How many keys of each other kind go, such as `favourite`. */
  others: z.record(z.string(), z.number()),
  /** The numbers of the orders that stay, without a name. */
  orders: z.array(z.string()),
  /** The invoices that keep their address, each with its last day. */
  invoices: z.array(z.looseObject({ number: z.string(), keptUntil: z.string() })),
  /** The numbers of the orders that prevent the erasure: something is still to be paid, or paid back. */
  open: z.array(z.string()),
  /** Tickets for performances that are still to come. They stay valid. */
  futureTickets: z.number(),
})
export type Erasure = z.infer<typeof erasure>

/** Somebody who has said yes, and how to reach them. */
const recipient = profile
  .pick({
    username: true,
    name: true,
    email: true,
    phone: true,
    language: true,
    address: true,
    addressEnd: true,
  })
  .extend({ consent })
  .loose()
export type Recipient = z.infer<typeof recipient>

const who = z.strictObject({ username: nameId })
const done = z.looseObject({})
const editing = refusing('NOT_FOUND', 'EDITED_MEANWHILE')

/** The screen *People*. Where a procedure names a record that was merged, it means the customer who has it now. */
export const customerRecordsContract = {
  /** The customers that match, or all for an empty text, by name. */
  list: reads('cashier')
    .input(z.strictObject({ text: z.string().max(120), limit: z.number().int().min(1).max(500) }))
    .output(z.looseObject({ customers: z.array(buyerName), total: z.number() })),
  read: reads('cashier').input(who).output(personView).errors(refusing('NOT_FOUND')),
  /** Changes the fields of `wanted` that differ from `seen`, unless somebody else has changed one of them. */
  change: writes('cashier')
    .input(
      who.extend({
        wanted: personFields.partial(),
        seen: z.partialRecord(personFields.keyof(), z.string().max(2_000)).optional(),
      }),
    )
    .output(profile.loose())
    .errors({ ...editing, ...refusing('EMAIL_TAKEN', 'ADDRESS_TOO_LONG') }),
  setConsent: writes('cashier')
    .input(who.extend({ purpose: z.enum(purposes), isGiven: z.boolean(), source: z.enum(consentSources) }))
    .output(profile.loose())
    .errors(editing),
  /** Makes one household of those of two customers. */
  joinHousehold: writes('cashier')
    .input(who.extend({ with: nameId }))
    .output(done)
    .errors({ ...editing, ...refusing('TOO_MANY_LINKED') }),
  leaveHousehold: writes('cashier').input(who).output(done).errors(editing),
  /**
   * Links a double to the customer `into`. Nothing is deleted. If one of them has a password, it needs
   * `isConfirmed`: the customer has said that this account is theirs.
   */
  merge: writes('cashier')
    .input(who.extend({ into: nameId, isConfirmed: z.boolean().optional() }))
    .output(done)
    .errors({ ...editing, ...refusing('TOO_MANY_LINKED', 'MERGE_UNCONFIRMED') }),
  /** Undoes the merge of the double `username`. */
  split: writes('cashier').input(who).output(done).errors(editing),
  /** The audit trail records who asked for it. */
  exportOf: writes('manager').input(who).output(personExport).errors(refusing('NOT_FOUND')),
  /** All whose last answer is yes at this moment. The audit trail records who asked for them. */
  consenting: writes('manager')
    .input(z.strictObject({ purpose: z.enum(purposes) }))
    .output(z.looseObject({ recipients: z.array(recipient) })),
  /** What `erase` would do now. */
  erasureOf: reads('manager').input(who).output(erasure).errors(refusing('NOT_FOUND')),
  /** Erases a customer and their doubles for good. Asking again changes nothing. */
  erase: writes('manager')
    .input(who.extend({ operationId: id }))
    .output(erasure)
    .errors({ ...editing, ...refusing('ORDERS_STILL_OPEN') }),
  retention: reads('manager').output(retention.loose()),
  setRetention: writes('manager').input(retention.strict()).output(done).errors(refusing('EDITED_MEANWHILE')),
}
