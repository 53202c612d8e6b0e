import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { serverProblem } from '../api/server-contract'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { shopSettings } from './settings'

/** `localAddress` and `problem` describe this till's listener, so they are absent on the other tills. */
const state = z.looseObject({
  settings: shopSettings,
  localAddress: z.string().optional(),
  problem: serverProblem.optional(),
})
export type OnlineShopState = z.infer<typeof state>

/** The manager's side of the online shop. */
export const onlineShopContract = {
  state: reads('cashier').output(eventIterator(state)),
  /** Changes only the fields in which `wanted` differs from `seen`. */
  set: writes('manager')
    .input(z.strictObject({ seen: shopSettings, wanted: shopSettings.strict() }))
    .output(state)
    .errors(refusing('EDITED_MEANWHILE')),
}
