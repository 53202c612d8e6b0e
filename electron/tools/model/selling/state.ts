/*
 * What the model knows of the world at one moment, as plain values. A step makes a new state and leaves the old one.
 */

export const terminalNames = ['A', 'B'] as const
export type TerminalName = (typeof terminalNames)[number]

/** Who has a slot: a basket's or an order's key, the venue, or the venue until a time. */
export interface ModelClaim {
  is: 'claim'
  owner: string
}
export interface ModelStoredBasket {
  is: 'basket'
  lines: readonly number[]
  price: number
}
export interface ModelOrder {
  is: 'order'
  status: 'paying' | 'reserved' | 'sold' | 'released' | 'abandoned'
  lines: readonly number[]
  /** How many tickets it was made for. Each has a line, or was refunded. */
  tickets: number
  /** The operation that refunded, once for each ticket. */
  refunded: readonly string[]
  operations: readonly string[]
  number: string
  price: number
  /** Sold without a hold, so its price must be the current price. */
  atOnce: boolean
  voucher: boolean
  /** For an order paid with two cards: how many cards have a final result. */
  charged?: number
}
export interface ModelSequences {
  is: 'ledger'
  last: number
}
export interface ModelTicketType {
  is: 'type'
  price: number
  cancelled: boolean
}
/** It may be used once. */
export interface ModelVoucher {
  is: 'voucher'
  uses: number
}
export type ModelValue = ModelClaim | ModelStoredBasket | ModelOrder | ModelSequences | ModelTicketType | ModelVoucher

/** A key of etcd. `lease` 0: on none. */
export interface ModelKeyValue {
  value: ModelValue
  revision: number
  lease: number
}

/** An etcd transaction: every compare holds, or nothing happens. Revision 0: the key is absent. */
export interface ModelTxn {
  compare: readonly ModelCompare[]
  put: readonly Put[]
  remove: readonly string[]
}
export interface ModelCompare {
  key: string
  revision: number | 'present'
}
export interface Put {
  key: string
  value: ModelValue
  lease: number
}

/** A sale, or an operation on an order, whose outcome the cashier must be told. */
export interface ModelSubject {
  order: string
  operation?: string
}
export const idOf = ({ order, operation }: ModelSubject) => operation ?? order

/** What a terminal learns from the answer to a message. */
export type MessagePurpose =
  | { step: 'basket'; after: ModelBasket | undefined; opens: boolean }
  | { step: 'sale'; matter: ModelSubject; asked: readonly number[]; next?: ModelMessage; asksDevice?: true }
  | { step: 'operation'; matter: ModelSubject; refunds: boolean; next?: ModelMessage }
  | { step: 'settle'; matter: ModelSubject }
  | { step: 'notice'; tells?: string }

export interface ModelMessage {
  /** What it does, for the trace. */
  says: string
  txn: ModelTxn
  purpose: MessagePurpose
}

/** A basket as its terminal remembers it. */
export interface ModelBasket {
  id: string
  lines: readonly number[]
  price: number
  revision: number
  lease: number
  /** A message about it had no answer. */
  outcomeUnknown: boolean
}

export type ModelOutcome = 'asked' | 'made' | 'not made' | 'done' | 'not done' | 'let go'

export interface ModelTill {
  status: 'running' | 'crashed' | 'recovering'
  basket: ModelBasket | undefined
  /** How many baskets it opened; its ids come from that. */
  opened: number
  /** The lease for the next basket; 0 if the terminal must ask for a new lease. */
  lease: number
  /** Leases that the terminal wants to revoke. */
  dropped: readonly number[]
  /** Sent, and not answered yet. A terminal waits for one message at a time. */
  waiting: ModelMessage | undefined
  /** The last message, if it had no answer: it may be sent again. */
  unanswered: ModelMessage | undefined
  /** Matters that got no answer and are not settled yet. */
  unsettled: readonly ModelSubject[]
  /** Matters that the journal on disk has as begun and not finished. */
  journal: readonly ModelSubject[]
  /** What its cashier was told, by order or operation id, or by a basket's key. */
  told: Readonly<Record<string, ModelOutcome>>
  /** The seats named to the cashier with `made`. */
  toldSeats: Readonly<Record<string, readonly number[]>>
}

