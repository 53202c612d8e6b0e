import { z } from 'zod'
import { nameId } from '../base/ids'
import { instant } from '../events/event'
import { nameParts } from './name'

/** What a customer can consent to. Tickets, receipts and updates about their own orders need no consent. */
export const purposes = ['newsletter', 'post', 'telephone', 'presenters'] as const
export type ConsentPurpose = (typeof purposes)[number]

/** How the customer gave or refused consent. */
export const consentSources = ['counter', 'telephone', 'letter', 'window', 'program', 'shop'] as const
export type ConsentSource = (typeof consentSources)[number]

export const consent = z.looseObject({
  /** Imported from a file without a date, so `at` is the time of the import. */
  isUndated: z.boolean().optional(),
  isGiven: z.boolean(),
  at: instant,
  source: z.string().max(40),
})

export const longestAddress = 300

/** A customer's personal data. It is stored only under the `user:` key. */
export const profile = z.object({
  username: nameId,
  name: z.string().min(1).max(120),
  /** The parts of `name`, if it was entered in parts. Read them with `namePartsOf`. */
  nameParts: nameParts.optional(),
  email: z.string().max(254).optional(),
  /**
   * Used instead of `email` until the visitor confirms the address with a code. This way, nothing is sent to the address
   * and its real owner can still use it. `by` is whoever created the account: a shop or the customer.
   */
  unconfirmed: z.object({ email: z.string().max(254), by: z.string() }).optional(),
  phone: z.string().max(40).optional(),
  /** The language of a user's screens, and of a customer's tickets and mail. */
  language: z.string().max(20).optional(),
  /** The postal address, as multi-line text. */
  address: z.string().max(longestAddress).optional(),
  /** The last lines of `address` as separate fields. Valid only while the address still ends with them. */
  addressEnd: z.object({ postalCode: z.string(), city: z.string(), country: z.string() }).optional(),
  /** The state, province or county that belongs to `addressEnd`. Read all three with `addressFields`. */
  addressState: z.string().optional(),
  accessNeeds: z.string().max(300).optional(),
  /** The number of the certificate that exempts the customer from added taxes. */
  taxExemption: z.string().max(60).optional(),
  /** Written by the staff. */
  notes: z.string().max(2_000).optional(),
  /** The latest answer for each purpose. A missing purpose means that the customer was never asked. */
  consents: z.record(z.string(), consent).optional(),
  /** The other members of the household. The links are mutual. */
  household: z.array(nameId).optional(),
  /** The customer that this duplicate was merged into. The surviving record lists this one in `doubles`. */
  mergedInto: nameId.optional(),
  doubles: z.array(nameId).optional(),
  /** Gives the customer promoter access to the events of this promoter. */
  presenter: z.string().min(1).max(160).optional(),
  /** Absent for customers created before release 0.10.0, unless the retention rule has had to assign a date. */
  createdAt: instant.optional(),
  /** For a customer imported from TickETCD: their username and role in that system. Neither has any effect here. */
  imported: z.looseObject({ username: z.string(), role: z.string() }).optional(),
  /** The customer was erased, and the key has no personal data. */
  erasedAt: instant.optional(),
})
export type Profile = z.infer<typeof profile>

/** The placeholder for an erased name. Earlier releases cannot read an empty name. */
export const noName = '–'

/** How long a venue keeps personal data. */
export const retention = z.object({
  /** Names are erased after this many months without a visit. If absent, they are never erased. */
  months: z.number().int().min(3).max(240).optional(),
  /** An invoice's address is kept for this many years after the end of the year of issue. */
  invoiceYears: z.number().int().min(1).max(30),
})
export type Retention = z.infer<typeof retention>

export const usualRetention: Retention = { invoiceYears: 10 }

/** The last day on which an invoice's address must be kept for accounting, such as `2036-12-31`. */
export const invoiceKeptUntil = (issuedAt: string, { invoiceYears }: Retention): string =>
  // Use the year in the earliest time zone, so that an invoice issued around New Year is kept long enough everywhere.
  `${new Date(Date.parse(issuedAt) + 14 * 3_600_000).getUTCFullYear() + invoiceYears}-12-31`
