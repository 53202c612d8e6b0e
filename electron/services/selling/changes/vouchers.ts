import { discountMinor, type Voucher, whyNotUsable } from '#shared/codes/discount'
import { Refusal } from '#shared/contract/refusals'
import type { Order, TicketLine } from '#shared/orders/order'
import { keptLines, paidPricesMinor } from '#shared/orders/order-rules'
import type { Connection, KeyValue } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { storedCode } from '../../codes'
import type { Other } from './step-plan'

/** The discounts from the vouchers, and the writes that count each voucher's use in the same transaction. */
export interface Discounted {
  discounts: Order['discounts']
  others: Other[]
}

export interface UsableVoucher {
  code: string
  kv: KeyValue
  voucher: Voucher
}

/** Reads the vouchers for tickets to these events. @throws Refusal `VOUCHER_UNUSABLE` */
export async function usableVouchers(
  connection: Connection,
  codes: readonly string[],
  lines: readonly Pick<TicketLine, 'eventId'>[],
  nowMs: number,
): Promise<UsableVoucher[]> {
  const usable: UsableVoucher[] = []
  const stored = await Promise.all(codes.map(typed => storedCode(connection, keyspace.voucher, typed)))
  for (const code of new Set(stored)) {
    const kv = await connection.get(keyspace.voucher.key(code))
    if (!kv) throw new Refusal('VOUCHER_UNUSABLE', { code, reason: 'unknown' })
    const voucher = keyspace.voucher.edit(kv)
    const reason = whyNotUsable(voucher, lines, nowMs)
    if (reason) throw new Refusal('VOUCHER_UNUSABLE', { code, reason })
    usable.push({ code, kv, voucher })
  }
  return usable
}

/** Applies the vouchers in the given order, each to the remaining price of its tickets. */
export function discountsOf(vouchers: readonly UsableVoucher[], lines: readonly TicketLine[]) {
  const discounts: Order['discounts'] = []
  for (const { code, voucher } of vouchers) {
    const { name, eventIds, discount } = voucher
    const paid = paidPricesMinor({ lines, discounts })
    const left = lines.map((line, n) => ({ ...line, priceMinor: paid[n] ?? 0 }))
    discounts.push({
      name,
      amountMinor: discountMinor(voucher, left),
      code,
      ...(eventIds && { eventIds }),
      ...(discount.kind === 'set-price' && { setPriceMinor: discount.priceMinor }),
    })
  }
  return discounts
}

/**
 * Each voucher's revision is compared, so if two tills take its last use, one wins and the other retries.
 * @throws Refusal `VOUCHER_UNUSABLE`
 */
export async function discounted(
  connection: Connection,
  codes: readonly string[],
  lines: readonly TicketLine[],
  nowMs: number,
): Promise<Discounted> {
  const vouchers = await usableVouchers(connection, codes, lines, nowMs)
  return {
    discounts: discountsOf(vouchers, lines),
    others: vouchers.map(({ kv, voucher }) => counted(kv, voucher, 1)),
  }
}

/** Restores the voucher uses of an order that has no tickets left. */
export async function vouchersFreed(connection: Connection, before: Order, after: Order): Promise<Other[]> {
  const kept = codesOf(after)
  const freed = codesOf(before).filter(code => !kept.includes(code))
  return Promise.all(
    freed.map(async code => {
      const key = keyspace.voucher.key(code)
      const kv = await connection.get(key)
      // A deleted voucher has no uses to restore. Just check that it is still absent.
      if (!kv) return { key, modRevision: 0, ops: [] }
      return counted(kv, keyspace.voucher.edit(kv), -1)
    }),
  )
}

/**
 * Counts the voucher uses again for an order that is getting tickets back. If a voucher has since been deleted or used
 * up, the customer keeps the discount, but without its code.
 */
export async function vouchersUsedAgain(connection: Connection, order: Order): Promise<Discounted> {
  const found: Discounted = { discounts: [], others: [] }
  if (codesOf(order).length > 0) return { ...found, discounts: order.discounts }
  for (const { code, ...discount } of order.discounts) {
    const kv = code ? await connection.get(keyspace.voucher.key(code)) : undefined
    const voucher = kv && keyspace.voucher.edit(kv)
    const isLeft = kv && voucher && voucher.uses < (voucher.maxUses ?? Number.POSITIVE_INFINITY)
    if (isLeft) found.others.push(counted(kv, voucher, 1))
    found.discounts.push(isLeft ? { ...discount, code } : discount)
  }
  return found
}

function counted(kv: KeyValue, voucher: Voucher, by: 1 | -1): Other {
  const after = { ...voucher, uses: Math.max(0, voucher.uses + by) }
  return {
    key: kv.key,
    modRevision: kv.modRevision,
    ops: [put(kv.key, keyspace.voucher.encode(after))],
  }
}

/** The codes of the vouchers that an order uses. An order with no tickets left uses none. */
function codesOf(order: Order): string[] {
  return keptLines(order).length > 0 ? order.discounts.flatMap(({ code }) => code ?? []) : []
}
