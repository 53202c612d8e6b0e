import { setTimeout as pause } from 'node:timers/promises'
import type { LeftOpen } from '#shared/backups/left-open'
import { aheadOf } from '../../cluster/etcd/ahead-of'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace, type StoredShown } from '../../data/keyspace'
import { visitAll } from '../../platform/visit-all'
import type { GiveWay } from './giving-way'
import { readingInto } from './reading'
import { type Facts, noFacts } from './reading/facts'
import { leftOpenOf } from './reading/restore-notes'
import { type AuditViolation, violationsOf } from './rule'
import { keyspaceRules } from './rules'

/** etcd deletes an expired lease and its keys within this time. Keys that stay longer are a violation. */
const patienceMs = 5_000

/**
 * Finds expired leases whose baskets or holds still exist. It is not a violation if a lease expired after its keys were
 * read and etcd deleted them with it.
 */
async function findLeasesOver(connection: Connection, { baskets, claims }: Facts): Promise<Set<string>> {
  const hanging = new Map<string, string>()
  for (const { key, leaseId } of [...baskets.values(), ...claims])
    if (leaseId !== undefined) hanging.set(leaseId, key)
  const over = new Set<string>()
  for (const [leaseId, key] of hanging) if (await isOver(connection, leaseId, key)) over.add(leaseId)
  return over
}

async function isOver(connection: Connection, leaseId: string, key: string): Promise<boolean> {
  for (const giveUpAt = performance.now() + patienceMs; ; await pause(250)) {
    if ((await connection.leases.timeToLive(leaseId)) > 0) return false
    if ((await connection.get(key))?.leaseId !== leaseId) return false
    if (performance.now() >= giveUpAt) return true
  }
}

export interface AuditResult {
  /** The revision at which everything was read. */
  revision: number
  keys: number
  /** How long reading and checking took. */
  seconds: number
  /** Excludes the tombstones of abandoned attempts. */
  orders: number
  claims: number
  baskets: number
  /** How many order, receipt and invoice numbers the terminals have issued. */
  numbers: number
  /** The number of audit records. */
  records: number
  purchases: number
  /** Payments less refunds for all sold orders, by currency, in minor units. The reports show the same totals. */
  kept: Record<string, number>
  violations: AuditViolation[]
  /** Whether `populate` is running or was interrupted. Either would explain violations in the orders that it wrote. */
  isHalfFilled?: boolean
  /** Absent for a backup, because a backup is verified in a temporary cluster that no till has used. */
  leftOpen?: LeftOpen | undefined
}

/** Lets a caller track an audit's progress and throttle it. */
export interface AuditPace {
  /** Called after each page with the number of keys read so far and the total number of keys. */
  onProgress?(keys: number, total: number): void
  giveWay?: GiveWay | undefined
}

/**
 * Reads the whole namespace at one revision (default: the latest) and checks every rule. The audit shares only key names
 * and value schemas with the code that wrote the data, and needs less than a kilobyte of memory per key.
 * @throws ClusterFailure `compacted` if that revision has been compacted
 */
export async function auditKeyspace(
  connection: Connection,
  options: AuditPace & {
    revision?: number | undefined
    /** The state that the terminals show at the audited revision. */
    shown?: readonly StoredShown[]
  } = {},
): Promise<AuditResult> {
  const startedAt = performance.now()
  const newest = await connection.range('', '\0', { limit: 1 })
  const revision = options.revision ?? newest.revision
  // Every kind of key sorts before '~'.
  const all = options.onProgress && (await connection.range('', '~', { revision, countOnly: true }))
  const facts: Facts = { ...noFacts(), shown: options.shown ?? [] }
  const violations: AuditViolation[] = []
  const read = readingInto(facts)
  let keys = 0
  let isHalfFilled = false
  const fillingKey = keyspace.config.populate.key()
  for await (const page of aheadOf(connection.pages('', { revision }))) {
    await visitAll(page.kvs, kv => {
      for (const violation of read(kv)) violations.push(violation)
    })
    isHalfFilled ||= page.kvs.some(({ key }) => key === fillingKey)
    keys += page.kvs.length
    options.onProgress?.(keys, Math.max(keys, all?.count ?? 0))
    await options.giveWay?.()
  }
  facts.leasesOver = await findLeasesOver(connection, facts)
  for (const rule of keyspaceRules) {
    for (const violation of violationsOf([rule], facts)) violations.push(violation)
    await options.giveWay?.()
  }
  const seconds = (performance.now() - startedAt) / 1_000
  const kept: Record<string, number> = {}
  for (const { currency, keptMinor } of facts.orders.values())
    kept[currency] = (kept[currency] ?? 0) + keptMinor
  return {
    revision,
    keys,
    seconds,
    kept,
    violations,
    ...(isHalfFilled && { isHalfFilled }),
    leftOpen: leftOpenOf(facts, newest.clusterId),
    orders: facts.orders.size,
    claims: facts.claims.length,
    baskets: facts.baskets.size,
    numbers: numbersGiven(facts),
    records: recordsIn(facts),
    purchases: facts.purchases.size,
  }
}

const sum = (numbers: Iterable<number>) => [...numbers].reduce((total, n) => total + n, 0)
const numbersGiven = ({ allSequences }: Facts) =>
  sum(
    [...allSequences.values()].map(
      ({ lastOrder, lastReceipt, lastInvoice }) => lastOrder + lastReceipt + lastInvoice,
    ),
  )
const recordsIn = ({ chains }: Facts) => sum([...chains.values()].map(({ n }) => n))
