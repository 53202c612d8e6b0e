import { z } from 'zod'
import { nameId } from '../base/ids'
import { instant } from '../events/event'

/** Who an invoice is made out to. `country` is its ISO 3166-1 code, such as `DE`. */
export const invoiceBuyer = z.looseObject({
  name: z.string().min(1).max(120),
  street: z.string().min(1).max(120),
  street2: z.string().min(1).max(120).optional(),
  postalCode: z.string().min(1).max(20),
  city: z.string().min(1).max(80),
  state: z.string().min(1).max(60).optional(),
  country: z.string().regex(/^[A-Z]{2}$/),
  /** The buyer's VAT number. */
  taxId: z.string().min(1).max(40).optional(),
  /** The buyer's own reference for the invoice, such as an order number or department. */
  reference: z.string().min(1).max(80).optional(),
})

/**
 * An order's invoice. Until it is paid, no money counts as received and the order is `reserved`. The places are never
 * released automatically, however overdue the invoice is. The number comes from the issuing terminal (`T03-I000012`) and
 * stays with the order permanently.
 */
export const invoice = z.looseObject({
  number: z.string().max(40),
  issuedAt: instant,
  dueAt: instant,
  buyer: invoiceBuyer,
  cancelled: z.looseObject({ at: instant, by: nameId, reason: z.string().max(300) }).optional(),
})
export type Invoice = z.infer<typeof invoice>

/** The placeholder for a missing postcode, because earlier releases cannot read an empty postcode. */
export const noPostalCode = '-'

/** Countries that have no postcodes, or deliver without them. */
const withoutPostalCodes =
  `AE AG AO AW BF BI BJ BO BQ BS BW BZ CD CF CG CI CK CM CW DJ DM ER FJ GA GD GH GM GQ GY HK IE JM KI KM KP LY ML
  MO MR MW NR NU PA QA RW SB SC SL SO SR SS ST SX SY TD TG TK TL TO TV UG VU YE ZW`.split(/\s+/)

export const needsPostalCode = (country: string): boolean => !withoutPostalCodes.includes(country)
