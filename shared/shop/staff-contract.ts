import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { serverProblem } from '../api/server-contract'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { accessCode, shopSettings } from './settings'

/** All but `settings` describes this till's listener, so it is absent on the other tills. */
const state = z.looseObject({
  settings: shopSettings,
  localAddress: z.string().optional(),
  problem: serverProblem.optional(),
  /** All recent visitors seem to have one network address, which suggests that the proxy hides their own. */
  hasOneAddress: z.boolean().optional(),
})
export type OnlineShopState = z.infer<typeof state>

/** What a till finds when it opens the shop's public address. */
const addressFinding = z.enum([
  'fine',
  /** The shop is off, or has no public address. */
  'not-set-up',
  'name-not-found',
  'certificate',
  'no-answer',
  /** The proxy answers, but cannot reach the shop. */
  'shop-not-reached',
  'other-site',
  /** The shop of another venue answers. */
  'other-shop',
  /** The proxy replaces the `Host` header. */
  'host-not-passed',
  /** The proxy does not add the visitor's address to `X-Forwarded-For`. */
  'visitor-not-passed',
  /** `isBehindCloudflare` is set, but the request did not come through Cloudflare. */
  'not-cloudflare',
])
export type AddressFinding = z.infer<typeof addressFinding>

const setup = z.looseObject({
  /** The till that serves the shop. */
  till: z.looseObject({ name: z.string(), isRunning: z.boolean() }).optional(),
  missing: z.array(z.enum(['stripe', 'email', 'legal', 'address'])),
  accessCodes: z.array(accessCode),
})
export type OnlineShopSetup = z.infer<typeof setup>

/** The manager's side of the online shop. */
export const onlineShopContract = {
  state: reads('cashier').output(eventIterator(state)),
  /** Changes only the fields in which `wanted` differs from `seen`. The address must pass `readShopAddress`. */
  set: writes('manager')
    .input(z.strictObject({ seen: shopSettings, wanted: shopSettings.strict() }))
    .output(state)
    .errors(refusing('EDITED_MEANWHILE')),
  setup: reads('manager').output(setup),
  /** The code must pass `codeProblem`. */
  addCode: writes('manager')
    .input(z.strictObject({ operationId: id, wanted: accessCode.strict() }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
  /** Visitors who have entered the code lose its benefits at once, but keep their baskets. */
  removeCode: writes('manager')
    .input(z.strictObject({ code: accessCode.shape.code }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
  /** Opens the saved public address from this till, for up to ten seconds. `detail` is an error code or an HTTP status. */
  test: reads('manager').output(z.looseObject({ finding: addressFinding, detail: z.string().optional() })),
  /**
   * The shop's address, after switching it on if this is the demo. The desktop application's page may not open addresses,
   * so it sets `inSystemBrowser` and the till opens this one.
   */
  open: writes('cashier')
    .input(z.strictObject({ inSystemBrowser: z.boolean() }))
    .output(z.looseObject({ url: z.string(), isOpened: z.boolean() }))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
}
