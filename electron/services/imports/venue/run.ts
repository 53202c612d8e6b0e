import { setImmediate as immediate } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import { sendUntilAnswered } from '../../../cluster/etcd/bulk'
import type { Compare, Connection, KeyValue, Op } from '../../../cluster/etcd/model'
import { packed, put, unchanged } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import type { StoredImport } from '../../../data/keyspace/imports'
import type { Actor, AuditLog } from '../../../terminal/audit-log'
import { ImportFailure } from '../failure'
import { batchesOf, type Unit } from './batches'

export interface Importer {
  connection: Connection
  auditLog: AuditLog
  by: Actor
}

/** Runs an import's transactions in sequence. Each leaves the data able to pass the audit, so a crash is safe at any point. */
export interface VenueImportRun {
  readonly connection: Connection
  /** The user running the import, and the audit trail that records it. */
  readonly importer: Importer
  readonly record: StoredImport
  /** Whether this import wrote at that revision. */
  wroteAt(revision: number): boolean
  /** @throws ImportFailure if a guard fails, or after Ctrl+C */
  write(units: Iterable<Unit>): Promise<void>
  enter(state: StoredImport['state']): Promise<void>
}

/** @param kv the stored record, or undefined if the import has not written anything yet */
export function openRun(
  importer: Importer,
  from: { kv: KeyValue } | { fresh: Omit<StoredImport, 'runId'> },
  signal: AbortSignal,
): VenueImportRun {
  const { connection } = importer
  const runId = newId()
  let record = { ...('kv' in from ? keyspace.importRun.edit(from.kv) : from.fresh), runId } as StoredImport
  let last = 'kv' in from ? from.kv.modRevision : 0
  const revisions = new Set(last ? [...record.revisions, last] : [])
  const key = keyspace.importRun.key(record.importId)
  if ('kv' in from && !revisions.has(from.kv.createRevision))
    throw new ImportFailure(
      `The import ${record.importId} was copied from another cluster, and stays as it is.`,
    )

  async function send(guards: readonly Compare[], ops: readonly Op[], state = record.state) {
    if (signal.aborted) throw new ImportFailure('Stopped. Run the same command again to continue.')
    const next = { ...record, state, revisions: [...revisions] }
    const value = keyspace.importRun.encode(next)
    const txn = packed({ compare: [unchanged(key, last), ...guards], success: [...ops, put(key, value)] })
    const { succeeded, revision } = await sendUntilAnswered(connection, txn)
    const stored = succeeded ? { value, modRevision: revision } : await connection.get(key)
    if (stored?.value !== value)
      throw new ImportFailure('Somebody else changed the same data meanwhile. Run the same command again.')
    record = next
    last = stored.modRevision
    revisions.add(last)
  }

  return {
    connection,
    importer,
    get record() {
      return record
    },
    wroteAt: revision => revisions.has(revision),
    async write(units) {
      // The next batch is built while the cluster commits this one.
      const batches = batchesOf(units)
      for (let batch = batches.next(); !batch.done; )
        [, batch] = await Promise.all([
          send(batch.value.guards, batch.value.ops),
          immediate().then(() => batches.next()),
        ])
    },
    enter: state => send([], [], state),
  }
}
