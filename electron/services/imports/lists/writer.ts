import { Refusal } from '#shared/contract/refusals'
import type { ImportRecord } from '#shared/imports/contract'
import type { Compare } from '../../../cluster/model'
import { put, unchanged } from '../../../cluster/txn'
import { keyspace, prefixEnd } from '../../../keyspace'
import type { Occasion, Write } from './shelf'

/** A transaction carries 128 compares. */
const guardsAtMost = 110
const writesAtMost = 250

/** A record changed after the shelf was read. Nothing of the last transaction was written. */
export class Outdated extends Error {}

/**
 * Joins writes into transactions. Each has its audit record and the import's own key, so an import may die anywhere.
 * Open it before the shelf is read: from then on, no other import of the kind can write unnoticed.
 */
export async function openWriter(
  { parts: { connection, book, replica }, by }: Occasion,
  first: ImportRecord,
  action: 'rows-imported' | 'rows-taken-back',
) {
  const { kind, importId } = first
  const prefix = keyspace.listImport.prefix(kind)
  const key = keyspace.listImport.key(kind, importId)
  const opened = await connection.range(key, `${key}\0`)
  let { revision } = opened
  let record: ImportRecord = opened.kvs[0] ? keyspace.listImport.edit(opened.kvs[0]) : first
  let waiting: Write[] = []
  /** By their texts: many writes have the same guard. */
  const guards = new Map<string, Compare>()
  const written = new Set<string>()

  async function flush(state = record.state, stayed = record.stayed): Promise<void> {
    if (waiting.length === 0 && (state === record.state || record === first)) return
    const [writes, compare] = [waiting, [...guards.values()]]
    waiting = []
    guards.clear()
    written.clear()
    const rows = (what: 'made' | 'changed') =>
      writes.reduce((all, own) => all + (own.rows?.[what] ?? 0), record[what])
    const next = { ...record, state, stayed, made: rows('made'), changed: rows('changed') }
    const alone: Compare = {
      key: prefix,
      rangeEnd: prefixEnd(prefix),
      target: 'mod',
      is: '<',
      revision: revision + 1,
    }
    const done = await book.administer({
      compare: [alone, ...compare],
      success: [...writes.flatMap(own => own.ops), put(key, keyspace.listImport.encode(next))],
      entry: { actor: by.username, subject: key, action, detail: { kind, count: writes.length } },
      moreEntries: writes.flatMap(own => own.entries ?? []),
    })
    if (!done.succeeded) {
      const isAlone = (await connection.txn({ compare: [alone], success: [] })).succeeded
      throw isAlone ? new Outdated() : new Refusal('EDITED_MEANWHILE', { what: first.fileName })
    }
    record = next
    // After a lost answer, the answer's revision may be a later one.
    revision = (await connection.get(key))?.modRevision ?? done.revision
    for (const { held } of writes) held.modRevision = revision
    if (writes.some(own => own.isLarge)) await replica.reached(revision)
  }

  return {
    flush,
    async add(write: Write): Promise<void> {
      const { held, isLarge, ops } = write
      const keys = ops.flatMap(op => ('key' in op ? op.key : []))
      const isFull =
        guards.size + (write.guards?.length ?? 0) >= guardsAtMost || waiting.length >= writesAtMost
      // A transaction writes each key once.
      if (isLarge || isFull || keys.some(own => written.has(own))) await flush()
      for (const own of keys) written.add(own)
      waiting.push(write)
      for (const guard of [
        ...(write.isFresh ? [] : [unchanged(held.key, held.modRevision)]),
        ...(write.guards ?? []),
      ])
        guards.set(JSON.stringify(guard), guard)
      if (isLarge) await flush()
    },
  }
}
export type Writer = Awaited<ReturnType<typeof openWriter>>
