import { coded } from '#shared/languages/coded'
import { keyspace } from '../../../data/keyspace'
import type { Facts } from '../reading/facts'
import type { AuditRule } from '../rule'

const pickupOrder: AuditRule<Facts> = {
  name: 'pickup-order',
  *findings({ orders, leftOrders }) {
    for (const orderId of leftOrders)
      if (!orders.has(keyspace.order.key(orderId)))
        yield { keys: [keyspace.pickup.key(orderId)], detail: coded.finding.noSuchOrder() }
  },
}

const paperOrder: AuditRule<Facts> = {
  name: 'paper-order',
  *findings({ orders, papers }) {
    for (const [key, orderId] of papers)
      if (!orders.has(keyspace.order.key(orderId))) yield { keys: [key], detail: coded.finding.noSuchOrder() }
  },
}

export const pickupRules = [pickupOrder, paperOrder]
