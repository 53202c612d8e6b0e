import { z } from 'zod'
import { orderRow } from './find-orders'

/** The order that has a seat, with the details of that seat's ticket. */
export const seatOrder = orderRow.extend({
  priceName: z.string(),
  /** When the reservation expires. Absent once a deposit has been paid, and for an invoice. */
  expiresAt: z.string().optional(),
})
export type SeatOrder = z.infer<typeof seatOrder>
