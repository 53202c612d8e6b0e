import { detailOf, isAction } from '#shared/contract/actions'
import { movedInto } from '#shared/drawers/movement'
import type { OrderPosting, ShiftRecords } from '#shared/drawers/report'
import type { Shift, Stint } from '#shared/drawers/shift'
import type { Connection, KeyValue } from '../../cluster/etcd/model'
import { type Aggregate, type AuditRecord, keyspace, prefixEnd } from '../../data/keyspace'
import { auditPart } from '../../data/keyspace/audit-chain'
import { orderIdIn } from '../orders'

/** How many keys one request reads. */
const pageSize = 2_000
const backwardsPageSize = 500

/** Whether a step may have made a refund due. A reservation's deposit can become refundable without a posting. */
export const mayOweMoney = ({ posting, action }: Partial<Pick<AuditRecord, 'posting' | 'action'>>): boolean =>
  (posting?.heldMinor ?? 0) > 0 || Boolean(action?.startsWith('reservation-'))

/** Everything that happened in a shift, at one revision. `mayOwe` lists the ids of orders that may have a refund due. */
export async function readRecords(
  connection: Connection,
  shift: Shift,
  revision?: number,
): Promise<ShiftRecords & { mayOwe: string[] }> {
  const [trails, moved] = await Promise.all([
    Promise.all(shift.stints.map(stint => readTrail(connection, stint, revision))),
    shift.movedOn ? readDays(connection, keyspace.movement, shift.movedOn, revision) : [],
  ])
  const records = trails.flat()
  return {
    posted: records.flatMap(record =>
      record.posting?.shift?.number === shift.number ? postedIn(record) : [],
    ),
    movements: moved.map(keyspace.movement.read).filter(movement => movedInto(shift.number, movement) !== 0),
    mayOwe: records.filter(mayOweMoney).flatMap(({ subject }) => orderIdIn(subject) || []),
    openings: records.filter(({ action }) => isAction(action, 'drawer-opened')).length,
    invoices: records.flatMap(record => {
      const issued = detailOf(record, 'invoice-issued')
      return issued?.currency ? { currency: issued.currency, amountMinor: issued.totalMinor ?? 0 } : []
    }),
  }
}

/** These tills' postings since a business day, regardless of shift. Reads each audit trail backwards to that day. */
export async function readSince(
  connection: Connection,
  tills: string[],
  day: string,
): Promise<OrderPosting[]> {
  const posted: OrderPosting[] = []
  for (const terminalId of tills) {
    const kv = await connection.get(keyspace.ledger.key(terminalId))
    for (let to = kv ? keyspace.ledger.read(kv).lastAudit : 0; to > 0; to -= backwardsPageSize) {
      const from = Math.max(1, to - backwardsPageSize + 1)
      const page = await readTrail(connection, { terminalId, from, to })
      const since = page.flatMap(postedIn).filter(({ posting }) => posting.day >= day)
      posted.push(...since)
      // Cancelling or postponing many reservations can fill a page with records that have no posting.
      if (since.length === 0 && (page[0]?.at ?? '') < day) break
    }
  }
  return posted
}

/** Reads a date range of keys whose first part is a day. */
export const readDays = (
  connection: Connection,
  kind: Pick<Aggregate, 'prefix'>,
  [from, until]: readonly [string, string],
  revision?: number,
) => readRange(connection, kind.prefix(from), prefixEnd(kind.prefix(until)), revision)

async function readTrail(connection: Connection, { terminalId, from, to }: Stint, revision?: number) {
  const { audit } = keyspace
  const end =
    to === undefined ? prefixEnd(audit.prefix(terminalId)) : audit.key(terminalId, auditPart(to + 1))
  return (await readRange(connection, audit.key(terminalId, auditPart(from)), end, revision)).map(audit.read)
}

/** The keys from `from` up to `to`, page by page. */
export async function readRange(connection: Connection, from: string, to: string, revision?: number) {
  const kvs: KeyValue[] = []
  for (let next = from; next < to; ) {
    const page = await connection.range(next, to, { revision, limit: pageSize })
    kvs.push(...page.kvs)
    next = page.more ? `${page.kvs.at(-1)?.key}\0` : to
  }
  return kvs
}

function postedIn(record: AuditRecord): OrderPosting[] {
  const { posting, terminalId, subject, detail, hash } = record
  const { actor, action, at } = posting?.origin ?? record
  const orderId = orderIdIn(subject)
  return posting
    ? [{ posting, terminalId, actor, orderId, orderNumber: String(detail.number), hash, action, at }]
    : []
}
