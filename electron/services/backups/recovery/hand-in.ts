import { deflateSync, inflateSync } from 'node:zlib'
import { allUnder } from '../../../cluster/etcd/all-under'
import { batchesOf } from '../../../cluster/etcd/bulk/batches'
import { limits } from '../../../cluster/etcd/connection/limits'
import type { Connection } from '../../../cluster/etcd/model'
import { maxOps, put, unchanged } from '../../../cluster/etcd/txn'
import { keyspace, type RestoreEpoch, restoreEpochKey } from '../../../data/keyspace'
import { idOf, isPartOf, type JournalledChange } from '../changes/change'
import type { ChangeJournal } from '../changes/journal'
import type { EpochReading } from './restore-epoch'

const { handed, recovered, conflict } = keyspace

/**
 * The journalled changes that are missing from the cluster. Includes open conflicts, because another till's journal might
 * supply what they depend on. `isNews` is true if some of the changes are not yet listed as conflicts.
 */
export async function lackedBy(connection: Connection, restoreEpoch: RestoreEpoch, journal: ChangeJournal) {
  const dealtWith = new Set<string | undefined>()
  const listed = new Set<string>()
  for (const { key } of await allUnder(connection, recovered.prefix(), { keysOnly: true }))
    dealtWith.add(recovered.parts(key)?.[0])
  for (const { value } of await allUnder(connection, conflict.prefix())) {
    const decoded = conflict.decode(value)
    if (decoded.ok) (decoded.value.settled ? dealtWith : listed).add(decoded.value.changeId)
  }
  const changes = new Map<string, JournalledChange>()
  for await (const line of journal.lines())
    if (line.houseId === restoreEpoch.houseId && !isPartOf(restoreEpoch, line) && !dealtWith.has(idOf(line)))
      changes.set(idOf(line), line)
  return { changes: [...changes.values()], isNews: [...changes.keys()].some(id => !listed.has(id)) }
}

/** etcd limits a request to 1.5 MiB. */
const packedAtMost = 1_400_000

/** An oversized change is sent without its values. Its previous values are made to mismatch, so that it is listed as a conflict. */
function pack(change: JournalledChange): string {
  const text = deflateSync(JSON.stringify(change)).toString('base64')
  if (text.length <= packedAtMost) return text
  return pack({
    ...change,
    writes: change.writes.slice(0, maxOps).map(({ key }) => ({ key, value: '{}', was: '' })),
  })
}

/**
 * Uploads changes to the cluster, where any till can replay them. Another till will usually have uploaded most of them
 * already. Stops when the restore epoch's key changes, since the round might be over.
 */
export async function handIn(
  connection: Connection,
  { modRevision }: EpochReading,
  changes: readonly JournalledChange[],
): Promise<void> {
  const there = new Set(
    (await allUnder(connection, handed.prefix(), { keysOnly: true })).map(({ key }) => key),
  )
  function* entries() {
    for (const change of changes) {
      const key = handed.key(idOf(change))
      if (!there.has(key)) yield { key, value: handed.encode({ packedChange: pack(change) }) }
    }
  }
  for (const batch of batchesOf(entries(), maxOps)) {
    const success = batch.map(({ key, value }) => put(key, value))
    const txn = { compare: [unchanged(restoreEpochKey, modRevision)], success }
    if (!(await connection.txn(txn, { deadlineMs: limits.deadlineMs.bulk })).succeeded) return
  }
}

export async function handedChanges(connection: Connection): Promise<JournalledChange[]> {
  return (await allUnder(connection, handed.prefix())).flatMap(({ value }) => {
    const decoded = handed.decode(value)
    return decoded.ok
      ? JSON.parse(String(inflateSync(Buffer.from(decoded.value.packedChange, 'base64'))))
      : []
  })
}
