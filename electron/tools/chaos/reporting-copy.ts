import { isDeepStrictEqual } from 'node:util'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { keepReportingCopy, type ReportingCopy } from '../testing/reporting-copy'
import type { ChaosViolation } from './checker'
import { venue } from './venue'

const violation = (rule: string, about: string): ChaosViolation => ({ rule, counts: 'other', about })

/**
 * Compares a reporting copy maintained throughout a chaos test with one built at the end, and checks the revenue in both
 * against the audit.
 * @param kept the money retained from the orders, by currency, in minor units
 */
export async function copyViolations(
  copy: ReportingCopy,
  connection: Connection,
  kept: Readonly<Record<string, number>>,
): Promise<ChaosViolation[]> {
  await using anew = await keepReportingCopy(connection)
  const { had, wanted } = await inOneState(copy, anew, connection)
  const differing = Object.keys(wanted).flatMap(table => {
    const [own, other] = [textsOf(had[table]), textsOf(wanted[table])]
    const rows = [...own.filter(row => !other.includes(row)), ...other.filter(row => !own.includes(row))]
    return rows.slice(0, 3).map(row => violation('reports-differ', `${table}: ${row}`))
  })
  const found = await anew.store.read(reader =>
    reader.runAndReadAll(`
      SELECT currency, sum(sold), sum(paid) FROM (
          SELECT order_id, paid_minor AS sold, 0 AS paid FROM tickets
          UNION ALL SELECT order_id, paid_minor, 0 FROM goods
          UNION ALL SELECT order_id, held_minor - due_minor, 0 FROM deposits
          UNION ALL SELECT order_id, 0, amount_minor FROM payments)
        JOIN orders USING (order_id)
      -- The audit leaves out the deposits of orders that were not sold.
      WHERE status IN ('sold', 'void') GROUP BY currency`),
  )
  const money = found.getRows().flatMap(([currency, sold, payments]) => {
    const orders = kept[String(currency)]
    return Number(sold) === orders && Number(payments) === orders
      ? []
      : [violation('reports-money', `${currency}: sold ${sold}, payments ${payments}, orders ${orders}`)]
  })
  return [...differing, ...money]
}

/** The tills are still running, so a reservation may expire between two reads. Both are repeated if the first copy changes. */
async function inOneState(copy: ReportingCopy, anew: ReportingCopy, connection: Connection) {
  async function latest(of: ReportingCopy) {
    // A copy advances its revision only for changes that affect reports, so write the event back with the same value.
    const event = await connection.get(keyspace.event.key(venue.eventId))
    const marked = event && (await connection.txn({ compare: [], success: [put(event.key, event.value)] }))
    return of.content(marked?.revision)
  }
  for (;;) {
    const [had, wanted] = [await latest(copy), await latest(anew)]
    if (isDeepStrictEqual(had, await latest(copy))) return { had, wanted }
  }
}

const textsOf = (rows: readonly unknown[] = []) => rows.map(row => JSON.stringify(row))
