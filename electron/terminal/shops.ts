import type { Order } from '#shared/orders/order'
import { dueFromShops } from '#shared/orders/shop-money'
import { type ReplicaState, settingOf } from '../data/replica'

/** If a shop no longer has an API key, the venue has to pay the shop's outstanding refunds. */
export const hasKey = (state: ReplicaState, shop: string | undefined): boolean =>
  settingOf(state, 'apiKeys')?.keys.some(({ name }) => name === shop) ?? false

/** The shop that is responsible for paying the refunds due on an order. */
export const shopToPay = (state: ReplicaState, order: Order): string | undefined =>
  dueFromShops(order).find(({ shop }) => hasKey(state, shop))?.shop
