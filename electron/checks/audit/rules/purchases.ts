import { coded } from '#shared/languages/coded'
import { keyspace, noEvent } from '../../../data/keyspace'
import { type AuditOrder, type Facts, purchaseText } from '../reading/facts'
import type { AuditRule } from '../rule'

const purchaseIndex: AuditRule<Facts> = {
  name: 'purchase-index',
  *findings({ orders, purchases }) {
    const expected = new Set<string>()
    for (const order of orders.values()) {
      for (const [purchaseKey, text] of purchasesOf(order)) {
        expected.add(purchaseKey)
        const found = purchases.get(purchaseKey)
        if (found === undefined)
          yield { keys: [order.key, purchaseKey], detail: coded.finding.noKey(purchaseKey) }
        else if (found !== text)
          yield { keys: [purchaseKey, order.key], detail: coded.finding.orderDiffers(found, text) }
      }
    }
    for (const purchaseKey of purchases.keys())
      if (!expected.has(purchaseKey)) yield { keys: [purchaseKey], detail: coded.finding.noOrderOfBuyer() }
  },
}

/** The purchases that an order must have, one per event, with their expected texts. */
function* purchasesOf(order: AuditOrder): Generator<[purchaseKey: string, text: string]> {
  const { buyer, orderId, startedAt: at, lines } = order
  if (buyer === undefined) return
  for (const eventId of order.isListedWithoutEvent ? [noEvent] : new Set(lines.map(line => line.eventId))) {
    const tickets = new Map<string, { ticketType: string; priceType: string; quantity: number }>()
    for (const line of lines) {
      if (line.eventId !== eventId) continue
      const { ticketType, priceType } = line
      const name = `${ticketType} ${priceType}`
      tickets.set(name, { ticketType, priceType, quantity: (tickets.get(name)?.quantity ?? 0) + 1 })
    }
    const text = purchaseText(order, at, [...tickets.values()])
    yield [keyspace.purchase.key(buyer, eventId, orderId), text]
  }
}

export const purchaseRules = [purchaseIndex]
