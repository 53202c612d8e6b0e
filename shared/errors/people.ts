import { z } from 'zod'

/** What cannot be done with a customer. */
export const peopleRefusals = {
  /** A customer cannot be erased while these orders are to be paid, or paid back. */
  ORDERS_STILL_OPEN: { status: 409, data: z.looseObject({ numbers: z.array(z.string()) }) },
  /** A household, or a customer with their doubles, would have more than `most` records. */
  TOO_MANY_LINKED: { status: 409, data: z.looseObject({ most: z.number() }) },
} as const
