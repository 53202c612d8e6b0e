import { keyspace } from '../../keyspace'
import type { Facts } from '../reading/facts'
import type { Rule } from '../rule'

const pickupOrder: Rule<Facts> = {
  name: 'pickup-order',
  sentence: 'What a window has left to the counter is an order that exists.',
  *findings({ orders, leftOrders }) {
    for (const orderId of leftOrders)
      if (!orders.has(keyspace.order.key(orderId)))
        yield { keys: [keyspace.pickup.key(orderId)], detail: 'there is no such order' }
  },
}

export const pickupRules = [pickupOrder]
