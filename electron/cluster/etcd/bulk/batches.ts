/** A key and the text to store under it. */
export interface BulkEntry {
  key: string
  value: string
}

/** etcd accepts 1.5 MiB per request. Leave some room, because each key also appears in a comparison. */
const maxBatchBytes = 1_000_000

/** Splits a stream deterministically into transaction-sized batches of at most `maxKeys` entries and about a megabyte. */
export function* batchesOf(entries: Iterable<BulkEntry>, maxKeys: number): Generator<BulkEntry[]> {
  let batch: BulkEntry[] = []
  let bytes = 0
  for (const entry of entries) {
    const size = 2 * Buffer.byteLength(entry.key) + Buffer.byteLength(entry.value)
    if (batch.length === maxKeys || (batch.length > 0 && bytes + size > maxBatchBytes)) {
      yield batch
      batch = []
      bytes = 0
    }
    batch.push(entry)
    bytes += size
  }
  if (batch.length > 0) yield batch
}
