import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { apiKey, apiKeyWish } from './api-keys'

/** The keys with which programs call the API. They are the house's, and work at every till that serves it. */
export const apiKeysContract = {
  list: reads('admin').output(z.looseObject({ keys: z.array(apiKey) })),
  /**
   * Answers with the key's secret, which is stored only as a hash. The page generates `keyId`; asking again with it
   * replaces the secret, whose answer was lost. A name that another key has is `EDITED_MEANWHILE`.
   */
  create: writes('admin')
    .input(apiKeyWish.strict())
    .output(z.looseObject({ key: apiKey, secret: z.string() }))
    .errors(refusing('EDITED_MEANWHILE', 'LIMIT_EXCEEDED')),
  /** Ends the key at every till, with its holds and its streams. Its orders stay. */
  revoke: writes('admin')
    .input(z.strictObject({ keyId: id }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
}
