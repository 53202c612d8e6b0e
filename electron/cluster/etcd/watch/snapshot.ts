import { aheadOf } from '../ahead-of'
import { ClusterFailure, type Connection, type KeyValue } from '../model'

/** The cluster that a snapshot was read from, and the revision at which it was read. */
export interface WatchSnapshot {
  revision: number
  clusterId: string
}

/** Selects all keys under a prefix, the keys under a prefix that were written after a given revision, or individual keys. */
export type SnapshotSelector = string | { prefix: string; writtenAfter: number } | { keys: readonly string[] }

/**
 * Each read has its own deadline. If hundreds were sent together, a busy node would answer them all late, along with the
 * till's heartbeat, and the snapshot would start over.
 */
const partsAtOnce = 8

/**
 * Reads all keys under the prefixes, in pages and a few parts at a time. The first page is read alone and determines the revision
 * for the rest. Pages are passed to `take` in no particular order and are not retained. For each prefix, one page is
 * fetched ahead of `take`.
 * @param others called after `prefixes` have been read; returns further parts to read
 * @throws ClusterFailure `compacted` if the revision is compacted before a page is read, in which case the caller should
 * start over.
 */
export async function takeSnapshot(
  connection: Connection,
  prefixes: readonly string[],
  take: (kvs: readonly KeyValue[]) => void | Promise<void>,
  others: (snapshot: WatchSnapshot) => Promise<readonly SnapshotSelector[]> = async () => [],
): Promise<WatchSnapshot> {
  let snapshot: WatchSnapshot | undefined
  const readAll = async (part: SnapshotSelector) => {
    if (typeof part !== 'string' && 'keys' in part) {
      const at = { revision: snapshot?.revision }
      const kvs = await Promise.all(part.keys.map(key => connection.get(key, at)))
      return take(kvs.filter(kv => kv !== undefined))
    }
    const { prefix, ...only } = typeof part === 'string' ? { prefix: part } : part
    for await (const page of aheadOf(connection.pages(prefix, { ...only, revision: snapshot?.revision }))) {
      snapshot ??= { revision: page.revision, clusterId: page.clusterId }
      if (page.clusterId !== snapshot.clusterId)
        throw new ClusterFailure('unavailable', 'The cluster changed during the snapshot')
      await take(page.kvs)
    }
  }
  const readEach = (parts: readonly SnapshotSelector[]) => {
    // The readers share one generator, which ends for all of them when one fails.
    const unread = (function* () {
      yield* parts
    })()
    const reader = async () => {
      for (const part of unread) await readAll(part)
    }
    return Promise.all(Array.from({ length: partsAtOnce }, reader))
  }
  const [first, ...rest] = prefixes
  if (first !== undefined) await readAll(first)
  await readEach(rest)
  if (!snapshot) throw new Error('A snapshot needs at least one prefix')
  await readEach(await others(snapshot))
  return snapshot
}
