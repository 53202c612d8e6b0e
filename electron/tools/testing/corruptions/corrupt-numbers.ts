import { remove } from '../../../cluster/etcd/txn'
import { edited } from './business'
import { apart, type NamedCorruption, notFound, recordKey, sequencesKey } from './corruption'

/** The invoice details stored in an order. */
const invoiceOf = (number: string) => ({
  number,
  issuedAt: '2026-11-20T12:00:00.000Z',
  dueAt: '2026-12-20T12:00:00.000Z',
  buyer: { name: 'A School', street: 'Lane 1', postalCode: '1010', city: 'Town', country: 'AT' },
})

/** Missing or duplicate order, receipt and invoice numbers. */
export const corruptNumbers: NamedCorruption[] = [
  [
    'a receipt number that nothing has',
    b => ({
      plant: [
        edited(b, b.last, { 'payments.0.receipt': 'T01-R000004' }),
        edited(b, sequencesKey, { lastReceipt: 4 }),
      ],
      found: [apart, notFound(b.last), `receipt-numbers ${sequencesKey}`],
    }),
  ],
  [
    'a receipt number given twice',
    b => ({
      plant: [
        edited(b, b.last, { 'payments.0.receipt': 'T01-R000002' }),
        edited(b, sequencesKey, { lastReceipt: 2 }),
      ],
      found: [apart, notFound(b.last, recordKey(2)), `receipt-numbers ${b.stood} ${b.last}`],
    }),
  ],
  [
    'money without a receipt',
    b => ({
      plant: [
        edited(b, b.last, { 'payments.0.receipt': undefined }),
        edited(b, sequencesKey, { lastReceipt: 2 }),
      ],
      found: [apart, `receipt-given ${b.last}`],
    }),
  ],
  [
    'a receipt for what is still due',
    b => ({
      plant: [
        edited(b, b.last, {
          'refunds.0': {
            refundId: 'r1',
            operationId: 'o1',
            method: 'cash',
            amountMinor: 0,
            lines: [],
            status: 'due',
            receipt: 'T01-R000004',
            at: '2026-11-20T12:00:00.000Z',
            by: 'ada',
          },
        }),
        edited(b, sequencesKey, { lastReceipt: 4 }),
      ],
      found: [apart, notFound(b.last), `receipt-given ${b.last}`],
    }),
  ],
  [
    'an order number that nothing has',
    b => ({
      plant: [edited(b, b.last, { number: 'T01-000004' }), edited(b, sequencesKey, { lastOrder: 4 })],
      found: [apart, notFound(b.last), `order-numbers ${sequencesKey}`],
    }),
  ],
  [
    'an order number given twice',
    b => ({
      plant: [edited(b, b.last, { number: 'T01-000001' }), edited(b, sequencesKey, { lastOrder: 2 })],
      found: [apart, notFound(b.last, recordKey(1)), `order-numbers ${b.seated} ${b.last}`],
    }),
  ],
  [
    'an order number of another terminal',
    b => ({
      plant: [
        edited(b, b.last, { number: 'F01-000002' }),
        edited(b, sequencesKey, { lastOrder: 2 }),
        edited(b, 'ledger:F01', { lastOrder: 2 }),
      ],
      found: [
        apart,
        notFound(b.last),
        'number-record ledger:F01 audit:F01:0000000001',
        `order-number ${b.last}`,
      ],
    }),
  ],
  [
    'a ledger behind its orders',
    b => ({
      plant: [edited(b, sequencesKey, { lastOrder: 2 })],
      found: [apart, `order-numbers ${sequencesKey} ${b.last}`],
    }),
  ],
  [
    'a ledger behind its receipts',
    b => ({
      plant: [edited(b, sequencesKey, { lastReceipt: 2 })],
      found: [apart, `receipt-numbers ${sequencesKey} ${b.last}`],
    }),
  ],
  [
    'no ledger at all',
    b => ({
      plant: [remove(sequencesKey)],
      found: [
        `order-numbers ${sequencesKey} ${b.seated}`,
        `receipt-numbers ${sequencesKey} ${b.seated}`,
        `audit-ledger ${sequencesKey} ${recordKey(3)}`,
      ],
    }),
  ],
  [
    'an invoice number that nothing has',
    b => ({
      plant: [edited(b, sequencesKey, { lastInvoice: 1 })],
      found: [apart, `invoice-numbers ${sequencesKey}`],
    }),
  ],
  [
    'an invoice number given twice',
    b => ({
      plant: [
        edited(b, b.stood, { invoice: invoiceOf('T01-I000001') }),
        edited(b, b.last, { invoice: invoiceOf('T01-I000001') }),
        edited(b, sequencesKey, { lastInvoice: 1 }),
      ],
      found: [apart, notFound(b.stood), notFound(b.last), `invoice-numbers ${b.stood} ${b.last}`],
    }),
  ],
  [
    'an invoice number of another terminal',
    b => ({
      plant: [
        edited(b, b.last, { invoice: invoiceOf('F01-I000001') }),
        edited(b, 'ledger:F01', { lastInvoice: 1 }),
      ],
      found: [notFound(b.last), 'number-record ledger:F01 audit:F01:0000000001', `invoice-number ${b.last}`],
    }),
  ],
  [
    'what is on an invoice and ends by itself',
    b => ({
      plant: [
        edited(b, b.last, {
          invoice: invoiceOf('T01-I000001'),
          reservedUntil: '2026-12-20T12:00:00.000Z',
        }),
        edited(b, sequencesKey, { lastInvoice: 1 }),
      ],
      found: [apart, notFound(b.last), `reservation-end ${b.last}`],
    }),
  ],
]
