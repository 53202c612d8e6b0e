import { keptGoods } from '#shared/codes/goods'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import { sum } from '#shared/orders/worth'
import type { Compare, Connection, KeyValue, Op } from '../../../cluster/etcd/model'
import { put, unchanged } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { codeKeysOf } from '../../../data/replica'
import { isBlank, type StoredGift } from '../../codes'
import { currentGift } from '../../orders'
import { obstacle } from './obstacle'
import type { OrderStates } from './records'

const { gift, voucher } = keyspace
const absent = { modRevision: 0, createRevision: 0, version: 0, leaseId: undefined }

/**
 * Reapplies the effects of a lost sale, or of lost steps, to the current gift cards and vouchers.
 * @throws Refusal `NOT_BROUGHT_BACK` if a card's balance or a voucher's remaining uses are no longer sufficient
 */
export async function codesAgain(connection: Connection, states: OrderStates) {
  const keys = [...new Set([states.before ?? [], states.after].flat().flatMap(codeKeysOf))]
  // Several codes lead to the same card if one has replaced another.
  const changed = new Map<string, KeyValue>()
  for (const named of keys) {
    const [code = ''] = gift.parts(named) ?? voucher.parts(named) ?? []
    const isGift = gift.parts(named) !== undefined
    const { key, kv } = isGift
      ? await currentGift(connection, code)
      : { key: named, kv: await connection.get(named) }
    const now = changed.get(key) ?? kv
    const value = (isGift ? giftAfter : voucherAfter)(code, now, states)
    if (value !== undefined) changed.set(key, { ...(now ?? absent), key, value })
  }
  const compare: Compare[] = [...changed].map(([key, { modRevision }]) => unchanged(key, modRevision))
  const success: Op[] = [...changed].map(([key, { value }]) => put(key, value))
  return { compare, success }
}

function voucherAfter(code: string, kv: KeyValue | undefined, { before, after }: OrderStates) {
  const usesOf = (order?: Order) =>
    order && keptLines(order).length > 0 && order.discounts.some(discount => discount.code === code) ? 1 : 0
  const more = usesOf(after) - usesOf(before)
  const now = kv && voucher.edit(kv)
  if (more > 0 && (!now || now.uses >= (now.maxUses ?? Infinity))) throw obstacle('voucher', { code })
  return now && more !== 0 ? voucher.encode({ ...now, uses: Math.max(0, now.uses + more) }) : undefined
}

function giftAfter(code: string, kv: KeyValue | undefined, states: OrderStates) {
  const now = kv && gift.edit(kv)
  const card = soldAgain(code, now, states) ?? issuedAgain(code, states)
  const spentMinor = spentFrom(code, states.after) - spentFrom(code, states.before)
  if (now && card === now && spentMinor === 0) return undefined
  if (!card && !movesMoney(code, states.after)) return undefined
  if (card?.currency !== states.after.currency || card.balanceMinor < spentMinor)
    throw obstacle('gift', { code })
  return gift.encode({ ...card, balanceMinor: card.balanceMinor - spentMinor })
}

/** The gift card's state after the order sold or refunded it. */
function soldAgain(
  code: string,
  now: StoredGift | undefined,
  { before, after }: OrderStates,
): StoredGift | undefined {
  const [was, is] = [asSoldIn(before, code), asSoldIn(after, code)]
  if (was.state === is.state) return now
  const { orderId, currency } = after
  if (now && now.orderId !== orderId && !isBlank(now, currency)) throw obstacle('code', { code })
  const balanceMinor = (now?.balanceMinor ?? 0) + is.issuedMinor - was.issuedMinor
  return { ...now, ...is, balanceMinor, currency, orderId }
}

/** The empty card, if a lost step issued it for a refund. */
function issuedAgain(code: string, { before, after }: OrderStates): StoredGift | undefined {
  const issues = (order?: Order) =>
    order?.refunds.some(refund => refund.newGiftMinor && refund.reference === code)
  const { orderId, currency } = after
  return issues(after) && !issues(before) ? { balanceMinor: 0, issuedMinor: 0, currency, orderId } : undefined
}

const movesMoney = (code: string, { payments, refunds }: Order) =>
  [...payments, ...refunds].some(
    ({ method, reference, status }) => method === 'gift' && reference === code && status !== 'declined',
  )

function asSoldIn(order: Order | undefined, code: string): Pick<StoredGift, 'issuedMinor' | 'state'> {
  const line = order && keptGoods(order).find(item => item.code === code)
  if (!line) return { issuedMinor: 0, state: 'cancelled' }
  return hasValidTickets(order)
    ? { issuedMinor: line.priceMinor, state: undefined }
    : { issuedMinor: 0, state: 'unpaid' }
}

/** A gift card used together with a bank card is debited when the payment starts. */
function spentFrom(code: string, order: Order | undefined): number {
  const { payments = [], refunds = [] } = order ?? {}
  const ofCard = (all: Order['payments' | 'refunds']) =>
    sum(
      all.map(payment => (payment.method === 'gift' && payment.reference === code ? payment.amountMinor : 0)),
    )
  return (
    ofCard(payments.filter(({ status }) => status === 'captured' || status === 'pending')) - ofCard(refunds)
  )
}
