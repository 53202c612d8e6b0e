import * as w from './requests'
import type { SellingRuleName } from './rules'
import { key, type ModelOrder, type ModelValue, type SellingFaultBudget, timedBlock } from './state'

/** A short episode from a day at the box office. */
export interface SellingScenario {
  title: string
  needs: readonly SellingRuleName[]
  /** Each request runs at most once, in any feasible order. */
  requests: readonly w.ModelRequest[]
  /** How many faults of each kind may occur. Default: none. */
  faults?: Partial<Omit<SellingFaultBudget, 'requests'>>
  /** The keys that exist initially. */
  given?: Readonly<Record<string, ModelValue>>
}

const orderOf = (lines: number[], more: Partial<ModelOrder> = {}): ModelOrder => ({
  is: 'order',
  status: 'sold',
  lines,
  tickets: lines.length,
  refunded: [],
  operations: [],
  number: 'A0',
  price: 1,
  atOnce: false,
  voucher: false,
  ...more,
})
/** An order that exists initially, with its claims. */
const given = (id: string, order: ModelOrder): Record<string, ModelValue> => ({
  [key.order(id)]: order,
  ...Object.fromEntries(
    order.lines.map(slot => [key.claim(slot), { is: 'claim', owner: key.order(id) } as const]),
  ),
})
const blocked = (slot: number, owner: string): Record<string, ModelValue> => ({
  [key.claim(slot)]: { is: 'claim', owner },
})

