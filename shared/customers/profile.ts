import { z } from 'zod'
import { nameId } from '../base/ids'
import { instant } from '../events/event'

/** What a customer can agree to. Tickets, receipts and news about their own orders need no consent. */
export const purposes = ['newsletter', 'post', 'telephone', 'presenters'] as const
export type ConsentPurpose = (typeof purposes)[number]

/** How the venue learned of a customer's yes or no. */
export const consentSources = ['counter', 'telephone', 'letter', 'window', 'program'] as const
export type ConsentSource = (typeof consentSources)[number]

export const consent = z.looseObject({
  /** A file gave it without a date, and `at` is when it was imported. */
  isUndated: z.boolean().optional(),
  isGiven: z.boolean(),
  at: instant,
  source: z.string().max(40),
})

export const longestAddress = 300

/** What the venue knows of a customer. The `user:` key is the one place for it. */
export const profile = z.object({
  username: nameId,
  name: z.string().min(1).max(120),
  email: z.string().max(254).optional(),
  /**
   * Stands in place of `email` until a code confirms the address that a visitor has registered, so nothing is mailed
   * to it and it stays free for its owner. `by` is the shop that made the account, or else the customer.
   */
  unconfirmed: z.object({ email: z.string().max(254), by: z.string() }).optional(),
  phone: z.string().max(40).optional(),
  /** The language of a user's screens, and of a customer's tickets and mail. */
  language: z.string().max(20).optional(),
  /** The postal address, in lines. */
  address: z.string().max(longestAddress).optional(),
  /** Says what the last lines of `address` are. It counts only while the address ends with them. */
  addressEnd: z.object({ postalCode: z.string(), city: z.string(), country: z.string() }).optional(),
  accessNeeds: z.string().max(300).optional(),
  /** Written by the staff. */
  notes: z.string().max(2_000).optional(),
  /** The last answer for each purpose. A purpose that is missing was never asked about. */
  consents: z.record(z.string(), consent).optional(),
  /** The other members of the household. Each of them names this customer in turn. */
  household: z.array(nameId).optional(),
  /** This record is a double of that customer, who names it among their `doubles`. */
  mergedInto: nameId.optional(),
  doubles: z.array(nameId).optional(),
  /** Makes the customer a promoter, who may see the events of this presenter. */
  presenter: z.string().min(1).max(160).optional(),
  /** Absent for customers of releases before 0.10.0, unless the rule for old names has had to date them. */
  createdAt: instant.optional(),
  /** For a customer from TickETCD: their username and role there. Neither means anything here. */
  imported: z.looseObject({ username: z.string(), role: z.string() }).optional(),
  /** The customer was erased, and the key has no personal data. */
  erasedAt: instant.optional(),
})
export type Profile = z.infer<typeof profile>

/** What stands in place of an erased name. Earlier releases cannot read an empty one. */
export const noName = '–'

/** How long a venue keeps personal data. */
export const retention = z.object({
  /** Names are erased after so many months without a visit. Absent: never. */
  months: z.number().int().min(3).max(240).optional(),
  /** An invoice keeps its address for so many years after the end of the year in which it was issued. */
  invoiceYears: z.number().int().min(1).max(30),
})
export type Retention = z.infer<typeof retention>

export const usualRetention: Retention = { invoiceYears: 10 }

/** The last day on which bookkeeping needs the address of an invoice, such as `2036-12-31`. */
export const invoiceKeptUntil = (issuedAt: string, { invoiceYears }: Retention): string =>
  // The year is that of the earliest time zone, so that no venue keeps an invoice of New Year's night too briefly.
  `${new Date(Date.parse(issuedAt) + 14 * 3_600_000).getUTCFullYear() + invoiceYears}-12-31`
