import { givenUpAmong } from '#shared/backups/given-up'
import { lostMoney } from '#shared/backups/lost-money'
import type { LeftOver, LostSale } from '#shared/backups/lost-sale'
import type { RestoreCause } from '#shared/drawers/causes'
import { amountOf } from '#shared/drawers/figures'
import type { Payment, Refund } from '#shared/orders/order'
import { movedMinor } from '#shared/selling/cash'
import { lostSalesIn, type ReplicaState } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { orderIn, orderKey } from '../orders'

/** An order's money that changed hands in a shift, but is missing from its figures after a restore. */
type MissingMoney = Pick<LostSale, 'orderId' | 'number' | 'currency'> &
  Pick<LeftOver, 'money'> & { is: RestoreCause['is'] }

const unbookedIn = (state: ReplicaState) =>
  [...state.lostSales.values()].filter(({ settled }) => settled?.isUnbooked)

export const shiftsWithUnbookedMoney = (state: ReplicaState): number[] => [
  ...new Set(
    unbookedIn(state).flatMap(
      ({ settled }) => settled?.left?.money.flatMap(({ shift }) => shift ?? []) ?? [],
    ),
  ),
]

/** The orders whose money is missing from a shift's figures, each with that shift's part of the money. */
export async function missingFrom(
  { connection, replica: { state } }: Uses<'connection' | 'replica'>,
  shift: number,
): Promise<MissingMoney[]> {
  const part = (sign: number) => (paid: Payment | Refund) => ({
    method: paid.method,
    amountMinor: sign * movedMinor(paid),
    shift: paid.shift?.number,
  })
  const missing = new Map<string, MissingMoney>()
  for (const sale of [...givenUpAmong(lostSalesIn(state)), ...unbookedIn(state)]) {
    const { at, broughtBack, left } = sale.settled ?? {}
    missing.set(`${sale.orderId} ${at}`, {
      ...sale,
      is: broughtBack ? 'unbooked' : 'given-up',
      money: left?.money ?? [],
    })
  }
  const waiting = [...state.lostSales.values()].filter(({ settled }) => !settled)
  // An order's latest record includes the money of its earlier ones.
  for (const { order: after, ...sale } of waiting.sort((a, b) => a.at.localeCompare(b.at))) {
    if (!after) continue
    const { payments, refunds } = lostMoney({
      before: orderIn(await connection.get(orderKey(sale.orderId))),
      after,
    })
    missing.set(sale.orderId, {
      ...sale,
      is: 'lost',
      money: [...payments.map(part(1)), ...refunds.map(part(-1))],
    })
  }
  return [...missing.values()]
    .map(order => ({ ...order, money: order.money.filter(paid => paid.shift === shift) }))
    .filter(({ money }) => money.length > 0)
}

export const cashCauses = (missing: readonly MissingMoney[], currency: string): RestoreCause[] =>
  missing.flatMap(({ is, orderId, number: orderNumber, money, ...order }) => {
    const amountMinor = amountOf(money.filter(({ method }) => method === 'cash'))
    return order.currency === currency && amountMinor !== 0 ? { is, orderId, orderNumber, amountMinor } : []
  })
