/* The model's state, as plain immutable values. Each step returns a new state. */

export const terminalNames = ['A', 'B'] as const
export type TerminalName = (typeof terminalNames)[number]

/** A slot's owner: the key of a basket or order, or one of the venue's permanent or timed blocks. */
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
  /** The original number of tickets. Each one either has a line or has been refunded. */
  tickets: number
  /** The refund operation for each refunded ticket. */
  refunded: readonly string[]
  operations: readonly string[]
  number: string
  price: number
  /** Whether the order was sold without a hold, in which case it must have the current price. */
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
/** A single-use voucher. */
export interface ModelVoucher {
  is: 'voucher'
  uses: number
}
export type ModelValue =
  | ModelClaim
  | ModelStoredBasket
  | ModelOrder
  | ModelSequences
  | ModelTicketType
  | ModelVoucher

/** An etcd key. `lease` is 0 if it has no lease. */
export interface ModelKeyValue {
  value: ModelValue
  revision: number
  lease: number
}

/** An etcd transaction, which is applied only if all its comparisons succeed. Revision 0 means that the key is absent. */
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

/** A sale or order operation whose outcome must be reported to the cashier. */
export interface ModelSubject {
  order: string
  operation?: string
}
export const idOf = ({ order, operation }: ModelSubject) => operation ?? order

/** Determines how a terminal interprets the response to a message. */
export type MessagePurpose =
  | { step: 'basket'; after: ModelBasket | undefined; opens: boolean }
  | { step: 'sale'; matter: ModelSubject; asked: readonly number[]; next?: ModelMessage; asksDevice?: true }
  | { step: 'operation'; matter: ModelSubject; refunds: boolean; next?: ModelMessage }
  | { step: 'settle'; matter: ModelSubject }
  | { step: 'notice'; tells?: string }

export interface ModelMessage {
  /** A description for the trace. */
  says: string
  txn: ModelTxn
  purpose: MessagePurpose
}

/** A terminal's in-memory copy of a basket. */
export interface ModelBasket {
  id: string
  lines: readonly number[]
  price: number
  revision: number
  lease: number
  /** Whether a message about this basket got no response. */
  outcomeUnknown: boolean
}

export type ModelOutcome = 'asked' | 'made' | 'not made' | 'done' | 'not done' | 'let go'

export interface ModelTill {
  status: 'running' | 'crashed' | 'recovering'
  basket: ModelBasket | undefined
  /** The number of baskets opened so far, used to generate basket ids. */
  opened: number
  /** The lease for the next basket; 0 if the terminal must ask for a new lease. */
  lease: number
  /** Leases that the terminal wants to revoke. */
  dropped: readonly number[]
  /** The message that is awaiting a response. A terminal has only one in flight at a time. */
  waiting: ModelMessage | undefined
  /** The last message, if it got no response and can be retried. */
  unanswered: ModelMessage | undefined
  /** Sales and operations that got no response and are not yet settled. */
  unsettled: readonly ModelSubject[]
  /** Sales and operations that the on-disk journal records as started but not finished. */
  journal: readonly ModelSubject[]
  /** The outcomes reported to the cashier, keyed by order id, operation id or basket key. */
  told: Readonly<Record<string, ModelOutcome>>
  /** The seats reported to the cashier with a `made` outcome. */
  toldSeats: Readonly<Record<string, readonly number[]>>
}

export interface SellingModelState {
  keys: Readonly<Record<string, ModelKeyValue>>
  revision: number
  /** The active leases. */
  leases: readonly number[]
  lastLease: number
  /** Copies of messages whose sender has stopped waiting. Each may be executed at any time, or never. */
  late: readonly ModelMessage[]
  tills: Readonly<Record<TerminalName, ModelTill>>
  /** The card device's state for each sale, and for each additional card in a split payment. */
  device: Readonly<Record<string, 'asked' | 'paid' | 'declined'>>
  /** The seats that the device was asked to charge for, and the key of the basket or order that holds them. */
  charged: Readonly<Record<string, { keeper: string; lines: readonly number[] }>>
  /** The amount refunded for each order, measured in tickets. */
  handedBack: Readonly<Record<string, number>>
  /** The terminals whose clock is past the expiry time of the block or reservation. */
  past: readonly TerminalName[]
  /** Whether a till has revoked a lease that another till's basket was using. */
  promiseBroken: boolean
  /** How many more times each request and each fault may occur. */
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

/** The value of a key, if it exists and is of the given kind. */
export function read<K extends ModelValue['is']>(
  state: SellingModelState,
  kind: K,
  name: string,
): Extract<ModelValue, { is: K }> | undefined {
  const value = state.keys[name]?.value
  return value?.is === kind ? (value as Extract<ModelValue, { is: K }>) : undefined
}

export function withTill(
  state: SellingModelState,
  terminal: TerminalName,
  change: Partial<ModelTill>,
): SellingModelState {
  return { ...state, tills: { ...state.tills, [terminal]: { ...state.tills[terminal], ...change } } }
}

/** The existing orders that have seats or money, with their ids. */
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

/** The initial state has two terminals, no sales, a ticket type priced at 1 and an unused voucher. `more` adds further keys. */
export function firstState(
  left: SellingFaultBudget,
  more: Readonly<Record<string, ModelValue>> = {},
): SellingModelState {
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
