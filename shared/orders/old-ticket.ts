import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor } from '../base/money'
import { instant } from '../events/event'
import { place } from './place'

/** A ticket as another system or seller has listed it. `code` is the barcode on its paper. */
const oldTicket = place.extend({
  code: z.string().max(400).optional(),
  /** The barcodes that a later file has replaced. */
  formerCodes: z.array(z.string()).optional(),
  priceName: z.string().optional(),
  priceMinor: amountMinor,
  /** The package whose season ticket it belongs to. */
  season: z.looseObject({ packageId: id, name: z.string() }).optional(),
  isCancelled: z.boolean().optional(),
  /** Set if it was valid until a later file cancelled it. */
  cancelled: z
    .looseObject({ at: instant, wasPaid: z.boolean(), placeLabel: z.string().optional() })
    .optional(),
  /** It was collected alone, and so is in another order now. */
  isSplitOff: z.boolean().optional(),
})
export type OldTicket = z.infer<typeof oldTicket>

/** Where an imported order was sold. Steps at the counter change the order's lines, and never these tickets. */
export const elsewhere = z.looseObject({
  /** Absent for the house's earlier system. */
  agency: z.string().optional(),
  number: z.string().optional(),
  tickets: z.array(oldTicket),
})
