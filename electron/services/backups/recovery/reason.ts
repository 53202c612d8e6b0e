import type { ConflictReason } from '#shared/backups/recovery'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace, seriesKey } from '../../../data/keyspace'
import { auditPart } from '../../../data/keyspace/audit-chain'
import { trailEnds } from '../../orders'
import { comesBack, type JournalledChange, valuesOf } from '../changes/change'
import { isAsExpected, type RecoverySnapshot } from './verdict'

/** Why a change conflicts, judging by the first of its keys that differs. */
export async function reasonFor(
  connection: Connection,
  change: JournalledChange,
  { era: restoreEpoch, keys, hasPlaces }: RecoverySnapshot,
): Promise<ConflictReason> {
  if (!hasPlaces) return { why: 'places' }
  const differing = change.writes.filter(
    write => ['alone', 'with-trail'].includes(comesBack(write.key)) && !isAsExpected(write, keys),
  )
  // Every drawer step writes the series, so any other key says more.
  const { key } = differing.find(write => write.key !== seriesKey) ?? differing[0] ?? {}
  if (!key) return { why: 'earlier' }
  const kv = keys.get(key)
  if (!kv) return { why: 'missing' }
  const terminalId = await tillThatWrote(connection, kv.modRevision)
  const isOwn = valuesOf(change, keyspace.audit).some(record => record.terminalId === terminalId)
  if (isOwn || kv.modRevision <= restoreEpoch.from) return { why: 'earlier' }
  return { why: key === seriesKey ? 'numbered' : 'changed', terminalId }
}

/** Finds the audit record of a revision, by a binary search of each till's trail. */
async function tillThatWrote(connection: Connection, revision: number): Promise<string | undefined> {
  for (const [terminalId, last] of await trailEnds(connection))
    for (let [from, to] = [1, last]; from <= to; ) {
      const n = Math.floor((from + to) / 2)
      const { modRevision = 0 } = (await connection.get(keyspace.audit.key(terminalId, auditPart(n)))) ?? {}
      if (modRevision === revision) return terminalId
      if (modRevision < revision) from = n + 1
      else to = n - 1
    }
  return undefined
}
