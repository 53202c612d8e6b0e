import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { mailAddress } from '../base/mail-address'
import { amountMinor, currency, priceMinor } from '../base/money'
import { voucherSettings } from '../codes/contract'
import { consent, profile, purposes } from '../customers/profile'
import { instant, planVersionId } from '../events/event'
import { eventDetails } from '../events/event-details'

/* An entry is what one row of a file says, in the venue's own terms. An export gives the same entries. */

/** The old system's number for it. */
const oldId = z.string().min(1).max(200).optional()

/** The old system has withdrawn it. It is not made, but one that an earlier file brought is withdrawn here too. */
const isCancelled = z.literal(true).optional()

const customer = z.strictObject({
  ...profile.pick({ name: true, phone: true, language: true, address: true, accessNeeds: true, notes: true })
    .shape,
  oldId,
  email: mailAddress.optional(),
  /** The address has no street, so it replaces none. */
  isAddressPart: z.literal(true).optional(),
  /** Its noes are about this person, and not about the address that another may share. */
  hasDied: z.literal(true).optional(),
  /** An answer without `at` has no date in the file. */
  consents: z.partialRecord(z.enum(purposes), consent.partial({ at: true })).optional(),
  /** How many rows before it have the same name and postal address, and neither email nor telephone. */
  namesakes: z.number().int().min(1).optional(),
})

export const otherPricesAtMost = 120
export const partPricesAtMost = 40
const namedPrice = z.strictObject({ name: z.string().min(1).max(80), priceMinor })

/** The area of a performance that an import makes without a plan. */
export const floorId = 'floor'

const { name, presenter, type, location, description } = eventDetails.shape
const event = z.strictObject({
  oldId,
  name,
  /** Performances with the same text are one production. */
  production: z.string().min(1).max(200),
  presenter: presenter.optional(),
  type: type.optional(),
  location: location.optional(),
  description: description.optional(),
  start: instant,
  end: instant.optional(),
  doors: instant.optional(),
  currency,
  plan: z.strictObject(planVersionId.shape).optional(),
  /** Standing places, where it has no plan. */
  capacity: z.number().int().min(1).max(1_000_000).optional(),
  /** One price for every place. */
  priceMinor: priceMinor.optional(),
  /** Or else one for each, by the plan's names for its zones and its standing areas. */
  partPrices: z.array(namedPrice).max(partPricesAtMost).optional(),
  /** Beside these, such as a child's. One with a `part` holds only in that zone or standing area. */
  otherPrices: z
    .array(namedPrice.extend({ part: namedPrice.shape.name.optional() }))
    .max(otherPricesAtMost)
    .optional(),
  isOnSale: z.boolean(),
  /** Its state or its name says that it is not on sale, so one that an earlier file put on sale is taken off. */
  isWithheld: z.literal(true).optional(),
  isCancelled,
  /** The venue's performance whose time has changed to this one. */
  eventId: id.optional(),
})

/** A code that is past its end. It is worth nothing, also if an earlier file brought it. */
const isLeftOut = z.literal(true).optional()

const giftCard = z.strictObject({
  code: nameId,
  balanceMinor: amountMinor,
  currency,
  until: instant.optional(),
  isCancelled,
  isLeftOut,
})
const voucher = voucherSettings.omit({ eventIds: true }).extend({ code: nameId, isCancelled, isLeftOut })

/** A day without a time stands for its noon, so the time of a sale is only certain to within this. */
export const halfDayMs = 43_200_000

/** So many tickets may stand in one row. */
export const ticketsInRow = 2_000

