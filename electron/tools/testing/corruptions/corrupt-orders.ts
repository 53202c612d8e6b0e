import { put, remove } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { edited, storedAt } from './business'
import {
  adultMinor,
  apart,
  type NamedCorruption,
  notFound,
  orderIdOf,
  recordKey,
  seatKey,
  sequencesKey,
} from './corruption'

/** Orders whose amounts do not add up, and keys that are inconsistent with their order. */
export const corruptOrders: NamedCorruption[] = [
  [
    'a total that is not what the lines make',
    b => ({
      plant: [
        edited(b, b.last, {
          totalMinor: adultMinor + 1,
          'payments.0.amountMinor': adultMinor + 1,
          'payments.0.tenderedMinor': adultMinor + 1,
        }),
      ],
      // Side effect: the audit record still has the original total.
      found: [`order-total ${b.last}`, `sale-audit ${b.last} ${recordKey(3)}`],
    }),
  ],
  [
    'entries that omit the payment',
    b => ({ plant: [edited(b, b.last, { entries: [] })], found: [`order-entries ${b.last}`] }),
  ],
  [
    'more tax than the total',
    b => ({
      plant: [edited(b, b.last, { 'taxes.0': { name: 'VAT', amountMinor: adultMinor + 1 } })],
      found: [`order-total ${b.last}`],
    }),
  ],
  [
    'a payment that is missing',
    b => ({
      plant: [edited(b, b.last, { payments: [] })],
      // Side effect: the receipt number is stored nowhere else.
      found: [`order-paid ${b.last}`, `receipt-numbers ${sequencesKey}`],
    }),
  ],
  [
    'a payment that never came',
    b => ({
      plant: [edited(b, b.last, { 'payments.0.status': 'pending' })],
      found: [`order-paid ${b.last}`],
    }),
  ],
  [
    'a reservation that a card is asked for',
    b => ({
      plant: [
        edited(b, b.last, {
          status: 'reserved',
          reservedUntil: '2026-11-20T12:00:00.000Z',
          'payments.0.method': 'card',
          'payments.0.status': 'pending',
        }),
        edited(b, seatKey(5), { state: 'reservation' }),
      ],
      found: [`card-waits ${b.last}`],
    }),
  ],
  [
    'more returned than was taken',
    b => ({
      plant: [
        edited(b, b.last, {
          'refunds.0': {
            refundId: 'r1',
            operationId: 'o1',
            method: 'cash',
            amountMinor: adultMinor + 1,
            lines: [],
            receipt: 'T01-R000004',
            at: '2026-11-20T12:00:00.000Z',
            by: 'ada',
          },
        }),
        edited(b, sequencesKey, { lastReceipt: 4 }),
      ],
      found: [apart, notFound(b.last), `order-paid ${b.last}`],
    }),
  ],
  [
    'less cash handed over than it paid',
    b => ({
      plant: [edited(b, b.last, { 'payments.0.tenderedMinor': 1 })],
      found: [`cash-tendered ${b.last}`],
    }),
  ],
  [
    'an order in another currency than its event',
    b => ({ plant: [edited(b, b.last, { currency: 'USD' })], found: [`one-currency ${b.last}`] }),
  ],
  [
    'an order that vanished',
    b => ({
      plant: [remove(b.stood)],
      // Side effect: every key that was written with the order is orphaned.
      found: [
        ...b.kvs
          .filter(({ key, value }) => key.startsWith('claim:') && value.includes(orderIdOf(b.stood)))
          .map(({ key }) => `claim-owner ${key} ${b.stood}`),
        `order-numbers ${sequencesKey}`,
        `receipt-numbers ${sequencesKey}`,
        `sale-audit ${recordKey(2)} ${b.stood}`,
      ],
    }),
  ],
  [
    'an offer from a waiting list whose reservation does not exist',
    () => {
      const request = {
        username: 'ada',
        eventId: 'recital',
        turn: 1,
        count: 2,
        at: '2026-01-01T00:00:00.000Z',
      }
      return {
        plant: [put('wish:ada:recital', keyspace.wish.encode({ ...request, orderId: 'none' }))],
        found: ['offer-order wish:ada:recital'],
      }
    },
  ],
  [
    'an order that a window has left to the counter, and that does not exist',
    () => {
      const left = {
        orderId: 'none',
        terminalId: 'T01',
        at: '2026-01-01T00:00:00.000Z',
        why: 'not-printed',
      } as const
      return {
        plant: [put('pickup:none', keyspace.pickup.encode(left))],
        found: ['pickup-order pickup:none'],
      }
    },
  ],
  [
    'an envelope and a blank ticket without their order',
    () => ({
      plant: [
        put(
          'blank:recital:101',
          keyspace.blank.encode({ orderId: 'none', areaName: 'Floor', placeLabel: 'Floor' }),
        ),
        put('envelope:none', keyspace.envelope.encode({ orderId: 'none' })),
      ],
      found: ['paper-order blank:recital:101', 'paper-order envelope:none'],
    }),
  ],
  [
    'a scan that was handed in twice',
    () => {
      const passage = {
        scanId: 's',
        way: 'in',
        at: '2026-01-01T00:00:00.000Z',
        terminalId: 'T01',
        how: 'scan',
      } as const
      const key = keyspace.entry.key('recital', '2026-01-01', 'none', 'hall.1')
      return {
        plant: [put(key, keyspace.entry.encode({ passages: [passage, passage] }))],
        found: [`scan-once ${key}`],
      }
    },
  ],
  [
    'a purchase that is missing',
    b => ({ plant: [remove(b.purchase)], found: [`purchase-index ${b.bought} ${b.purchase}`] }),
  ],
  [
    'a purchase that says something else than its order',
    b => ({
      plant: [edited(b, b.purchase, { 'tickets.0.quantity': 3 })],
      found: [`purchase-index ${b.purchase} ${b.bought}`],
    }),
  ],
  [
    'a purchase of nobody',
    b => ({
      plant: [put('purchase:ben:recital:bought', storedAt(b, b.purchase))],
      found: ['purchase-index purchase:ben:recital:bought'],
    }),
  ],
]
