import { type ActionName, isAction } from '#shared/contract/actions'
import type { NumberKind } from '#shared/orders/numbers'
import type { Connection, KeyValue } from '../../cluster/etcd/model'
import { readKeys } from '../../cluster/etcd/read-keys'
import { type AuditRecord, keyspace } from '../../data/keyspace'
import { auditPart } from '../../data/keyspace/audit-chain'

const creations: ReadonlySet<string> = new Set<ActionName>([
  'sale',
  'payment-begun',
  'reservation',
  'invoice-issued',
])
/** How many records are read at once from the end of a trail: most of a counter's are sales. */
const readAtOnce = 32

/** Where the trail of each terminal ends, by terminal. */
export async function trailEnds(connection: Connection): Promise<Map<string, number>> {
  const ends = new Map<string, number>()
  for await (const { kvs } of connection.pages(keyspace.ledger.prefix()))
    for (const kv of kvs) {
      const [terminalId] = keyspace.ledger.parts(kv.key) ?? []
      const sequences = keyspace.ledger.decode(kv.value)
      if (terminalId !== undefined && sequences.ok) ends.set(terminalId, sequences.value.lastAudit)
    }
  return ends
}

export async function recordAt(
  connection: Connection,
  terminalId: string,
  n: number,
): Promise<AuditRecord | undefined> {
  return recordIn(await connection.get(keyspace.audit.key(terminalId, auditPart(n))))
}

function recordIn(kv: KeyValue | undefined): AuditRecord | undefined {
  const decoded = kv && keyspace.audit.decode(kv.value)
  return decoded?.ok ? decoded.value : undefined
}

/** Records read in one request. This takes far fewer rounds than bisection, for little more of etcd's time. */
const lookedAtOnce = 15

/**
 * Finds the record of the step that gave number `n`; if that is unreadable, perhaps the next record. Each record stores
 * its terminal's last numbers, which never decrease. So each round reads fifteen records spread over the remaining
 * range: five rounds for 100,000 records.
 * @param last the number of the terminal's last record
 */
export async function recordThatGave(
  connection: Connection,
  terminalId: string,
  kind: NumberKind,
  n: number,
  last: number,
): Promise<AuditRecord | undefined> {
  let from = 1
  let to = last
  let found: AuditRecord | undefined
  while (from <= to) {
    const keys = spread(from, to, lookedAtOnce).map(at => keyspace.audit.key(terminalId, auditPart(at)))
    const looked = await readKeys(connection, keys)
    const [before, behind] = [from, to]
    for (const kv of looked.values()) {
      const record = recordIn(kv)
      // A record that is unreadable or has no numbers hides only the numbers that it gave.
      if (!record?.numbers) continue
      if ((record.numbers[kind] ?? 0) < n) from = record.n + 1
      else {
        found = record
        to = record.n - 1
        break
      }
    }
    if (from === before && to === behind) break
  }
  return found?.numbers?.[kind] === n ? found : undefined
}

/** At most `count` numbers spread evenly from `from` to `to` inclusive; all of them if the range is small. */
function spread(from: number, to: number, count: number): number[] {
  const size = to - from + 1
  if (size <= count) return Array.from({ length: size }, (_, k) => from + k)
  return Array.from({ length: count }, (_, k) => from + Math.floor(((k + 1) * size) / (count + 1)))
}

/** The creation of an order, as found in an audit record. */
export interface Made {
  orderKey: string
  at: string
  /** The record's number. */
  n: number
}

/**
 * Lazily reads the orders that a terminal made before record `n`, the newest first.
 * @param withCollected also those of other terminals that were paid at this one
 */
export async function* ordersMadeBefore(
  connection: Connection,
  terminalId: string,
  n: number,
  withCollected: boolean,
): AsyncGenerator<Made, void> {
  for (let to = n; to > 1; to -= readAtOnce) {
    const from = Math.max(1, to - readAtOnce)
    const { kvs } = await connection.range(
      keyspace.audit.key(terminalId, auditPart(from)),
      keyspace.audit.key(terminalId, auditPart(to)),
    )
    for (const kv of kvs.reverse()) {
      const record = keyspace.audit.decode(kv.value)
      if (record.ok && (isCreation(record.value) || (withCollected && isCollectedFromOther(record.value))))
        yield { orderKey: record.value.subject, at: record.value.at, n: record.value.n }
    }
  }
}

const keeping: ReadonlySet<string> = new Set<ActionName>(['reservation', 'invoice-issued', 'note-set'])
const mayKeep = new RegExp(`"action":"(${[...keeping].join('|')})"|"isForCollection"|"blank":`)
/** How many records are read at once where most of them are passed over. */
const lookedThroughAtOnce = 1_000

/** The order keys of the reservations, invoices, sales for collection, blanks and notes in a terminal's records `from` to `last`. */
export async function ordersKeptBetween(
  connection: Connection,
  terminalId: string,
  from: number,
  last: number,
): Promise<string[]> {
  const kept: string[] = []
  for (let at = from; at <= last; at += lookedThroughAtOnce) {
    const { kvs } = await connection.range(
      keyspace.audit.key(terminalId, auditPart(at)),
      keyspace.audit.key(terminalId, auditPart(Math.min(at + lookedThroughAtOnce, last + 1))),
    )
    for (const kv of kvs) {
      // Skip most records without parsing them.
      if (!mayKeep.test(kv.value)) continue
      const record = keyspace.audit.decode(kv.value)
      if (!record.ok) continue
      const { action, detail, subject } = record.value
      if (keeping.has(action) || detail.isForCollection || detail.blank) kept.push(subject)
    }
  }
  return kept
}

/**
 * Whether a record created its order. Collecting a reservation is also recorded as a sale, but has an `operationId`.
 * Bringing back a lost order has one too, and does count as a creation.
 */
function isCreation({ action, detail, subject }: AuditRecord): boolean {
  const isMaking = creations.has(action) && detail.operationId === undefined
  const isBack = isAction(action, 'brought-back') && detail.steps === undefined
  return (isMaking || isBack) && subject.startsWith(keyspace.order.prefix())
}

const isCollectedFromOther = ({ action, detail, terminalId }: AuditRecord): boolean =>
  isAction(action, 'sale') && !String(detail.number).startsWith(`${terminalId}-`)
