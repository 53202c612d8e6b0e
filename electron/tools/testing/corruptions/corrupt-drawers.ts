import { lineOf, type Settlement } from '#shared/drawers/settlement'
import type { Op } from '../../../cluster/etcd/model'
import { put, remove } from '../../../cluster/etcd/txn'
import { closingHash, keyspace, seriesKey, settlementKey } from '../../../data/keyspace'
import { chainHash } from '../../../data/keyspace/audit-chain'
import { edited, lastRecord, oneMoreRecord, storedAt } from './business'
import { type NamedCorruption, recordKey, sequencesKey } from './corruption'
import type { DrawerBusiness } from './drawer-business'

/** Rewrites the last Z report with `changes` and a matching hash, as a careful forger would. */
function forged(b: DrawerBusiness, changes: Record<string, unknown>): Op[] {
  const op = edited(b, b.z2, changes)
  const closing = JSON.parse('value' in op ? op.value : '')
  const hash = closingHash(closing)
  return [put(b.z2, JSON.stringify({ ...closing, hash })), edited(b, seriesKey, { zHash: hash })]
}

/** A fabricated settlement for one event, with a valid hash. */
function madeUp(number: number, changes: Partial<Settlement> = {}): Op {
  const lines = [lineOf(['recital', 'Recital', null, null, 1, 100, 0, 0, 100])]
  const terms = { shareBasisPoints: 100_00, costsMinor: 0, costsFor: '', paidBy: 'transfer' as const }
  const sums = { currency: 'EUR', lines, netMinor: 100, shareMinor: 100, dueMinor: 100 }
  const occasion = { revision: 1, house: '', at: '2026-11-20T12:00:00.000Z', by: 'ada', terminalId: 'T01' }
  const unsealed = { number, supplement: 0, ...terms, ...sums, ...occasion, ...changes }
  return put(settlementKey(unsealed), keyspace.settlement.encode({ ...unsealed, hash: chainHash(unsealed) }))
}

const firstSettlement = settlementKey({ number: 1, supplement: 0 })

const wrongSettlements: [what: string, changes: Partial<Settlement>][] = [
  ['whose net is not that of its events', { netMinor: 90, shareMinor: 90, dueMinor: 90 }],
  ['whose share is not the agreed one', { shareBasisPoints: 50_00 }],
  ['that pays less than its guarantee', { guaranteeMinor: 101 }],
  ['that leaves the card commission out', { commissionBasisPoints: 2_00, cardMinor: 100 }],
  ['that leaves the royalties out', { royaltyBasisPoints: 10_00 }],
  ['whose costs are not those of its list', { costs: [{ what: 'Piano', amountMinor: 10 }] }],
  ['whose sales by price are not those of its events', { sales: { capacity: 1, prices: [], holds: [] } }],
  ['that leaves its costs out', { costsMinor: 10 }],
  ['in cash that the safe did not pay', { paidBy: 'cash', movement: 2 }],
]

const october = keyspace.closedMonth.key('2026-10')
const booksOf = (minor: number) => [
  { report: 'bookings' as const, currency: 'EUR', rows: [['2026-10-31', 'cash', null, minor]] },
]
const storedOctober = (minor: number) =>
  put(
    october,
    keyspace.closedMonth.encode({
      month: '2026-10',
      at: '2026-11-20T12:00:00.000Z',
      by: 'ada',
      books: booksOf(minor),
    }),
  )

function closingOctober(b: DrawerBusiness, minor: number): Op[] {
  const detail = { month: '2026-10', lines: 1, hash: chainHash({ books: booksOf(minor) }) }
  return oneMoreRecord(b, { action: 'month-closed', subject: october, detail, posting: undefined })
}

/** A record that skips the Z numbers between the last report and `lastZ`. */
function skipping(b: DrawerBusiness, lastZ: number): Op[] {
  const from = JSON.parse(storedAt(b, seriesKey))
  const detail = { from, to: { ...from, lastZ } }
  return oneMoreRecord(b, {
    action: 'drawer-numbers-skipped',
    subject: seriesKey,
    detail,
    posting: undefined,
  })
}

