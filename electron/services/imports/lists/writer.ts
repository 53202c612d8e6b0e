import { setImmediate as nextTurn } from 'node:timers/promises'
import { Refusal } from '#shared/contract/refusals'
import type { ImportRecord } from '#shared/imports/contract'
import type { Compare } from '../../../cluster/etcd/model'
import { put, unchanged } from '../../../cluster/etcd/txn'
import { keyspace, prefixEnd } from '../../../data/keyspace'
import type { ListImportContext, ImportWrite } from './shelf'

/** A transaction carries 128 compares, and beside 122 of them 732 operations. */
const guardsAtMost = 120
const opsAtMost = 600

/** What an import's record says once a part of the file is in, or it is taken back. */
type ImportCompletion = Partial<Pick<ImportRecord, 'state' | 'stayed' | 'lastOrder'>>

/** A record changed after the shelf was read. Nothing of the last transaction was written. */
export class Outdated extends Error {}

/**
 * Joins writes into transactions. Each has its audit record and the import's own key, so an import may die anywhere.
 * Open it before the shelf is read: from then on, no other import of the kind can write unnoticed.
 */
export async function openWriter(
  { parts: { connection, auditLog, replica }, by }: ListImportContext,
  first: ImportRecord,
  action: 'rows-imported' | 'rows-taken-back',
) {
  const { kind, importId } = first
  const prefix = keyspace.listImport.prefix(kind)
  const key = keyspace.listImport.key(kind, importId)
  const opened = await connection.range(key, `${key}\0`)
  let { revision } = opened
  let record: ImportRecord = opened.kvs[0] ? keyspace.listImport.edit(opened.kvs[0]) : first
  let waiting: ImportWrite[] = []
  let opsWaiting = 0
  /** How many of them compare their own record. */
  let compares = 0
  /** By their texts: many writes have the same guard. */
  const guards = new Map<string, Compare>()
  const written = new Set<string>()
  /** The transaction that is on its way. The till prepares the next one meanwhile. */
  let sent = Promise.resolve()

  async function send(writes: readonly ImportWrite[], compare: readonly Compare[], end: ImportCompletion): Promise<void> {
    const rows = (what: 'made' | 'changed') =>
      writes.reduce((all, write) => all + (write.rows?.[what] ?? 0), record[what])
    const next = { ...record, ...end, made: rows('made'), changed: rows('changed') }
    const alone: Compare = {
      key: prefix,
      rangeEnd: prefixEnd(prefix),
      target: 'mod',
      is: '<',
      revision: revision + 1,
    }
    const asRead = writes.flatMap(({ held, isFresh }) =>
      isFresh ? [] : unchanged(held.key, held.modRevision),
    )
    const done = await auditLog.administer({
      compare: [alone, ...asRead, ...compare],
      success: [...writes.flatMap(write => write.ops), put(key, keyspace.listImport.encode(next))],
      entry: { actor: by.username, subject: key, action, detail: { kind, count: writes.length } },
      moreEntries: writes.flatMap(write => write.entries ?? []),
    })
    if (!done.succeeded) {
      const isAlone = (await connection.txn({ compare: [alone], success: [] })).succeeded
      throw isAlone ? new Outdated() : new Refusal('EDITED_MEANWHILE', { what: first.fileName })
    }
    record = next
    revision = done.revision
    for (const { held } of writes) held.modRevision = revision
    if (writes.some(write => write.isLarge)) await replica.reached(revision)
  }

  /** Sends what waits, once the transaction before it is through. If that has failed, nothing more is sent. */
  async function handOver(end: ImportCompletion = {}): Promise<void> {
    await sent
    const { state = record.state, stayed = record.stayed } = end
    const isEnded = record !== first && (state !== record.state || stayed !== record.stayed)
    if (waiting.length === 0 && !isEnded) return
    sent = send(waiting, [...guards.values()], end)
    // Whoever waits for it next gets its failure.
    sent.catch(() => {})
    waiting = []
    compares = opsWaiting = 0
    guards.clear()
    written.clear()
    // The message leaves only while the thread is free.
    await nextTurn()
  }

  async function flush(end?: ImportCompletion): Promise<void> {
    await handOver(end)
    await sent
  }

  return {
    flush,
    async add(write: ImportWrite): Promise<void> {
      const { isLarge, isFresh, ops, guards: own = [] } = write
      const keys = ops.flatMap(op => ('key' in op ? op.key : []))
      const size = ops.length + (write.entries?.length ?? 0)
      const isFull = compares + guards.size + own.length >= guardsAtMost || opsWaiting + size > opsAtMost
      // A transaction writes each key once, and compares before it writes.
      if (isLarge || isFull || [...keys, ...own.map(guard => guard.key)].some(one => written.has(one)))
        await handOver()
      for (const one of keys) written.add(one)
      waiting.push(write)
      opsWaiting += size
      if (!isFresh) compares++
      for (const guard of own) guards.set(JSON.stringify(guard), guard)
      if (isLarge) await flush()
    },
  }
}
export type ImportWriter = Awaited<ReturnType<typeof openWriter>>
