import { isCalledOff, paysOtherDate } from '#shared/cancelling/called-off'
import { addFunding } from '#shared/orders/entries/balances'
import type { Funding } from '#shared/orders/entries/entry'
import type { Order, Refund } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import { owedFor } from '#shared/orders/payment-methods'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { asFirstPaid } from './first-paid'

/**
 * Reads the card that holds this code's money: the card itself, or its latest replacement. `isBlocked` refers to the
 * code that was asked for.
 */
export async function currentGift(connection: Connection, code: string) {
  for (let currentCode = code; ; ) {
    const key = keyspace.gift.key(currentCode)
    const kv = await connection.get(key)
    const gift = kv && keyspace.gift.read(kv)
    const isBlocked = currentCode !== code || gift?.isBlocked === true
    if (!gift?.replacedBy) return { currentCode, key, kv, gift, isBlocked }
    currentCode = gift.replacedBy
  }
}

/**
 * The credit that an order's refunds put on gift cards and that those cards can still cover, split by the payments that
 * funded it.
 * @param kind `returnable`: credit that was not itself paid by gift card. `automatic`: credit that a cancellation or
 * postponement gave without asking. That excludes blocked cards, because the order may be a thief's
 */
export async function unspentCredit(connection: Connection, order: Order, kind: 'returnable' | 'automatic') {
  const isAutomatic = (refund: Refund) =>
    !refund.status && isCalledOff(order, refund) && !paysOtherDate(order, refund)
  const credited = order.refunds.filter(
    refund => refund.method === 'gift' && (kind === 'returnable' || isAutomatic(refund)),
  )
  if (credited.length === 0 || openCard(order)) return []
  const { payments, entries = [] } = await asFirstPaid(connection, order)
  const balances = new Map<string, number>()
  const parts = []
  for (const refund of credited) {
    const { key, gift, isBlocked } = await currentGift(connection, refund.reference ?? '')
    if (!gift || (isBlocked && kind === 'automatic')) continue
    const left: Funding = {}
    for (const { refund: id, from, to, funding } of entries) {
      const reopened =
        to === 'due' && order.refunds.find(({ refundId }) => refundId === id)?.reopens?.refundId
      if (to === 'refunded' && id === refund.refundId) addFunding(left, funding)
      if (from === 'refunded' && (reopened || id) === refund.refundId) addFunding(left, funding, -1)
    }
    for (const payment of payments.filter(({ method }) => method !== 'gift' || kind === 'automatic')) {
      const { paymentId } = payment
      const balanceMinor = balances.get(key) ?? gift.balanceMinor
      const amountMinor = Math.min(left[paymentId] ?? 0, payment.amountMinor, balanceMinor)
      balances.set(key, balanceMinor - amountMinor)
      addFunding(left, { [paymentId]: amountMinor }, -1)
      if (amountMinor > 0) parts.push({ refund, paymentId, amountMinor, ...owedFor(payment) })
    }
  }
  return parts
}
