import type { Order } from '#shared/orders/order'
import { dueFromShops } from '#shared/orders/shop-money'
import { type ReplicaState, settingOf } from '../data/replica'

/** What a shop without a key still owes is left to the venue. */
export const hasKey = (state: ReplicaState, shop: string | undefined): boolean =>
  settingOf(state, 'apiKeys')?.keys.some(({ name }) => name === shop) ?? false

/** The shop that is to pay what is due back on an order. */
export const shopToPay = (state: ReplicaState, order: Order): string | undefined =>
  dueFromShops(order).find(({ shop }) => hasKey(state, shop))?.shop
