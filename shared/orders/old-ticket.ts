import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor } from '../base/money'
import { instant } from '../events/event'
import { place } from './place'

/** A ticket as listed by another system or seller. `code` is its printed barcode. */
const oldTicket = place.extend({
  code: z.string().max(400).optional(),
  /** This is the party's only barcode, so it passes to another ticket if this ticket is cancelled. */
  isCodeShared: z.boolean().optional(),
  /** The shared barcode, set on the party's other tickets. */
  partyCode: z.string().optional(),
  /** The ticket was scanned at the door by the other system. */
  wasScanned: z.boolean().optional(),
  /** The barcodes that a later file has replaced. */
  formerCodes: z.array(z.string()).optional(),
  /** The start time printed on the ticket, if it was imported after a postponement. */
  soldFor: instant.optional(),
  priceName: z.string().optional(),
  priceMinor: amountMinor,
  /** The package, if the ticket is part of a season ticket. */
  season: z.looseObject({ packageId: id, name: z.string() }).optional(),
  isCancelled: z.boolean().optional(),
  /** Set if the ticket was valid until a later file cancelled it. `reversal` identifies the negative row that did so. */
  cancelled: z
    .looseObject({
      at: instant,
      wasPaid: z.boolean(),
      placeLabel: z.string().optional(),
      reversal: z.string().optional(),
      /** The ticket was cancelled because it was missing from the file, not because a row cancelled it. */
      wasLeftOut: z.boolean().optional(),
    })
    .optional(),
  /** The ticket was collected separately, so it now belongs to another order. */
  isSplitOff: z.boolean().optional(),
})
export type OldTicket = z.infer<typeof oldTicket>

const seatWords = z.looseObject({
  areaName: z.string(),
  placeLabel: z.string(),
  eventName: z.string(),
  eventStart: instant,
})

/** The changes that a later file made to an order, other than cancelling tickets. Contains no personal names. */
const fileChange = z.looseObject({
  at: instant,
  moved: z.array(z.looseObject({ from: seatWords, to: seatWords })),
  /** The number of tickets added, and the extra cost of the added and changed tickets. */
  added: z.number(),
  moreMinor: z.number(),
  /** The increase in the amount paid towards a reservation. */
  depositMinor: z.number().optional(),
  also: z.array(z.enum(['buyer', 'barcode', 'paid', 'unpaid', 'other'])),
})
export type FileChange = z.infer<typeof fileChange>

/** Where an imported order was sold. Steps at the counter change the order's lines, but never the `tickets` listed here. */
export const elsewhere = z.looseObject({
  /** Absent for the venue's earlier system. */
  agency: z.string().optional(),
  number: z.string().optional(),
  /** The file that first contained the order had no sale date. */
  isUndated: z.boolean().optional(),
  tickets: z.array(oldTicket),
  changes: z.array(fileChange).optional(),
})
