import type {
  IntegrityCheckResult,
  IntegrityCheckTopic,
  IntegrityCheckViolation,
} from '#shared/cluster/integrity-check-contract'
import { coded } from '#shared/languages/coded'
import { fromTheNewest } from '../../cluster/etcd/from-the-newest'
import type { Connection } from '../../cluster/etcd/model'
import type { Log } from '../../platform/logging/log'
import { askTerminals, compared } from './ask-terminals'
import { auditKeyspace } from './audit-keyspace'
import { givingWay } from './giving-way'
import { topics } from './topics'

/** The maximum number of violations reported per topic. `found` still counts all of them. */
const toldPerTopic = 20

/**
 * Asks every running terminal what it shows, and audits everything at that revision. If the store is full, the query
 * cannot be written, so only the data is audited.
 * @param onProgress called with the number of keys read and the total
 * @throws ClusterFailure if the cluster is unreachable
 */
export const prove: typeof proveOnce = (...asked) => fromTheNewest(() => proveOnce(...asked))

async function proveOnce(
  connection: Connection,
  log: Log,
  onProgress: (done: number, total: number) => void,
): Promise<IntegrityCheckResult> {
  const everywhere = await askTerminals(connection, log)
  const at = new Date().toISOString()
  const audited = await auditKeyspace(connection, {
    ...everywhere,
    giveWay: givingWay(connection),
    onProgress,
  })
  const { revision, seconds, kept, violations, leftOpen, isHalfFilled, ...counts } = audited
  const found: Partial<Record<IntegrityCheckTopic, number>> = {}
  const told: IntegrityCheckViolation[] = []
  for (const { rule, keys, message } of violations) {
    const topic = topics.get(rule) ?? 'values'
    found[topic] = (found[topic] ?? 0) + 1
    if (found[topic] <= toldPerTopic)
      told.push({ topic, sentence: coded.rule[rule](), keys: keys.slice(0, 5), detail: message })
  }
  const terminals = everywhere && compared(everywhere, violations)
  return { revision, at, seconds, counts, kept, terminals, found, violations: told, leftOpen, isHalfFilled }
}
