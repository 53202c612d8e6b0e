import type { SellingRuleFilter } from './rules'
import {
  key,
  type ModelBasket,
  type ModelCompare,
  type ModelKeyValue,
  type ModelOrder,
  type ModelTxn,
  type Put,
  read,
  revisionOf,
  type SellingModelState,
  type TerminalName,
} from './state'

/*
 * The transactions in electron/services/selling, with simplified names and prices. Disabling a rule omits or moves the
 * comparison or write that enforces it.
 */

const unchanged = (state: SellingModelState, name: string): ModelCompare => ({
  key: name,
  revision: revisionOf(state, name),
})
const absent = (name: string): ModelCompare => ({ key: name, revision: 0 })
const when = <T>(condition: boolean, ...items: T[]): T[] => (condition ? items : [])

const basketUnchanged = (keeps: SellingRuleFilter, { id, revision }: ModelBasket): ModelCompare => ({
  key: key.basket(id),
  revision: keeps('ownerCompared') || revision === 0 ? revision : 'present',
})
const orderUnchanged = (keeps: SellingRuleFilter, state: SellingModelState, id: string): ModelCompare =>
  keeps('orderCompared') ? unchanged(state, key.order(id)) : { key: key.order(id), revision: 'present' }

const putBasket = ({ id, lines, price, lease }: ModelBasket): Put => ({
  key: key.basket(id),
  value: { is: 'basket', lines, price },
  lease,
})
const putOrder = (id: string, value: ModelOrder): Put => ({ key: key.order(id), value, lease: 0 })
const putClaims = (slots: readonly number[], owner: string, lease: number): Put[] =>
  slots.map(slot => ({ key: key.claim(slot), value: { is: 'claim', owner }, lease }))

/** Adds slots to a basket. `lease` is the basket's own lease, unless `basketKeepsLease` is disabled. */
export function holdTxn(
  keeps: SellingRuleFilter,
  state: SellingModelState,
  after: ModelBasket,
  added: readonly number[],
): ModelTxn {
  return {
    compare: [
      basketUnchanged(keeps, after),
      ...when(keeps('holdComparesType'), unchanged(state, key.type)),
      ...when(keeps('claimAbsent'), ...added.map(slot => absent(key.claim(slot)))),
    ],
    put: [...putClaims(added, key.basket(after.id), after.lease), putBasket(after)],
    remove: [],
  }
}

/** Removes slots from a basket, and deletes the basket if it becomes empty. */
export function dropTxn(keeps: SellingRuleFilter, after: ModelBasket, dropped: readonly number[]): ModelTxn {
  const emptied = after.lines.length === 0
  return {
    compare: [basketUnchanged(keeps, after)],
    put: when(keeps('ownerWritten') && !emptied, putBasket(after)),
    remove: [...dropped.map(key.claim), ...when(keeps('ownerWritten') && emptied, key.basket(after.id))],
  }
}

/** Bumps a basket's revision, so that no earlier message about the basket can succeed. */
export const fenceBasketTxn = (keeps: SellingRuleFilter, basket: ModelBasket): ModelTxn => ({
  compare: [basketUnchanged(keeps, basket)],
  put: [putBasket(basket)],
  remove: [],
})

/** The fields common to every kind of sale. */
export interface ModelSale {
  id: string
  terminal: TerminalName
  status: 'sold' | 'paying' | 'reserved'
  lines: readonly number[]
  price: number
  atOnce: boolean
  voucher: boolean
  /** The final number of tickets. Set only when a group is committed in separate steps. */
  tickets?: number
  /** Set only when a sale leaves its claims on the basket's lease. */
  lease?: number
}

