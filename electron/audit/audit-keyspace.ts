import type { Connection } from '../cluster/model'
import type { StoredShown } from '../keyspace'
import { findLeasesOver } from './leases-over'
import { readingInto } from './reading'
import { type Facts, noFacts } from './reading/facts'
import { type Violation, violationsOf } from './rule'
import { keyspaceRules } from './rules'

/** What an audit found. */
export interface AuditResult {
  /** The revision at which everything was read. */
  revision: number
  keys: number
  /** How long reading and checking took. */
  seconds: number
  /** Tombstones of tries that were given up are not counted. */
  orders: number
  claims: number
  baskets: number
  /** How many order, receipt and invoice numbers the terminals have issued. */
  numbers: number
  /** Audit records. */
  records: number
  purchases: number
  /** Payments less refunds of all sold orders, by currency, in minor units. The reports show the same sums. */
  kept: Record<string, number>
  violations: Violation[]
}

/**
 * Reads the whole namespace at one revision (default: the newest) and checks every rule. It shares only key names and
 * value schemas with the code that wrote the data. It needs less than a kilobyte of memory per key.
 * @param onProgress called after each page with the number of keys read so far.
 * @throws ClusterFailure `compacted` when the cluster has forgotten that revision.
 */
export async function auditKeyspace(
  connection: Connection,
  options: {
    revision?: number | undefined
    /** What terminals show at that revision. */
    shown?: readonly StoredShown[]
    onProgress?(keys: number): void
  } = {},
): Promise<AuditResult> {
  const startedAt = performance.now()
  const revision = options.revision ?? (await newestRevision(connection))
  const facts: Facts = { ...noFacts(), shown: options.shown ?? [] }
  const violations: Violation[] = []
  const read = readingInto(facts)
  let keys = 0
  for await (const page of connection.pages('', { revision })) {
    for (const kv of page.kvs) for (const violation of read(kv)) violations.push(violation)
    keys += page.kvs.length
    options.onProgress?.(keys)
  }
  facts.leasesOver = await findLeasesOver(connection, facts)
  for (const violation of violationsOf(keyspaceRules, facts)) violations.push(violation)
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
    orders: facts.orders.size,
    claims: facts.claims.size,
    baskets: facts.baskets.size,
    numbers: numbersGiven(facts),
    records: recordsIn(facts),
    purchases: facts.purchases.size,
  }
}

async function newestRevision(connection: Connection): Promise<number> {
  const { revision } = await connection.range('', '\0', { limit: 1 })
  return revision
}

const sum = (numbers: Iterable<number>) => [...numbers].reduce((total, n) => total + n, 0)
const numbersGiven = ({ ledgers }: Facts) =>
  sum(
    [...ledgers.values()].map(
      ({ lastOrder, lastReceipt, lastInvoice }) => lastOrder + lastReceipt + lastInvoice,
    ),
  )
const recordsIn = ({ chains }: Facts) => sum([...chains.values()].map(({ n }) => n))
