import { capability, type Terminal } from '../../terminal/capability'
import type { Routes } from '../../terminal/routes'
import { ensureCollectSecret } from '../orders'
import { onceSwitchedOn, type SettingsService } from '../settings'
import { manageShop, type OpenShopSite } from './management'
import type { ShopParts } from './parts'
import type { ShopService } from './service'
import { createSetup } from './setup'

export { discreet } from './discreet'
export type { OpenShopSite } from './management'
export { type Caller, shopSettingsOf } from './parts'
export type { ShopService } from './service'
export { createTries } from './tries'

/** The online shop. It is loaded by the first request from a visitor. */
export const shopCapability = capability({
  start(terminal: Terminal & ShopParts & { settings: SettingsService; openShopSite: OpenShopSite }) {
    let opening: Promise<ShopService> | undefined
    async function shop(): Promise<ShopService> {
      // Checked on every call, because a restored backup may predate the secret.
      await ensureCollectSecret(terminal)
      opening ??= import('./service')
        .then(({ openShop }) => openShop(terminal))
        .catch((error: unknown) => {
          opening = undefined
          throw error
        })
      return opening
    }
    return { shop, onlineShop: terminal.running.add(manageShop(terminal)), shopSetup: createSetup(terminal) }
  },
  routes: ({ onlineShop: { state, set, test, open }, shopSetup, settings }): Routes<'onlineShop'> => ({
    onlineShop: {
      ...shopSetup,
      state,
      test,
      open,
      set: onceSwitchedOn(settings, set, 'entries'),
      addCode: onceSwitchedOn(settings, shopSetup.addCode, 'entries'),
    },
  }),
})
