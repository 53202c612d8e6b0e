import type { Connection } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { auditPart } from '../../data/keyspace/audit-chain'
import { trailEnds } from './trail'

const readAtOnce = 200

/**
 * Searches the tills' audit trails for orders changed by a step, such as a refund. Unlike a watch, this also finds
 * changes made before this till started.
 * @returns a function that lists the keys of the orders that have changed after both `sinceMs` and its previous call
 */
export function followSteps(connection: Connection): (sinceMs: number) => Promise<Set<string>> {
  let seen = new Map<string, number>()
  return async sinceMs => {
    const ends = await trailEnds(connection)
    const orderKeys = new Set<string>()
    for (const [terminalId, end] of ends) {
      const first = (seen.get(terminalId) ?? 0) + 1
      const keyAt = (n: number) => keyspace.audit.key(terminalId, auditPart(Math.max(n, first)))
      for (let after = end + 1; after > first; after -= readAtOnce) {
        const { kvs } = await connection.range(keyAt(after - readAtOnce), keyAt(after))
        // Most records are sales and need no parsing. The first record is always parsed, because it gives the page's
        // date.
        const records = kvs
          .filter(({ value }, n) => n === 0 || value.includes('"operationId"'))
          .map(({ value }) => keyspace.audit.decode(value))
          .flatMap(decoded => (decoded.ok ? decoded.value : []))
        const recent = records.filter(({ at }) => Date.parse(at) >= sinceMs)
        for (const { subject, detail } of recent)
          if (detail.operationId && keyspace.order.parts(subject)) orderKeys.add(subject)
        if (recent.length < records.length) break
      }
    }
    seen = ends
    return orderKeys
  }
}