/** The tickets of one row. They come in together, or not at all. */
const sold = z.strictObject({
  /** The rows of one order have the same. `key` is the same in every file that has the order. */
  order: z.strictObject({
    key: z.string().min(1).max(1_000),
    /** Instead of `key`, where the file has an earlier buyer of the same name: a later file may have them the other way round. */
    lastingKey: z.string().min(1).max(1_000).optional(),
    number: z.string().min(1).max(80).optional(),
    at: instant.optional(),
    buyer: customer.optional(),
    notes: z.string().optional(),
    /** What was paid of a reservation. */
    paidMinor: amountMinor.optional(),
    /** The file has one sum for it, which its rows share evenly. */
    hasOneSum: z.boolean().optional(),
    /** The file has all that the order has of the file's performances. What an earlier file had beyond that is cancelled. */
    isWhole: z.boolean().optional(),
    /** The manager says that the file has only what is new. */
    onlyAdds: z.boolean().optional(),
    /** `isWhole` goes for the coming performances that the file lacks, too. */
    hasAllDates: z.boolean().optional(),
  }),
  /** Absent for the venue's earlier system. */
  agency: z.strictObject({ name: nameId, isFinal: z.boolean() }).optional(),
  /** One of the venue's, or one that the import makes. */
  performance: z.union([id, event]),
  /** Its start before it was postponed, unless the row names the new one. */
  soldFor: instant.optional(),
  state: z.enum(['paid', 'unpaid', 'cancelled']),
  /** The row takes tickets back, as one with a minus does. It has the same text in every file, and no other row has that. */
  reversal: z.string().max(200).optional(),
  /** Such a row does not say how many tickets. */
  isUncounted: z.literal(true).optional(),
  /** When these tickets were sold, if that was on another day than the rest of their order. */
  at: instant.optional(),
  /** Only the venue says so, of tickets whose guests have other places now. */
  isExchanged: z.literal(true).optional(),
  /** Or else, how many more the row's party has on other places. */
  alsoExchanged: z.number().optional(),
  /** How many of a reservation's tickets were collected apart, as an order of their own. */
  splitOff: z.number().optional(),
  /** The prices of the party's tickets that the venue has refunded or exchanged. */
  gone: z.array(z.number()).optional(),
  currency,
  priceName: z.string().min(1).max(80).optional(),
  /** The name of the package that it is a season ticket of. */
  season: z.string().min(1).max(70).optional(),
  /** The row has no price, so a ticket that the venue has keeps its own, and a new reservation gets the venue's. */
  isUnpriced: z.literal(true).optional(),
  /** The row has one sum, which its tickets share evenly. */
  isSumShared: z.literal(true).optional(),
  tickets: z
    .array(
      z.strictObject({
        /** Without an area, any free seat will do. Without a slot, any place of the area. */
        areaId: id.optional(),
        slot: z.number().int().min(0).max(999_999).optional(),
        /** Without a slot: the kind of place that the guest needs, if one is free. */
        needs: z.enum(['wheelchair', 'companion']).optional(),
        /** Without a slot: those of the row that the guest wants, if one is free. */
        among: z.array(z.number()).max(1_000).optional(),
        code: z.string().min(1).max(400).optional(),
        /** Its barcode is the only one of its party. */
        isCodeShared: z.boolean().optional(),
        /** For the others of such a party: that barcode. */
        partyCode: z.string().min(1).max(400).optional(),
        /** The old system's door has scanned it, and a door here may still open for its performance. */
        wasScanned: z.boolean().optional(),
        /** Instead of the row's. */
        priceName: z.string().min(1).max(80).optional(),
        priceMinor,
      }),
    )
    .min(1)
    .max(ticketsInRow),
})

export const entryShapes = {
  customers: customer,
  events: event,
  tickets: sold,
  'gift-cards': giftCard,
  vouchers: voucher,
}

export type ImportKind = keyof typeof entryShapes
export const kinds = Object.keys(entryShapes) as [ImportKind, ...ImportKind[]]
export type ImportEntry<K extends ImportKind = ImportKind> = z.infer<(typeof entryShapes)[K]>

/** A price's name as a file has it, such as `Stalls Child`. */
export const priceHeading = ({ name, part }: { name: string; part?: string | undefined }): string =>
  part ? `${part} ${name}` : name

/** Entries of one kind. */
export type ImportEntries = { [K in ImportKind]: { kind: K; entries: ImportEntry<K>[] } }[ImportKind]

export function entriesShape(most: number) {
  const of = <K extends ImportKind>(kind: K) =>
    z.strictObject({ kind: z.literal(kind), entries: z.array(entryShapes[kind]).max(most) })
  return z.discriminatedUnion('kind', [
    of('customers'),
    of('events'),
    of('tickets'),
    of('gift-cards'),
    of('vouchers'),
  ])
}
