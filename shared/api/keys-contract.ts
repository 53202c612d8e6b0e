import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { apiKey, apiKeyRequest, sharePercent } from './api-keys'

/** The unpaid reservations that were made under a key's name. */
const reservations = z.looseObject({ name: z.string(), orders: z.number(), places: z.number() })
export type KeyReservations = z.infer<typeof reservations>

const unfinished = z.looseObject({
  heldPlaces: z.number(),
  /** The refunds that the key's shop has yet to pay, by currency. */
  owed: z.array(z.looseObject({ currency: z.string(), refunds: z.number(), amountMinor: z.number() })),
})
export type Unfinished = z.infer<typeof unfinished>

/** The keys with which programs call the API. They are the venue's, and work at every till that serves it. */
export const apiKeysContract = {
  /** `unpaid` has revoked keys too. */
  list: reads('admin').output(z.looseObject({ keys: z.array(apiKey), unpaid: z.array(reservations) })),
  /**
   * Answers with the key's secret, which is stored only as a hash. The page generates `keyId`; asking again with it
   * replaces the secret, whose answer was lost. A name that another key has is `EDITED_MEANWHILE`.
   */
  create: writes('admin')
    .input(apiKeyRequest.strict())
    .output(z.looseObject({ key: apiKey, secret: z.string() }))
    .errors(refusing('EDITED_MEANWHILE', 'LIMIT_EXCEEDED')),
  setShare: writes('admin')
    .input(z.strictObject({ keyId: id, sharePercent }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE', 'NOT_FOUND')),
  /** Releases the reservations of this name on which nothing was paid, and answers with what it has released. */
  releaseUnpaid: writes('admin')
    .input(apiKeyRequest.pick({ name: true }).strict())
    .output(reservations),
  /** What revoking the key would end, or leave to the venue. */
  unfinished: reads('admin')
    .input(z.strictObject({ keyId: id }))
    .output(unfinished),
  /** Ends the key at every till, with its holds and its streams. Its orders stay. */
  revoke: writes('admin')
    .input(z.strictObject({ keyId: id }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
}
