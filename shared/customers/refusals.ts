import { z } from 'zod'

/** Refusals related to customers. */
export const customerRefusals = {
  /** A customer cannot be erased while these orders have a payment or refund outstanding. */
  ORDERS_STILL_OPEN: { status: 409, data: z.looseObject({ numbers: z.array(z.string()) }) },
  /**
   * One of the records has a password, and anyone can register with any name and address, so the merge needs
   * confirmation. `isKept` is true if the record with the password is the one that survives.
   */
  MERGE_UNCONFIRMED: { status: 409, data: z.looseObject({ login: z.string(), isKept: z.boolean() }) },
  /** A household, or a customer with their duplicates, would have more than `most` records. */
  TOO_MANY_LINKED: { status: 409, data: z.looseObject({ most: z.number() }) },
  /** The fields of a postal address exceed `most` characters in total. */
  ADDRESS_TOO_LONG: { status: 400, data: z.looseObject({ most: z.number() }) },
} as const
