import { z } from 'zod'
import { named, number, text } from '../base/action-fields'
import { serverSettings } from './venue-server'

export const apiActions = {
  'server-set': z.object({ settings: serverSettings.nullable() }),
  'api-key-made': named.extend({ task: text }),
  'api-key-share-set': named.extend({ sharePercent: number }),
  'api-key-revoked': named,
  /** A write call. `outcome` is `done` or the refusal code. */
  'api-called': z.object({ operation: text, outcome: text }),
  /** The number of calls that changed nothing, by operation and outcome. Covers the time since the key's last such record. */
  'api-calls-counted': z.object({ since: text, calls: z.record(text, number) }),
}