export const scenarios: readonly SellingScenario[] = [
  {
    title: 'two tills compete for one seat',
    needs: ['claimAbsent'],
    requests: [
      w.hold('A', 1),
      w.hold('A', 2),
      w.commit('A', 'anna'),
      w.hold('B', 1),
      w.commit('B', 'bert'),
      w.sellAtOnce('B', 'bob', 1),
    ],
    faults: { silences: 1 },
  },
  {
    title: 'a seat is removed from a basket and the response is lost',
    needs: ['ownerCompared', 'ownerWritten'],
    requests: [w.hold('A', 1, 2), w.drop('A', 2), w.commit('A', 'anna'), w.sellAtOnce('B', 'bert', 2)],
    faults: { silences: 2 },
  },
  {
    title: 'seats are added to a basket while leases expire',
    needs: ['basketKeepsLease', 'basketIdOnce', 'doubtfulLeaseDropped'],
    requests: [
      w.hold('A', 1),
      w.hold('A', 2),
      w.hold('A', 3),
      w.commit('A', 'anna'),
      w.sellAtOnce('B', 'bert', 1),
    ],
    faults: { silences: 1, leaseEnds: 1 },
  },
  {
    title: 'a basket is released',
    needs: ['letGoEndsLease'],
    requests: [w.hold('A', 1), w.drop('A', 1), w.hold('A', 2), w.sellAtOnce('B', 'bert', 1)],
    faults: { silences: 2, resends: 1, leaseEnds: 1 },
  },
  {
    title: 'a supervisor releases a seat from a basket',
    needs: ['supervisorKeepsLease'],
    requests: [
      w.hold('A', 1, 2),
      w.hold('A', 3),
      w.freeOne('B', 'A1', 2),
      w.commit('A', 'anna'),
      w.sellAtOnce('B', 'bert', 1),
    ],
    faults: { silences: 1, leaseEnds: 1 },
  },
  {
    title: 'a basket is taken over',
    needs: ['moveDeletesOldBasket', 'moveOnNewLease'],
    requests: [
      w.hold('A', 1),
      w.hold('A', 2),
      w.takeOver('B', 'A1'),
      w.commit('A', 'anna'),
      w.commit('B', 'bert'),
    ],
    faults: { silences: 1, leaseEnds: 1 },
  },
  {
    title: 'a sale times out',
    needs: ['tombstone', 'resendClearsNothing', 'orderAbsent', 'journalFirst', 'recoverySettles'],
    requests: [w.sellAtOnce('A', 'anna', 1), w.sellAtOnce('A', 'anna', 1), w.hold('B', 1), w.drop('B', 1)],
    faults: { silences: 1, resends: 1, crashes: 1 },
  },
  {
    title: 'the sale of a basket times out',
    needs: ['saleOffLease'],
    requests: [
      w.hold('A', 1),
      w.commit('A', 'anna'),
      w.drop('A', 1),
      w.commit('A', 'anna'),
      w.sellAtOnce('B', 'bert', 1),
    ],
    faults: { silences: 1, resends: 1, crashes: 1, leaseEnds: 1 },
  },
  {
    title: 'a sale is retried with a basket',
    needs: ['deadByOwnCompare'],
    requests: [
      w.sellAtOnce('A', 'anna', 1),
      w.hold('A', 2),
      w.commit('A', 'anna'),
      w.freeOne('B', 'A1', 2),
      w.sellAtOnce('B', 'bert', 1),
    ],
    faults: { silences: 1, leaseEnds: 1 },
  },
  {
    title: 'a sale is retried with a different seat',
    needs: ['oneIdForASale', 'tellsTheOrder', 'ledgerCompared'],
    requests: [
      w.sellAtOnce('A', 'anna', 1),
      w.sellAtOnce('A', 'anna', 2),
      w.sellAtOnce('A', 'carl', 3),
      w.sellAtOnce('B', 'bert', 1),
    ],
    faults: { silences: 1, resends: 1 },
  },
  {
    title: 'two tills each refund a ticket from the same order',
    needs: ['orderCompared', 'fence', 'operationOnce'],
    given: given('anna', orderOf([1, 2])),
    requests: [
      w.refundOne('A', 'anna'),
      w.refundOne('A', 'anna'),
      w.refundOne('B', 'anna'),
      w.sellAtOnce('B', 'bert', 1),
    ],
    faults: { silences: 1, resends: 1 },
  },
  {
    title: 'a reservation is collected at two tills or expires',
    needs: ['orderCompared', 'doneById'],
    given: given('anna', orderOf([1], { status: 'reserved' })),
    requests: [
      w.collect('A', 'anna'),
      w.collect('B', 'anna'),
      w.clockPasses('A'),
      w.clockPasses('B'),
      w.expire('B', 'anna'),
      w.sellAtOnce('A', 'bert', 1),
    ],
    faults: { silences: 1 },
  },
  {
    title: 'a card is charged',
    needs: ['payingOffLease', 'payingWaits'],
    requests: [
      w.hold('A', 1),
      w.commit('A', 'anna', { status: 'paying' }),
      w.settlePayment('A', 'anna'),
      w.settlePayment('B', 'anna'),
      w.sellAtOnce('B', 'bert', 1),
    ],
    faults: { silences: 1, leaseEnds: 1, crashes: 1 },
  },
  {
    title: 'payment for a reservation is split between two cards',
    needs: ['wordNamesCard'],
    given: given('anna', orderOf([1], { status: 'reserved' })),
    requests: [
      w.collectByCards('A', 'anna'),
      w.askDevice('A', 'anna'),
      w.askDevice('A', 'anna'),
      ...[w.sayCharged('A', 'anna', 'first'), w.sayCharged('B', 'anna', 'first')],
      w.sayCharged('A', 'anna', 'second'),
      ...[w.clockPasses('A'), w.clockPasses('B'), w.expire('B', 'anna')],
    ],
    faults: { silences: 1 },
  },
  {
    title: 'the price goes up',
    needs: ['holdComparesType', 'saleComparesType'],
    requests: [
      w.hold('A', 1),
      w.hold('A', 2),
      w.commit('A', 'anna'),
      w.sellAtOnce('A', 'carl', 3),
      w.changePrice('B'),
    ],
    faults: { silences: 1 },
  },
  {
    title: 'the event is cancelled',
    needs: ['cancelDeletesBaskets'],
    requests: [
      w.hold('A', 1),
      w.hold('A', 2),
      w.commit('A', 'anna'),
      w.closeSale('B'),
      w.freeBaskets('B'),
      w.freeBaskets('B'),
    ],
    faults: { silences: 1 },
  },
  {
    title: 'two tills redeem a single-use voucher',
    needs: ['voucherCompared', 'voucherInCommit'],
    requests: [
      w.hold('A', 1),
      w.commit('A', 'anna', { voucher: true }),
      w.hold('B', 2),
      w.commit('B', 'bert', { voucher: true }),
      w.refundOne('B', 'anna'),
    ],
    faults: { silences: 1, crashes: 1 },
  },
  {
    title: 'a refund reinstates a voucher',
    needs: ['voucherBackInRefund'],
    given: { ...given('anna', orderOf([1], { voucher: true })), [key.voucher]: { is: 'voucher', uses: 1 } },
    requests: [
      w.refundOne('A', 'anna'),
      w.hold('A', 2),
      w.commit('A', 'carl', { voucher: true }),
      w.hold('B', 3),
      w.commit('B', 'bert', { voucher: true }),
    ],
    faults: { silences: 1, resends: 1 },
  },
  {
    title: 'a block is removed twice',
    needs: ['blockCompared'],
    given: blocked(1, 'house'),
    requests: [
      w.unblock('A', 1),
      w.unblock('B', 1),
      w.block('A', 1),
      w.sellAtOnce('B', 'bert', 1),
      w.sellAtOnce('A', 'anna', 1),
    ],
    faults: { silences: 2 },
  },
  {
    title: 'a timed block expires while one clock is ahead',
    needs: ['releaseOnAllClocks'],
    given: blocked(1, timedBlock),
    requests: [
      w.clockPasses('A'),
      w.clockPasses('B'),
      w.releaseBlock('A', 1),
      w.releaseBlock('B', 1),
      w.sellAtOnce('B', 'bert', 1),
    ],
    faults: { silences: 2 },
  },
  {
    title: 'a seat is exchanged',
    needs: ['exchangeComparesBasket', 'exchangeInOne'],
    given: given('anna', orderOf([1])),
    requests: [
      w.hold('A', 2),
      w.exchange('A', 'anna'),
      w.refundOne('B', 'anna'),
      w.sellAtOnce('B', 'bert', 2),
      w.sellAtOnce('B', 'bob', 1),
    ],
    faults: { silences: 1, leaseEnds: 1 },
  },
  {
    title: "a group's seats are held in several steps",
    needs: ['groupInOne'],
    requests: [
      w.hold('A', 1),
      w.hold('A', 2),
      w.hold('A', 3),
      w.commit('A', 'anna'),
      w.sellAtOnce('B', 'bert', 3),
    ],
    faults: { silences: 1, leaseEnds: 1 },
  },
]

