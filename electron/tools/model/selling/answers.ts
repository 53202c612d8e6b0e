import { carryOut, endLease } from './etcd'
import type { SellingRuleFilter } from './rules'
import {
  idOf,
  key,
  type MessagePurpose,
  type ModelBasket,
  type ModelMessage,
  type ModelOrder,
  type ModelOutcome,
  type ModelSubject,
  type ModelTill,
  read,
  revisionOf,
  type SellingModelState,
  type TerminalName,
  withTill,
} from './state'

/*
 * How a terminal handles a response, or the lack of one. Models sales/make-order.ts, baskets/holding.ts and
 * baskets/open-baskets.ts in electron/services/selling.
 */

/** The message is executed or refused, and the response arrives. */
export function answered(
  state: SellingModelState,
  by: TerminalName,
  keeps: SellingRuleFilter,
): SellingModelState | undefined {
  const message = state.tills[by].waiting
  if (!message) return undefined
  const result = carryOut(state, message.txn)
  const after = withTill(result.state, by, { waiting: undefined })
  const { purpose } = message
  switch (purpose.step) {
    case 'basket':
      return basketAnswered(after, by, { purpose, succeeded: result.succeeded, keeps })
    case 'sale':
      return saleAnswered(after, by, { message, purpose, succeeded: result.succeeded, keeps })
    case 'operation':
      return operationAnswered(after, by, { purpose, succeeded: result.succeeded, keeps })
    case 'settle':
      return toldAsItIs(after, by, purpose.matter, keeps)
    case 'notice':
      return result.succeeded && purpose.tells ? told(after, by, purpose.tells, 'done') : after
  }
}

type For<S extends MessagePurpose['step']> = Extract<MessagePurpose, { step: S }>

function basketAnswered(
  state: SellingModelState,
  by: TerminalName,
  how: { purpose: For<'basket'>; succeeded: boolean; keeps: SellingRuleFilter },
): SellingModelState {
  const { after, opens } = how.purpose
  if (how.succeeded) {
    if (!after) return letGo(state, by, how.keeps)
    return withTill(state, by, { basket: { ...after, revision: state.revision, outcomeUnknown: false } })
  }
  const mine = state.tills[by].basket ?? (opens ? after : undefined)
  return withTill(state, by, { basket: mine && asStored(state, mine) })
}

/**
 * Reports to the cashier that the basket's places are released. A lease in an unknown state is revoked first. The model
 * treats releasing and revoking as one step, because the revocation undoes anything that happens in between, and the
 * cashier has had no response yet.
 */
function letGo(state: SellingModelState, by: TerminalName, keeps: SellingRuleFilter): SellingModelState {
  const { basket, dropped } = state.tills[by]
  if (!basket) return state
  const isOutcomeUnknown = dropped.includes(basket.lease) && state.leases.includes(basket.lease)
  const free = isOutcomeUnknown && keeps('letGoEndsLease') ? endLease(state, basket.lease) : state
  return told(withTill(free, by, { basket: undefined }), by, key.basket(basket.id), 'let go')
}

/** After a refused change, the terminal adopts the stored basket but keeps the lease it has in memory. */
function asStored(state: SellingModelState, basket: ModelBasket): ModelBasket | undefined {
  const name = key.basket(basket.id)
  const stored = read(state, 'basket', name)
  if (!stored) return undefined
  const { lines, price } = stored
  return { ...basket, lines, price, revision: revisionOf(state, name), outcomeUnknown: false }
}

function saleAnswered(
  state: SellingModelState,
  by: TerminalName,
  how: { message: ModelMessage; purpose: For<'sale'>; succeeded: boolean; keeps: SellingRuleFilter },
): SellingModelState {
  const { message, purpose, succeeded, keeps } = how
  const { matter, asked, asksDevice, next } = purpose
  const till = state.tills[by]
  const order = read(state, 'order', key.order(matter.order))
  if (order && order.status !== 'abandoned') {
    const seats = keeps('tellsTheOrder') ? order.lines : asked
    const ended = withoutBasketOf(made(state, by, matter, seats), by)
    const going = succeeded && next ? withTill(ended, by, { waiting: next }) : ended
    return succeeded && asksDevice ? withDeviceAsked(going, matter.order, order.lines) : going
  }
  const isOutcomeUnknown = till.unsettled.some(other => idOf(other) === idOf(matter))
  // Every attempt compares the terminal's sequences, but only an attempt to sell a basket also compares the basket.
  const says = keeps('deadByOwnCompare') ? /^ledger:/ : /^(ledger|basket):/
  const copiesAreDead =
    order !== undefined ||
    message.txn.compare.some(
      ({ key: name, revision }) => says.test(name) && revisionOf(state, name) !== revision,
    )
  const basket = till.basket && asStored(state, till.basket)
  const seen = withTill(state, by, { basket })
  if (isOutcomeUnknown && !copiesAreDead && keeps('resendClearsNothing')) return seen
  return told(seen, by, idOf(matter), 'not made')
}

