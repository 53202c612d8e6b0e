import { z } from 'zod'
import { phoneNumber } from '../customers/phone-number'

/** The person who will collect an order. Defaults to the buyer if no name is given. */
export const collector = z.strictObject({
  customerName: z.string().trim().min(1).max(80).optional(),
  customerPhone: phoneNumber.optional(),
})
export type Collector = z.infer<typeof collector>
