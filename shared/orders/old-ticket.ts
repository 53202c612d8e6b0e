import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor } from '../base/money'
import { instant } from '../events/event'
import { place } from './place'

/** A ticket as another system or seller has listed it. `code` is the barcode on its paper. */
const oldTicket = place.extend({
  code: z.string().max(400).optional(),
  /** Its barcode is the only one of its party, so another ticket gets that when this one is cancelled. */
  isCodeShared: z.boolean().optional(),
  /** For the others of such a party: that barcode. */
  partyCode: z.string().optional(),
  /** The other system's door has scanned it. */
  wasScanned: z.boolean().optional(),
  /** The barcodes that a later file has replaced. */
  formerCodes: z.array(z.string()).optional(),
  /** The start that its paper shows, if its list came only after a postponement. */
  soldFor: instant.optional(),
  priceName: z.string().optional(),
  priceMinor: amountMinor,
  /** The package whose season ticket it belongs to. */
  season: z.looseObject({ packageId: id, name: z.string() }).optional(),
  isCancelled: z.boolean().optional(),
  /** Set if it was valid until a later file cancelled it. `reversal` stands for the row with a minus that did. */
  cancelled: z
    .looseObject({
      at: instant,
      wasPaid: z.boolean(),
      placeLabel: z.string().optional(),
      reversal: z.string().optional(),
      /** No row did: the file lacked it. */
      wasLeftOut: z.boolean().optional(),
    })
    .optional(),
  /** It was collected alone, and so is in another order now. */
  isSplitOff: z.boolean().optional(),
})
export type OldTicket = z.infer<typeof oldTicket>

const seatWords = z.looseObject({
  areaName: z.string(),
  placeLabel: z.string(),
  eventName: z.string(),
  eventStart: instant,
})

/** What a later file has changed of an order, beside cancelling tickets. It names no person. */
const fileChange = z.looseObject({
  at: instant,
  moved: z.array(z.looseObject({ from: seatWords, to: seatWords })),
  /** How many tickets have come, and how much more they and the changed ones cost. */
  added: z.number(),
  moreMinor: z.number(),
  /** How much more of a reservation is paid. */
  depositMinor: z.number().optional(),
  also: z.array(z.enum(['buyer', 'barcode', 'paid', 'unpaid', 'other'])),
})
export type FileChange = z.infer<typeof fileChange>

/** Where an imported order was sold. Steps at the counter change the order's lines, and never these tickets. */
export const elsewhere = z.looseObject({
  /** Absent for the venue's earlier system. */
  agency: z.string().optional(),
  number: z.string().optional(),
  /** Its first file had no day of sale. */
  isUndated: z.boolean().optional(),
  tickets: z.array(oldTicket),
  changes: z.array(fileChange).optional(),
})
