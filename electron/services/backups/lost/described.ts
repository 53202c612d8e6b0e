import { lockOn } from '#shared/backups/locks'
import { lostMoney } from '#shared/backups/lost-money'
import type { LostOrder } from '#shared/backups/lost-order'
import type { LeftOver } from '#shared/backups/lost-sale'
import { readableAddress } from '#shared/base/readable-address'
import { keptGoods } from '#shared/codes/goods'
import type { Order, Payment, Refund } from '#shared/orders/order'
import { keptLines, nameOn, openCard } from '#shared/orders/order-rules'
import { movedMinor } from '#shared/selling/cash'
import { claimKey } from '../../../data/keyspace'
import { codeKeysOf } from '../../../data/replica'
import type { Uses } from '../../../terminal/uses'
import { buyerNamed } from '../../customers'
import { placesNamed } from '../../selling'
import { keptForAll } from './plan'
import { type LostOrderChanges, lostSteps, type OrderStates } from './records'

/** Describes a loss for an admin. */
export async function described(
  { connection, replica }: Uses<'connection' | 'replica'>,
  loss: LostOrderChanges,
): Promise<LostOrder> {
  const { before, after, records } = loss
  const { terminalId, lostId, orderId, number, status, currency, places, starts, tickets } = loss.last.lost
  const order = after ?? before
  const buyer = order?.buyer === undefined ? undefined : await buyerNamed(connection, order.buyer)
  const steps = (after ? lostSteps({ before, after }) : []).map(({ action, at, terminalId, by }) => ({
    action,
    at,
    terminalId,
    byName: replica.state.staff.get(by)?.name,
  }))
  const happened = [...(after && !before ? [beginningOf(after)] : []), ...steps]
  const listed = records.map(({ lost: { action = 'sold', at, terminalId } }) => ({ action, at, terminalId }))
  const contact = [
    buyer?.name ?? (order && nameOn(order)),
    order?.customerPhone ?? buyer?.phone,
    readableAddress(buyer?.email),
  ]
  return {
    terminalId,
    lostId,
    orderId,
    number,
    status,
    currency,
    places,
    starts,
    tickets,
    exists: before !== undefined,
    happened: happened.length > 0 ? happened : listed,
    customer: contact.flatMap(part => part || []),
    ...(after ? summaryOf({ before, after }) : { money: [], goods: [] }),
    keptPlaces: (await keptForAll(connection, records)).length,
    codes: [...new Set(after && codeKeysOf(after))].map(lockOn),
  }
}

/**
 * This is computed when the decision is made, because the order can change later. Codes are omitted, because cashiers can
 * see the result.
 */
export function leftBy({ before, after }: LostOrderChanges): LeftOver | undefined {
  if (!after) return undefined
  const { money, askedMinor } = summaryOf({ before, after })
  const actions = lostSteps({ before, after }).map(({ action }) => action)
  return { money: money.map(({ code: _code, ...part }) => part), askedMinor, actions }
}

function beginningOf({ orderId, invoice, payments, status, startedAt, terminalId, sellerName }: Order) {
  const paid = payments.find(({ paymentId }) => paymentId.startsWith(`${orderId}.`))
  const action = invoice ? 'invoiced' : !paid ? 'reserved' : status === 'paying' ? 'begun' : 'sold'
  return { action, at: paid?.at ?? startedAt, terminalId, byName: sellerName }
}

function summaryOf(
  states: OrderStates,
): Pick<LostOrder, 'money' | 'goods' | 'places' | 'starts' | 'tickets' | 'askedMinor'> {
  const { before, after } = states
  const { payments, refunds } = lostMoney(states)
  const part = (sign: number) => (payment: Payment | Refund) => ({
    method: payment.method,
    amountMinor: sign * movedMinor(payment),
    code: payment.method === 'gift' ? payment.reference : undefined,
    shift: payment.shift?.number,
  })
  const paidBack = payments.filter(({ status }) => status === 'refunded')
  const returned = new Set(refunds.flatMap(({ lines }) => lines.map(claimKey)))
  const lines =
    before && returned.size > 0 ? after.lines.filter(line => returned.has(claimKey(line))) : keptLines(after)
  return {
    money: [...payments.map(part(1)), ...[...paidBack, ...refunds].map(part(-1))].filter(
      entry => entry.amountMinor !== 0,
    ),
    askedMinor: openCard(after)?.amountMinor,
    goods: before ? [] : keptGoods(after),
    ...placesNamed(lines),
  }
}