function operationAnswered(
  state: SellingModelState,
  by: TerminalName,
  how: { purpose: For<'operation'>; succeeded: boolean; keeps: SellingRuleFilter },
): SellingModelState {
  const { purpose, succeeded, keeps } = how
  const { matter, refunds, next } = purpose
  if (!succeeded) return toldAsItIs(state, by, matter, keeps)
  const basket = state.tills[by].basket
  // After an exchange, the basket no longer exists.
  const after = withTill(done(state, by, matter, refunds), by, { basket: basket && asStored(state, basket) })
  return next ? withTill(after, by, { waiting: next }) : after
}

/** Reports the outcome shown by the stored order, once no copy of the message can still be executed. */
export function toldAsItIs(
  state: SellingModelState,
  by: TerminalName,
  matter: ModelSubject,
  keeps: SellingRuleFilter,
): SellingModelState {
  const order = read(state, 'order', key.order(matter.order))
  if (!matter.operation) {
    return order && order.status !== 'abandoned'
      ? withoutBasketOf(made(state, by, matter, order.lines), by)
      : told(state, by, idOf(matter), 'not made')
  }
  return isDone(order, matter.operation, keeps)
    ? done(state, by, matter, matter.operation.includes('refund'))
    : told(state, by, matter.operation, 'not done')
}

const isDone = (order: ModelOrder | undefined, operation: string, keeps: SellingRuleFilter) =>
  keeps('doneById')
    ? order?.operations.includes(operation)
    : order?.status === (operation.includes('collect') ? 'sold' : 'released')

const withDeviceAsked = (
  state: SellingModelState,
  order: string,
  lines: readonly number[],
): SellingModelState => ({
  ...state,
  device: { ...state.device, [order]: 'asked' },
  charged: { ...state.charged, [order]: { keeper: key.order(order), lines } },
})

function made(
  state: SellingModelState,
  by: TerminalName,
  matter: ModelSubject,
  seats: readonly number[],
): SellingModelState {
  const { toldSeats } = state.tills[by]
  return withTill(told(state, by, idOf(matter), 'made'), by, {
    toldSeats: { ...toldSeats, [matter.order]: seats },
  })
}

function done(
  state: SellingModelState,
  by: TerminalName,
  matter: ModelSubject,
  refunds: boolean,
): SellingModelState {
  const after = told(state, by, idOf(matter), 'done')
  if (!refunds || state.tills[by].told[idOf(matter)] === 'done') return after
  const back = (state.handedBack[matter.order] ?? 0) + 1
  return { ...after, handedBack: { ...state.handedBack, [matter.order]: back } }
}

/** Reports the outcome to the cashier, and closes the `ModelSubject` in memory and in the journal. */
export function told(
  state: SellingModelState,
  by: TerminalName,
  id: string,
  word: ModelOutcome,
): SellingModelState {
  const till = state.tills[by]
  const others = (matters: readonly ModelSubject[]) => matters.filter(matter => idOf(matter) !== id)
  return withTill(state, by, {
    told: { ...till.told, [id]: word },
    unsettled: others(till.unsettled),
    journal: others(till.journal),
    unanswered: undefined,
  })
}

/** Discards a basket that has become an order. */
function withoutBasketOf(state: SellingModelState, by: TerminalName): SellingModelState {
  const { basket } = state.tills[by]
  return withTill(state, by, { basket: basket && asStored(state, basket) })
}

/** The request times out. Its copy may still be executed at any time. */
export function unanswered(
  state: SellingModelState,
  by: TerminalName,
  keeps: SellingRuleFilter,
): SellingModelState | undefined {
  const till = state.tills[by]
  const message = till.waiting
  if (!message) return undefined
  const lost: SellingModelState = {
    ...withTill(state, by, { waiting: undefined, unanswered: message }),
    late: [...state.late, message],
  }
  const { purpose } = message
  if (purpose.step === 'basket') return basketUnanswered(lost, by, purpose, keeps)
  if (purpose.step === 'notice' || till.unsettled.some(other => idOf(other) === idOf(purpose.matter)))
    return lost
  return withTill(lost, by, { unsettled: [...till.unsettled, purpose.matter] })
}

function basketUnanswered(
  state: SellingModelState,
  by: TerminalName,
  { after, opens }: For<'basket'>,
  keeps: SellingRuleFilter,
): SellingModelState {
  const { basket, lease, dropped } = state.tills[by]
  const outcomeUnknown = (opens ? after : basket)?.lease ?? 0
  // Only a message that opens a basket is retried. Any other change is fenced.
  const change: Partial<ModelTill> = opens ? {} : { unanswered: undefined }
  // A basket id is not reused if it is unknown whether the basket was opened. Any keys that a late copy writes are
  // deleted with the lease.
  if (basket && !opens) change.basket = { ...basket, outcomeUnknown: true }
  if (keeps('doubtfulLeaseDropped')) {
    change.dropped = dropped.includes(outcomeUnknown) ? dropped : [...dropped, outcomeUnknown]
    change.lease = lease === outcomeUnknown ? 0 : lease
  }
  return withTill(state, by, change)
}