/** Shifts, movements, Z reports and postings that do not add up. */
export const corruptDrawers: NamedCorruption<DrawerBusiness>[] = [
  [
    'a shift number that nothing has',
    b => ({ plant: [edited(b, seriesKey, { lastShift: 5 })], found: [`shift-numbers ${seriesKey}`] }),
  ],
  [
    'a movement that vanished',
    b => ({
      plant: [remove(b.drop)],
      found: [`movement-numbers ${seriesKey}`, `movement-record ${recordKey(3)}`, `z-figures ${b.z1}`],
    }),
  ],
  [
    'a movement of another amount than its record',
    b => ({
      plant: [edited(b, b.drop, { amountMinor: 10_00 })],
      found: [`movement-record ${recordKey(3)}`, `movement-record ${b.drop}`, `z-figures ${b.z1}`],
    }),
  ],
  [
    'a Z report that vanished',
    b => ({
      plant: [remove(b.z1)],
      found: [`z-numbers ${seriesKey}`, `shift-numbers ${seriesKey}`, `posting-stint ${recordKey(2)}`],
    }),
  ],
  [
    'a Z report at a second key',
    b => ({
      plant: [put(`${b.z2}0`, storedAt(b, b.z2))],
      found: [`key-form ${b.z2}0`],
    }),
  ],
  [
    'a count that was changed after its Z report',
    b => ({ plant: [edited(b, b.z1, { 'shift.counts.0.cash.EUR': 1 })], found: [`z-hash ${b.z1}`] }),
  ],
  [
    'a Z report that seals another one than the one before it',
    b => ({ plant: forged(b, { previousHash: '' }), found: [`z-chain ${b.z2}`, `z-chain ${b.z2}`] }),
  ],
  [
    'another last hash than that of the last Z report',
    b => ({ plant: [edited(b, seriesKey, { zHash: '' })], found: [`z-chain ${seriesKey}`] }),
  ],
  [
    'a Z report that expects other cash than its shift had',
    b => ({
      plant: forged(b, { 'report.sections.0.expectedMinor': 99_00 }),
      found: [`z-figures ${b.z2}`, `z-chain ${b.z2}`],
    }),
  ],
  [
    'an event in two settlements that nobody closed',
    () => {
      const [one, two] = [1, 2].map(number => settlementKey({ number, supplement: 0 }))
      return {
        plant: [madeUp(1), madeUp(2)],
        found: [`settlement-seal ${one}`, `settlement-seal ${two}`, `settlement-order ${two}`],
      }
    },
  ],
  [
    'a closed month whose lines were changed',
    b => ({ plant: [...closingOctober(b, 100), storedOctober(99)], found: [`month-seal ${october}`] }),
  ],
  [
    'a closed month that was opened again',
    b => ({ plant: closingOctober(b, 100), found: [`month-seal ${recordKey(12)}`] }),
  ],
  ...wrongSettlements.map(
    ([what, changes]): NamedCorruption<DrawerBusiness> => [
      `a settlement ${what}`,
      () => ({
        plant: [madeUp(1, changes)],
        found: [`settlement-seal ${firstSettlement}`, `settlement-sums ${firstSettlement}`],
      }),
    ],
  ),
  [
    'more Z numbers missing than a restore has left out',
    b => ({
      plant: [...skipping(b, 4), edited(b, seriesKey, { lastZ: 5 })],
      found: [`z-numbers ${seriesKey}`],
    }),
  ],
  [
    'a last hash that is not that of the last Z report before a restore',
    b => ({
      plant: [...skipping(b, 4), edited(b, seriesKey, { lastZ: 4, zHash: '' })],
      found: [`z-chain ${seriesKey}`],
    }),
  ],
  [
    'a signature of another hash than that of its Z report',
    b => ({
      plant: [edited(b, b.signature, { hash: 'other' })],
      found: [`signature-paper ${b.signature}`, `signature-value ${b.signature}`],
    }),
  ],
  [
    'a signature whose time was changed',
    b => ({
      plant: [edited(b, b.signature, { at: '2020-01-01T12:00:00.000Z' })],
      found: [`signature-value ${b.signature}`],
    }),
  ],
  [
    'a signature that vanished',
    b => ({ plant: [remove(b.signature)], found: ['signature-counters signer:T01'] }),
  ],
  [
    'a ledger without the tray that is in its till',
    b => ({
      plant: [edited(b, sequencesKey, { shift: undefined })],
      found: [`tray-in-till drawer:1 ${sequencesKey}`],
    }),
  ],
  [
    'a sale into a tray that was taken out',
    b => ({
      plant: [edited(b, 'drawer:1', { 'shift.state': 'paused', 'shift.stints.0.to': 10 })],
      found: [`tray-in-till ${sequencesKey}`, `posting-stint ${recordKey(11)} drawer:1`],
    }),
  ],
  [
    'a posting that does not balance',
    b => ({ plant: lastRecord(b, { 'posting.heldMinor': 1 }), found: [`posting-balance ${recordKey(11)}`] }),
  ],
  [
    'a running total that leaps',
    b => ({ plant: lastRecord(b, { 'posting.runningMinor': 1 }), found: [`running-total ${recordKey(11)}`] }),
  ],
  [
    'a sale that is left out of the printed running total',
    b => ({
      plant: lastRecord(b, { 'posting.cancelledMinor': 1 }),
      found: [`running-total ${recordKey(11)}`],
    }),
  ],
  [
    'a sale without a posting',
    b => ({ plant: lastRecord(b, { posting: undefined }), found: [`order-postings ${b.order}`] }),
  ],
  [
    'cash that became a card payment without a posting',
    b => ({
      plant: [edited(b, b.order, { 'payments.0.method': 'card' })],
      found: [`order-postings ${b.order}`],
    }),
  ],
]

/** Changes to the same keyspace that break no rule. */
export const harmlessToDrawers: [what: string, plant: (business: DrawerBusiness) => Op[]][] = [
  ['a day with shifts', () => []],
  ['a closed month', b => [...closingOctober(b, 100), storedOctober(100)]],
  ['Z numbers that a restore has left out', b => [...skipping(b, 4), edited(b, seriesKey, { lastZ: 4 })]],
  [
    'a Z report with a note and an approval',
    b => [edited(b, b.z1, { note: 'Fine', approved: { at: '2026-11-20T12:00:00.000Z', by: 'ada' } })],
  ],
  ['a sale of release 0.8.0', b => lastRecord(b, { posting: undefined, version: undefined })],
]
