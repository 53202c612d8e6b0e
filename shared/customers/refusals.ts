import { z } from 'zod'

/** What cannot be done with a customer. */
export const customerRefusals = {
  /** A customer cannot be erased while these orders are to be paid, or paid back. */
  ORDERS_STILL_OPEN: { status: 409, data: z.looseObject({ numbers: z.array(z.string()) }) },
  /**
   * One of the records to be merged has a password, and anybody can register under any name and address.
   * `isKept`: it is the record that remains.
   */
  MERGE_UNCONFIRMED: { status: 409, data: z.looseObject({ login: z.string(), isKept: z.boolean() }) },
  /** A household, or a customer with their doubles, would have more than `most` records. */
  TOO_MANY_LINKED: { status: 409, data: z.looseObject({ most: z.number() }) },
  /** The fields of a postal address have more than `most` characters together. */
  ADDRESS_TOO_LONG: { status: 400, data: z.looseObject({ most: z.number() }) },
} as const