export interface SellingModelState {
  keys: Readonly<Record<string, ModelKeyValue>>
  revision: number
  /** The leases that live. */
  leases: readonly number[]
  lastLease: number
  /** Copies of messages nobody waits for any more: each may be carried out at any time, or never. */
  late: readonly ModelMessage[]
  tills: Readonly<Record<TerminalName, ModelTill>>
  /** The card device's state for each sale, or for a further card of a sale. */
  device: Readonly<Record<string, 'asked' | 'paid' | 'declined'>>
  /** The seats that the device was asked to charge for, and the key of the basket or order that keeps them. */
  charged: Readonly<Record<string, { keeper: string; lines: readonly number[] }>>
  /** Money handed back, in tickets, by order. */
  handedBack: Readonly<Record<string, number>>
  /** The terminals whose clock is past the end of the timed block or reservation. */
  past: readonly TerminalName[]
  /** A till ended a lease that another till's basket was on. */
  promiseBroken: boolean
  /** How often each wish and each fault may still occur. */
  left: SellingFaultBudget
}

export interface SellingFaultBudget {
  requests: readonly number[]
  silences: number
  resends: number
  leaseEnds: number
  crashes: number
}

export const key = {
  claim: (slot: number) => `claim:${slot}`,
  basket: (id: string) => `basket:${id}`,
  order: (id: string) => `order:${id}`,
  sequences: (terminal: TerminalName) => `ledger:${terminal}`,
  type: 'type',
  voucher: 'voucher',
}

/** The owner of a timed block. */
export const timedBlock = 'house, until a time'

export const revisionOf = (state: SellingModelState, name: string) => state.keys[name]?.revision ?? 0

/** The value of a key, if it is there and of that kind. */
export function read<K extends ModelValue['is']>(
  state: SellingModelState,
  kind: K,
  name: string,
): Extract<ModelValue, { is: K }> | undefined {
  const value = state.keys[name]?.value
  return value?.is === kind ? (value as Extract<ModelValue, { is: K }>) : undefined
}

export function withTill(state: SellingModelState, terminal: TerminalName, change: Partial<ModelTill>): SellingModelState {
  return { ...state, tills: { ...state.tills, [terminal]: { ...state.tills[terminal], ...change } } }
}

/** The orders that are there and have seats or money, with their ids. */
export function liveOrders(state: SellingModelState): [string, ModelOrder][] {
  const orders: [string, ModelOrder][] = []
  for (const name in state.keys) {
    const value = state.keys[name]?.value
    if (value?.is === 'order' && value.status !== 'abandoned' && value.status !== 'released')
      orders.push([name.slice('order:'.length), value])
  }
  return orders
}

const newTill: ModelTill = {
  status: 'running',
  basket: undefined,
  opened: 0,
  lease: 0,
  dropped: [],
  waiting: undefined,
  unanswered: undefined,
  unsettled: [],
  journal: [],
  told: {},
  toldSeats: {},
}

/** Two terminals, nothing sold; a ticket type at price 1, a voucher nobody used. `more` is there from the beginning. */
export function firstState(left: SellingFaultBudget, more: Readonly<Record<string, ModelValue>> = {}): SellingModelState {
  const values: Record<string, ModelValue> = {
    [key.type]: { is: 'type', price: 1, cancelled: false },
    [key.voucher]: { is: 'voucher', uses: 0 },
    ...more,
  }
  return {
    keys: Object.fromEntries(
      Object.entries(values).map(([name, value]) => [name, { value, revision: 1, lease: 0 }]),
    ),
    revision: 1,
    leases: [],
    lastLease: 0,
    late: [],
    tills: { A: newTill, B: newTill },
    device: {},
    charged: {},
    handedBack: {},
    past: [],
    promiseBroken: false,
    left,
  }
}