/** Combines everything. This scenario is too large to search exhaustively, so it is only checked with random walks. */
export const wholeDay: SellingScenario = {
  title: 'a whole day',
  needs: [],
  given: { ...given('anna', orderOf([1], { voucher: true })), [key.voucher]: { is: 'voucher', uses: 1 } },
  requests: [
    ...[w.hold('A', 2), w.hold('A', 3), w.drop('A', 3), w.commit('A', 'carl'), w.hold('A', 3)],
    ...[w.commit('A', 'cleo', { voucher: true }), w.sellAtOnce('A', 'dora', 1), w.sellAtOnce('A', 'dora', 2)],
    ...[w.refundOne('A', 'anna'), w.refundOne('B', 'anna'), w.exchange('A', 'anna'), w.exchange('B', 'anna')],
    ...[w.hold('B', 3), w.hold('B', 2), w.commit('B', 'emil', { status: 'paying' })],
    ...[w.settlePayment('B', 'emil'), w.settlePayment('A', 'emil'), w.takeOver('B', 'A1')],
    ...[w.commit('B', 'finn', { voucher: true }), w.freeOne('B', 'A1', 2), w.changePrice('B')],
    ...[w.block('B', 1), w.unblock('A', 1), w.unblock('B', 1), w.refundOne('A', 'carl')],
  ],
  faults: { silences: 1, resends: 1, leaseEnds: 1, crashes: 1 },
}
