import { toldAsItIs } from '../answers'
import type { SellingRuleFilter } from '../rules'
import {
  key,
  type ModelBasket,
  type ModelOrder,
  type ModelSubject,
  read,
  type SellingModelState,
  type TerminalName,
} from '../state'
import { exchangeTxn, looseVoucherTxn, operationTxn } from '../transactions'
import { begun, certainBasket, isIdle, type ModelRequest, notice, send, timeIsOver } from './request'
import { commit } from './sales'

/** Computes the order after an operation; undefined if the operation does not apply. */
type ModelOrderChange = (
  order: ModelOrder,
  state: SellingModelState,
  keeps: SellingRuleFilter,
) => { after: ModelOrder; freed?: readonly number[]; basket?: ModelBasket; voucherBack?: boolean } | undefined

/** A request that changes an order. Retries of the same request use the same operation id. */
function operation(
  by: TerminalName,
  name: string,
  order: string,
  says: string,
  change: ModelOrderChange,
): ModelRequest {
  const matter: ModelSubject = { order, operation: `${name} of ${order} by ${by}` }
  const { operation: id = '' } = matter
  return {
    says,
    begin(state, keeps) {
      const stored = read(state, 'order', key.order(order))
      const before = state.tills[by].told[id]
      if (!stored || !isIdle(state, by) || before === 'done') return undefined
      if (keeps('operationOnce') && stored.operations.includes(id))
        return toldAsItIs(state, by, matter, keeps)
      const changed = change(stored, state, keeps)
      if (!changed) return undefined
      const after = { ...changed.after, operations: [...stored.operations, id] }
      const { freed = [], basket, voucherBack = false } = changed
      const loose = voucherBack && !keeps('voucherBackInRefund')
      const txn = basket
        ? exchangeTxn(keeps, state, order, after, basket)
        : operationTxn(keeps, state, { id: order, after, freed, voucherBack: voucherBack && !loose })
      const next = loose ? notice('… and reinstates the voucher', looseVoucherTxn(state, -1)) : undefined
      return send(begun(state, by, matter, keeps), by, {
        says,
        txn,
        purpose: { step: 'operation', matter, refunds: name === 'refund', ...(next && { next }) },
      })
    },
  }
}

/** Refunds one ticket and releases its seat. */
export const refundOne = (by: TerminalName, order: string): ModelRequest =>
  operation(by, 'refund', order, `${by} refunds one ticket from ${order}'s order`, before => {
    const [slot, ...lines] = before.lines
    if (slot === undefined || before.status !== 'sold') return undefined
    const refunded = [...before.refunded, `refund of ${order} by ${by}`]
    return { after: { ...before, lines, refunded }, freed: [slot], voucherBack: before.voucher }
  })

export const collect = (by: TerminalName, order: string): ModelRequest =>
  operation(by, 'collect', order, `${by} takes payment for ${order}'s reservation`, before =>
    before.status === 'reserved' ? { after: { ...before, status: 'sold' } } : undefined,
  )

/** Releases an expired reservation. */
export const expire = (by: TerminalName, order: string): ModelRequest =>
  operation(by, 'expiry', order, `${by} releases ${order}'s expired reservation`, (before, state, keeps) =>
    before.status === 'reserved' && timeIsOver(state, by, keeps)
      ? { after: { ...before, status: 'released', lines: [] }, freed: before.lines }
      : undefined,
  )

/** Settles a card payment according to the device's result. */
export function settlePayment(by: TerminalName, order: string): ModelRequest {
  const says = `${by} settles ${order}'s payment`
  const onOrder = operation(by, 'settlement', order, says, (before, state, keeps) => {
    if (before.status !== 'paying') return undefined
    const word = state.device[order]
    if (word === 'paid') return { after: { ...before, status: 'sold' } }
    if (word === 'declined' || !keeps('payingWaits'))
      return { after: { ...before, status: 'released', lines: [] }, freed: before.lines }
    return undefined
  })
  return {
    says,
    begin: (state, keeps) =>
      keeps('payingOffLease') || state.device[order] !== 'paid'
        ? onOrder.begin(state, keeps)
        : commit(by, order).begin(state, keeps),
  }
}

/** The device's ids for the two cards in a split payment. */
export const cardsOf = (order: string) => [order, `${order}, second card`] as const

/** Collects a reservation with two cards. The order then waits for the card results and no longer expires. */
export const collectByCards = (by: TerminalName, order: string): ModelRequest =>
  operation(by, 'collection', order, `${by} starts a two-card payment for ${order}'s reservation`, before =>
    before.status === 'reserved' ? { after: { ...before, status: 'paying', charged: 0 } } : undefined,
  )

/** Asks the device to charge the outstanding card. */
export const askDevice = (by: TerminalName, order: string): ModelRequest => ({
  says: `${by} asks the card reader to charge the next card for ${order}`,
  begin(state) {
    const stored = read(state, 'order', key.order(order))
    const card = stored?.status === 'paying' ? cardsOf(order)[stored.charged ?? 0] : undefined
    if (!stored || !card || !isIdle(state, by) || state.device[card]) return undefined
    return {
      ...state,
      device: { ...state.device, [card]: 'asked' },
      charged: { ...state.charged, [card]: { keeper: key.order(order), lines: stored.lines } },
    }
  },
})

/** The cashier sees on the device that one of the two cards was charged, and records the result. */
export const sayCharged = (by: TerminalName, order: string, card: 'first' | 'second'): ModelRequest =>
  operation(
    by,
    `${card}-word`,
    order,
    `${by} records that ${order}'s ${card} card was charged`,
    (before, state, keeps) => {
      const { status, charged = 0 } = before
      const about = card === 'first' ? 0 : 1
      const isOpen = about === charged || !keeps('wordNamesCard')
      if (status !== 'paying' || state.device[cardsOf(order)[about]] !== 'paid' || !isOpen) return undefined
      return { after: { ...before, charged: charged + 1, status: charged === 0 ? 'paying' : 'sold' } }
    },
  )

/** Replaces an order's seats with the basket's seats. */
export const exchange = (by: TerminalName, order: string): ModelRequest =>
  operation(
    by,
    'exchange',
    order,
    `${by} exchanges ${order}'s seats for those in its basket`,
    (before, state, keeps) => {
      const basket = certainBasket(state, by)
      if (before.status !== 'sold' || !basket || basket.lines.length !== before.lines.length) return undefined
      return keeps('exchangeInOne')
        ? { after: { ...before, lines: basket.lines }, basket }
        : { after: { ...before, lines: [] }, freed: before.lines }
    },
  )
