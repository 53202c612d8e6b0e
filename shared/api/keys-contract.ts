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

/** The API keys. They belong to the venue, and work at every till that serves the API. */
export const apiKeysContract = {
  /** `unpaid` includes revoked keys. */
  list: reads('admin').output(z.looseObject({ keys: z.array(apiKey), unpaid: z.array(reservations) })),
  /**
   * Creates a key and returns its secret, which is stored only as a hash. The page generates `keyId`. A retry with the
   * same id means that the earlier response was lost, so it replaces the secret. A duplicate name is refused with
   * `EDITED_MEANWHILE`.
   */
  create: writes('admin')
    .input(apiKeyRequest.strict())
    .output(z.looseObject({ key: apiKey, secret: z.string() }))
    .errors(refusing('EDITED_MEANWHILE', 'LIMIT_EXCEEDED')),
  setShare: writes('admin')
    .input(z.strictObject({ keyId: id, sharePercent }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE', 'NOT_FOUND')),
  /** Releases the wholly unpaid reservations made under this name, and returns a summary of them. */
  releaseUnpaid: writes('admin')
    .input(apiKeyRequest.pick({ name: true }).strict())
    .output(reservations),
  /** The key's unfinished business. Revoking the key would either end it or leave it for the venue to handle. */
  unfinished: reads('admin')
    .input(z.strictObject({ keyId: id }))
    .output(unfinished),
  /** Revokes the key at every till, and ends its holds and streams. Its orders are kept. */
  revoke: writes('admin')
    .input(z.strictObject({ keyId: id }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
}
