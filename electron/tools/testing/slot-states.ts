import { isCollected } from '#shared/orders/order-rules'
import type { Claim, StoredOrder } from '../../data/keyspace'

/**
 * A slot's condition. In etcd, a free slot has no claim. Otherwise the claim determines the condition. The conditions
 * `reserved`, `paying` and `collecting` (a reservation being paid for) also depend on the order that owns the claim.
 */
export type SlotCondition = 'free' | 'held' | 'blocked' | 'reserved' | 'collecting' | 'paying' | 'sold'

/** A transition between two conditions. */
interface SlotStep {
  from: SlotCondition
  to: SlotCondition
  /**
   * The keys that the transaction compares and then writes or deletes, apart from the terminal's sequences and the audit
   * record.
   */
  owner: 'no claim' | 'basket' | 'basket and order' | 'order' | 'both orders' | 'block' | 'block and basket'
  /** The procedures or events that cause the step. */
  by: string
}

/**
 * Every possible slot transition. To detect concurrent edits, a transition from `free` also compares the ticket types
 * that sell the place (or, for a block, the place's area).
 */
export const slotSteps = {
  hold: { from: 'free', to: 'held', owner: 'no claim', by: 'selling.hold' },
  drop: {
    from: 'held',
    to: 'free',
    owner: 'basket',
    by: 'selling.drop, release and hold instead of others, baskets.free, the deadline, events.cancel; the end of the lease',
  },
  retype: { from: 'held', to: 'held', owner: 'basket', by: 'selling.retype, and hold instead of itself' },
  move: {
    from: 'held',
    to: 'held',
    owner: 'basket',
    by: 'baskets.putAside, recall, takeOver, extend',
  },
  commit: { from: 'held', to: 'sold', owner: 'basket and order', by: 'selling.commit' },
  sellAtOnce: { from: 'free', to: 'sold', owner: 'no claim', by: 'selling.sellAtOnce' },
  reserve: { from: 'held', to: 'reserved', owner: 'basket and order', by: 'selling.reserve' },
  beginPayment: { from: 'held', to: 'paying', owner: 'basket and order', by: 'selling.beginPayment' },
  extendReservation: { from: 'reserved', to: 'reserved', owner: 'order', by: 'orders.extendReservation' },
  collect: { from: 'reserved', to: 'sold', owner: 'order', by: 'orders.collect' },
  collectByCard: { from: 'reserved', to: 'collecting', owner: 'order', by: 'orders.collect' },
  collected: { from: 'collecting', to: 'sold', owner: 'order', by: 'orders.settlePayment, payInstead' },
  notCollected: { from: 'collecting', to: 'reserved', owner: 'order', by: 'orders.settlePayment' },
  letReservationGo: {
    from: 'reserved',
    to: 'free',
    owner: 'order',
    by: 'orders.releaseReservation, its end on all clocks, events.cancel',
  },
  charged: { from: 'paying', to: 'sold', owner: 'order', by: 'orders.settlePayment, payInstead' },
  notCharged: { from: 'paying', to: 'free', owner: 'order', by: 'orders.settlePayment' },
  refund: { from: 'sold', to: 'free', owner: 'order', by: 'orders.refund and void, events.cancel' },
  exchangeOut: { from: 'sold', to: 'free', owner: 'order', by: 'orders.exchange' },
  exchangeIn: { from: 'held', to: 'sold', owner: 'basket and order', by: 'orders.exchange' },
  swap: { from: 'sold', to: 'sold', owner: 'both orders', by: 'orders.swap' },
  block: { from: 'free', to: 'blocked', owner: 'no claim', by: 'blocks.block; events.setCapacity withdraws' },
  changeBlock: { from: 'blocked', to: 'blocked', owner: 'block', by: 'blocks.change' },
  unblock: {
    from: 'blocked',
    to: 'free',
    owner: 'block',
    by: 'blocks.unblock, its release on all clocks; events.setCapacity restores',
  },
  unblockIntoBasket: {
    from: 'blocked',
    to: 'held',
    owner: 'block and basket',
    by: 'blocks.unblockIntoBasket',
  },
} as const satisfies Record<string, SlotStep>

export type SlotStepName = keyof typeof slotSteps

/**
 * Derives a slot's condition from its claim and the claim's order, if any.
 * @returns undefined for an orphaned claim, meaning a reservation whose order does not have a matching status
 */
export function conditionOf(
  claim: Claim | undefined,
  order: StoredOrder | undefined,
): SlotCondition | undefined {
  if (!claim) return 'free'
  if (claim.state === 'hold') return 'held'
  if (claim.state === 'block') return 'blocked'
  if (claim.state === 'sale') return order?.status === 'sold' ? 'sold' : undefined
  if (order?.status === 'paying') return isCollected(order) ? 'collecting' : 'paying'
  return order?.status === 'reserved' ? 'reserved' : undefined
}