function saleTxn(keeps: SellingRuleFilter, state: SellingModelState, sale: ModelSale): ModelTxn {
  const { id, terminal, status, lines, price, atOnce, voucher, tickets = lines.length, lease = 0 } = sale
  const last = (read(state, 'ledger', key.sequences(terminal))?.last ?? 0) + 1
  const spendsNow = voucher && keeps('voucherInCommit')
  return {
    compare: [
      ...when(keeps('orderAbsent'), absent(key.order(id))),
      ...when(keeps('ledgerCompared'), unchanged(state, key.sequences(terminal))),
      ...when(spendsNow && keeps('voucherCompared'), unchanged(state, key.voucher)),
    ],
    put: [
      ...putClaims(lines, key.order(id), lease),
      putOrder(id, {
        is: 'order',
        status,
        lines,
        tickets,
        price,
        atOnce,
        voucher,
        refunded: [],
        operations: [],
        number: `${terminal}${last}`,
      }),
      { key: key.sequences(terminal), value: { is: 'ledger', last }, lease: 0 },
      ...when(spendsNow, voucherUsed(state, 1)),
    ],
    remove: [],
  }
}

export function commitTxn(
  keeps: SellingRuleFilter,
  state: SellingModelState,
  sale: ModelSale,
  basket: ModelBasket,
): ModelTxn {
  const made = saleTxn(keeps, state, keeps('saleOffLease') ? sale : { ...sale, lease: basket.lease })
  const rest = basket.lines.filter(slot => !sale.lines.includes(slot))
  return {
    compare: [...made.compare, basketUnchanged(keeps, basket)],
    put: [...made.put, ...when(rest.length > 0, putBasket({ ...basket, lines: rest }))],
    remove: when(rest.length === 0, key.basket(basket.id)),
  }
}

export function sellAtOnceTxn(keeps: SellingRuleFilter, state: SellingModelState, sale: ModelSale): ModelTxn {
  const made = saleTxn(keeps, state, sale)
  return {
    ...made,
    compare: [
      ...made.compare,
      ...when(keeps('saleComparesType'), unchanged(state, key.type)),
      ...when(keeps('claimAbsent'), ...sale.lines.map(slot => absent(key.claim(slot)))),
    ],
  }
}

/** Increments or decrements the voucher's use count. */
const voucherUsed = (state: SellingModelState, by: 1 | -1): Put => ({
  key: key.voucher,
  value: { is: 'voucher', uses: (read(state, 'voucher', key.voucher)?.uses ?? 0) + by },
  lease: 0,
})

/** Spends or restores a voucher outside the sale or refund transaction. Used only when the rule against this is disabled. */
export const looseVoucherTxn = (state: SellingModelState, by: 1 | -1): ModelTxn => ({
  compare: [],
  put: [voucherUsed(state, by)],
  remove: [],
})

/** Adds the rest of the basket to the existing order. Used only when a group is committed in separate steps. */
export const restOfGroupTxn = (sale: ModelSale, order: ModelOrder, basket: ModelBasket): ModelTxn => ({
  compare: [
    { key: key.order(sale.id), revision: 'present' },
    { key: key.basket(basket.id), revision: 'present' },
  ],
  put: [
    ...putClaims(basket.lines, key.order(sale.id), 0),
    putOrder(sale.id, { ...order, lines: basket.lines }),
  ],
  remove: [key.basket(basket.id)],
})

/** Abandons an order, so that no late copy of the sale can create it. */
export const tombstoneTxn = (id: string): ModelTxn => ({
  compare: [absent(key.order(id))],
  put: [
    putOrder(id, {
      is: 'order',
      status: 'abandoned',
      lines: [],
      tickets: 0,
      refunded: [],
      operations: [],
      number: '',
      price: 0,
      atOnce: false,
      voucher: false,
    }),
  ],
  remove: [],
})

/** Bumps an order's revision, so that no earlier copy of an operation on the order can succeed. */
export const fenceOrderTxn = (state: SellingModelState, id: string, order: ModelOrder): ModelTxn => ({
  compare: [unchanged(state, key.order(id))],
  put: [putOrder(id, order)],
  remove: [],
})

