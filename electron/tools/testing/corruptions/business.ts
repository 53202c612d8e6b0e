import { isDeepStrictEqual } from 'node:util'
import type { TicketLine } from '#shared/orders/order'
import type { Connection, KeyValue, Op } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import type { AuditRecord } from '../../../data/keyspace'
import { chainHash } from '../../../data/keyspace/audit-chain'
import { openBooks, saleEntries } from '../../../services/orders/past-sales'
import type { TestCluster } from '../cluster'
import { cash, newSale, seats, standing, startTerminal } from '../terminal'
import { openSmallVenue, smallVenue } from '../venue'

const { eventId, hall, floor } = smallVenue

/** All of a venue's keys. */
export interface StoredKeyValues {
  kvs: readonly KeyValue[]
}

/** A small venue after some sales, as release 0.8.0 stored it (without postings). The string fields are etcd keys. */
export interface Business extends StoredKeyValues {
  /** Sold from a basket: seats 0 and 1. */
  seated: string
  /** Sold without a hold: three randomly chosen slots on the floor. */
  stood: string
  /** The till's third and last sale: seat 5. */
  last: string
  /** An abandoned attempt. */
  abandoned: string
  /** An open basket: seats 10 and 11. */
  basket: string
  /** An earlier sale that another till made to a customer: slots 190 and 191 on the floor. */
  bought: string
  purchase: string
}

/** Makes every kind of sale that writes a key in the small venue. */
export async function openBusiness(cluster: TestCluster): Promise<Business> {
  const namespace = cluster.freshNamespace()
  const connection = cluster.connection(namespace)
  await openSmallVenue(connection)
  const past = boughtBefore()
  await connection.txn({ compare: [], success: past.map(({ key, value }) => put(key, value)) })

  await using terminal = await startTerminal(cluster, { namespace })
  const { selling, seller, auditLog } = terminal
  const { record } = auditLog
  auditLog.record = (sequences, entry) =>
    record({ ...sequences, running: undefined }, { ...entry, posting: undefined })
  const [seated, stood, last, abandoned, open] = [newSale(), newSale(), newSale(), newSale(), newSale()]
  await selling.hold(seller, { ...seated, wanted: seats(0, 1, 2) })
  await selling.drop(seated.basketId, [{ eventId, areaId: hall.areaId, slot: 2 }])
  await selling.commit(seller, { ...seated, payments: cash(2 * hall.adultMinor, 100_00) })
  const sellAtOnce = (orderId: string, wanted: ReturnType<typeof seats>, expectedMinor: number) =>
    selling.sellAtOnce(seller, { orderId, wanted, expectedMinor, payments: cash(expectedMinor) })
  await sellAtOnce(stood.orderId, standing(3), 3 * floor.adultMinor)
  await sellAtOnce(last.orderId, seats(5), hall.adultMinor)
  await selling.settle(abandoned.orderId)
  await selling.hold(seller, { ...open, wanted: seats(10, 11) })

  return {
    kvs: await everything(connection),
    seated: `order:${seated.orderId}`,
    stood: `order:${stood.orderId}`,
    last: `order:${last.orderId}`,
    abandoned: `order:${abandoned.orderId}`,
    basket: `basket:T01:${open.basketId}`,
    bought: 'order:bought',
    purchase: 'purchase:ana%40example.org:recital:bought',
  }
}

/** A historical sale to a customer, written the way the demo and `populate` write theirs. */
function boughtBefore() {
  const books = openBooks('F01')
  const at = '2026-10-01T10:00:00.000Z'
  const line = (slot: number): TicketLine => ({
    eventId,
    areaId: floor.areaId,
    slot,
    areaName: 'Floor',
    placeLabel: 'Floor',
    eventName: 'A Recital',
    eventStart: '2026-12-01T20:00:00.000Z',
    ticketType: floor.ticketType,
    ticketName: 'Standing',
    priceType: 'adult',
    priceName: 'Adult',
    priceMinor: floor.adultMinor,
  })
  const entries = saleEntries(books, {
    orderId: 'bought',
    startedAt: at,
    settledAt: at,
    seller: 'mira',
    sellerName: 'Mira',
    buyer: 'ana@example.org',
    currency: 'EUR',
    lines: [line(190), line(191)],
    paid: { method: 'card', cardLastFour: '4242' },
  })
  return [...entries, books.sequences()]
}

