import type { Order } from '#shared/orders/order'
import { dueFromShops } from '#shared/orders/shop-money'
import { type ReplicaState, settingOf } from '../data/replica'

/** If a shop no longer has an API key, its outstanding refunds fall to the venue. */
export const hasKey = (state: ReplicaState, shop: string | undefined): boolean =>
  settingOf(state, 'apiKeys')?.keys.some(({ name }) => name === shop) ?? false

/** The shop responsible for paying an order's refunds due. */
export const shopToPay = (state: ReplicaState, order: Order): string | undefined =>
  dueFromShops(order).find(({ shop }) => hasKey(state, shop))?.shop
