import { coded } from '#shared/languages/coded'
import { keyspace } from '../../../data/keyspace'
import type { Facts } from '../reading/facts'
import type { AuditRule } from '../rule'

export const offerOrder: AuditRule<Facts> = {
  name: 'offer-order',
  *findings({ orders, offers }) {
    for (const [key, orderId] of offers)
      if (!orders.has(keyspace.order.key(orderId))) yield { keys: [key], detail: coded.finding.noSuchOrder() }
  },
}
