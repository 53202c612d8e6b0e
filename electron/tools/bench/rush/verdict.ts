import { auditKeyspace } from '../../../checks/audit/audit-keyspace'
import { allUnder } from '../../../cluster/etcd/all-under'
import { claimKey, keyspace } from '../../../data/keyspace'
import type { RushVenue } from './venue'

async function ordersOf({ keys }: RushVenue) {
  const stored = (await allUnder(keys, keyspace.order.prefix())).map(kv => keyspace.order.read(kv))
  return stored.flatMap(order => (order.status === 'abandoned' ? [] : order))
}

/** The PaymentIntents that hold or have taken a customer's money, but for which no sold order has its seats. */
export async function withoutTickets(venue: RushVenue): Promise<string[]> {
  const intents = venue.stripe.intents().filter(({ status }) => /^(succeeded|requires_capture)$/.test(status))
  const sold = (await ordersOf(venue)).filter(({ status }) => status === 'sold')
  const claims = new Map((await allUnder(venue.keys, keyspace.claim.prefix())).map(kv => [kv.key, kv.value]))
  const served = new Set(
    sold
      .filter(({ orderId, lines }) => lines.every(line => claims.get(claimKey(line))?.includes(orderId)))
      .flatMap(({ payments }) => payments.map(({ stripe }) => stripe?.intentId)),
  )
  return intents.map(({ id }) => id).filter(id => !served.has(id))
}

/** Compares the stored orders with Stripe's records. It relies on nothing that the till told a visitor. */
export async function verdictOf(venue: RushVenue) {
  const orders = (await ordersOf(venue)).filter(({ status }) => status !== 'released')
  const seats = orders.flatMap(({ lines }) => lines.map(claimKey))
  const sold = orders.filter(({ status }) => status === 'sold')
  const online = sold.flatMap(({ payments }) => payments.flatMap(({ stripe }) => stripe?.intentId ?? []))
  const captured = new Set(
    venue.stripe.intents().flatMap(({ id, status }) => (status === 'succeeded' ? id : [])),
  )
  return {
    orders: online.length,
    cashierOrders: sold.length - online.length,
    wrong: {
      soldTwice: seats.length - new Set(seats).size,
      paidWithoutTickets: (await withoutTickets(venue)).length,
      ticketsWithoutPayment: online.filter(id => !captured.has(id)).length,
      auditViolations: (await auditKeyspace(venue.keys)).violations.length,
    },
  }
}
