import { z } from 'zod'
import { phoneNumber } from '../customers/phone-number'

/** Who will collect an order. Without a name it is the buyer. */
export const collector = z.strictObject({
  customerName: z.string().trim().min(1).max(80).optional(),
  customerPhone: phoneNumber.optional(),
})
export type Collector = z.infer<typeof collector>