/** Changes an order. `freed` lists the seats to release. */
export const operationTxn = (
  keeps: SellingRuleFilter,
  state: SellingModelState,
  change: { id: string; after: ModelOrder; freed?: readonly number[]; voucherBack?: boolean },
): ModelTxn => ({
  compare: [
    orderUnchanged(keeps, state, change.id),
    ...when(change.voucherBack === true, unchanged(state, key.voucher)),
  ],
  put: [putOrder(change.id, change.after), ...when(change.voucherBack === true, voucherUsed(state, -1))],
  remove: (change.freed ?? []).map(key.claim),
})

/** Replaces an order's seats with the basket's seats. */
export function exchangeTxn(
  keeps: SellingRuleFilter,
  state: SellingModelState,
  id: string,
  after: ModelOrder,
  basket: ModelBasket,
): ModelTxn {
  const taken = { compare: orderUnchanged(keeps, state, id), put: putOrder(id, after) }
  return {
    compare: [taken.compare, ...when(keeps('exchangeComparesBasket'), basketUnchanged(keeps, basket))],
    put: [...putClaims(basket.lines, key.order(id), 0), taken.put],
    remove: [...(read(state, 'order', key.order(id))?.lines ?? []).map(key.claim), key.basket(basket.id)],
  }
}

/** Moves a basket with its claims to a new key. */
export function moveTxn(
  keeps: SellingRuleFilter,
  from: { id: string; entry: ModelKeyValue },
  after: ModelBasket,
): ModelTxn {
  const old = key.basket(from.id)
  return {
    compare: [
      { key: old, revision: keeps('ownerCompared') ? from.entry.revision : 'present' },
      absent(key.basket(after.id)),
    ],
    put: [...putClaims(after.lines, key.basket(after.id), after.lease), putBasket(after)],
    remove: when(keeps('moveDeletesOldBasket'), old),
  }
}

/** A supervisor releases one slot from another cashier's basket. */
export function freeTxn(
  keeps: SellingRuleFilter,
  id: string,
  entry: ModelKeyValue,
  lines: readonly number[],
  slot: number,
): ModelTxn {
  const name = key.basket(id)
  const price = entry.value.is === 'basket' ? entry.value.price : 0
  const rest = lines.filter(line => line !== slot)
  const lease = keeps('supervisorKeepsLease') ? entry.lease : 0
  return {
    compare: [{ key: name, revision: entry.revision }],
    put: when(
      rest.length > 0,
      putBasket({ id, lines: rest, price, lease, revision: 0, outcomeUnknown: false }),
    ),
    remove: [key.claim(slot), ...when(rest.length === 0, name)],
  }
}

export const blockTxn = (slot: number): ModelTxn => ({
  compare: [absent(key.claim(slot))],
  put: putClaims([slot], 'house', 0),
  remove: [],
})

export const unblockTxn = (keeps: SellingRuleFilter, state: SellingModelState, slot: number): ModelTxn => {
  const name = key.claim(slot)
  return {
    compare: [keeps('blockCompared') ? unchanged(state, name) : { key: name, revision: 'present' }],
    put: [],
    remove: [name],
  }
}

export const changePriceTxn = (state: SellingModelState): ModelTxn => ({
  compare: [unchanged(state, key.type)],
  put: [{ key: key.type, value: { is: 'type', price: 2, cancelled: false }, lease: 0 }],
  remove: [],
})

export const closeSaleTxn = (state: SellingModelState): ModelTxn => ({
  compare: [unchanged(state, key.type)],
  put: [{ key: key.type, value: { is: 'type', price: 1, cancelled: true }, lease: 0 }],
  remove: [],
})

/** Deletes the open baskets once sales have closed and no new basket can be opened. */
export function freeBasketsTxn(state: SellingModelState): ModelTxn {
  const baskets = Object.entries(state.keys).filter(([, { value }]) => value.is === 'basket')
  return {
    compare: baskets.map(([name, { revision }]): ModelCompare => ({ key: name, revision })),
    put: [],
    remove: baskets.flatMap(([name, { value }]) => [
      name,
      ...(value.is === 'basket' ? value.lines.map(key.claim) : []),
    ]),
  }
}