export async function everything(connection: Connection): Promise<KeyValue[]> {
  const all: KeyValue[] = []
  for await (const { kvs } of connection.pages('')) all.push(...kvs)
  return all
}

/** Copies the fixture into a fresh namespace. Keys that had a lease get `leaseId`. */
export async function copyOf(
  { kvs }: StoredKeyValues,
  cluster: TestCluster,
): Promise<{ connection: Connection; leaseId: string }> {
  const connection = cluster.connection()
  const leaseId = await connection.leases.grant(600)
  const success = kvs.map(kv => put(kv.key, kv.value, kv.leaseId === undefined ? {} : { leaseId }))
  await connection.txn({ compare: [], success })
  return { connection, leaseId }
}

/** The fixture's value for a key. */
export function storedAt({ kvs }: StoredKeyValues, key: string): string {
  const kv = kvs.find(candidate => candidate.key === key)
  if (!kv) throw new Error(`${key} is not in the business`)
  return kv.value
}

/**
 * Rewrites the value at `key` with `changes`, without a lease. Each change maps a path, such as `lines.0.slot`, to its
 * new value; undefined removes the field.
 */
export function edited(business: StoredKeyValues, key: string, changes: Record<string, unknown>): Op {
  const value = changed(business, key, changes)
  if (isDeepStrictEqual(value, JSON.parse(storedAt(business, key))))
    throw new Error(`${key} says that already`)
  return put(key, JSON.stringify(value))
}

/** Rewrites the till's last audit record with `changes` (as in `edited`) and a new hash, and updates the till's sequences. */
export function lastRecord(
  business: StoredKeyValues,
  changes: Record<string, unknown>,
  sequences: Record<string, unknown> = {},
): Op[] {
  return sealed(business, changed(business, lastRecordKey(business), changes), sequences)
}

/** Appends a copy of the till's last audit record with `changes`, and updates the till's sequences. */
export function oneMoreRecord(
  business: StoredKeyValues,
  changes: Record<string, unknown>,
  sequences: Record<string, unknown> = {},
): Op[] {
  const before = JSON.parse(storedAt(business, lastRecordKey(business)))
  const next = { n: before.n + 1, previousHash: before.hash, 'detail.operationId': undefined }
  return sealed(business, changed(business, lastRecordKey(business), { ...next, ...changes }), sequences)
}

const lastRecordKey = ({ kvs }: StoredKeyValues) =>
  kvs.findLast(({ key }) => key.startsWith('audit:T01:'))?.key ?? ''

function sealed(business: StoredKeyValues, record: unknown, sequences: Record<string, unknown>): Op[] {
  const { hash: _, ...said } = record as AuditRecord
  const hash = chainHash(said)
  return [
    put(`audit:T01:${String(said.n).padStart(10, '0')}`, JSON.stringify({ ...said, hash })),
    edited(business, 'ledger:T01', { lastAudit: said.n, auditHash: hash, ...sequences }),
  ]
}

function changed(business: StoredKeyValues, key: string, changes: Record<string, unknown>): unknown {
  const value: unknown = JSON.parse(storedAt(business, key))
  for (const [path, change] of Object.entries(changes)) setAt(value, path.split('.'), change)
  return value
}

function setAt(value: unknown, [name = '', ...rest]: readonly string[], change: unknown): void {
  if (typeof value !== 'object' || value === null) throw new Error(`there is no ${name}`)
  if (rest.length > 0) setAt(Reflect.get(value, name), rest, change)
  else Reflect.set(value, name, change)
}
