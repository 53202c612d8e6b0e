import { setImmediate as immediate } from 'node:timers/promises'
import type { Connection, Op } from '../model'
import { absent, get, put, valueAt } from '../txn'
import { drawnAhead } from './ahead'
import { type BulkEntry, batchesOf } from './batches'
import { sendUntilAnswered } from './patient'

export type { BulkEntry } from './batches'
export { sendUntilAnswered } from './patient'

/** etcd's `--max-txn-ops`. */
const operationsPerTxn = 128
const txnsInFlight = 8

/** A compared key already exists and belongs to another writer, so nothing in its batch was written. */
export class KeyTaken extends Error {
  override readonly name = 'KeyTaken'
  constructor(readonly key: string) {
    super(`${key} is there already, and is not from here`)
  }
}

export interface BulkOptions {
  connection: Connection
  /** Keys must be unique. A resumed run must pass exactly the same stream. */
  entries: Iterable<BulkEntry>
  /**
   * A progress key that is written with the batches. It records how many batches, counting from the start without gaps,
   * are known to be stored. The caller deletes the key.
   */
  marker?: { key: string; encode(batchesDone: number): string } | undefined
  /** The number of batches to skip, read from the marker of an earlier run. */
  batchesDone?: number
  /** Aborting stops new batches from being sent. Batches already in flight are awaited. */
  signal?: AbortSignal | undefined
  /** Called after each batch with the number of keys stored so far, earlier runs included. */
  onProgress?(keys: number): void
}

export interface BulkResult {
  outcome: 'complete' | 'stopped'
  /** Keys written by this run. The others already had the same value, or were skipped. */
  written: number
  /** How many of the stream's keys now exist. */
  keys: number
}

/**
 * Creates many keys, using transactions of 128 operations with eight transactions in flight. A batch is atomic, so each
 * transaction only checks that its first key is absent. This makes it safe to resend a batch after a lost response or an
 * interrupted run, and a late duplicate has no effect. The first batch is sent alone and checks all its keys, to prove
 * that no other writer owns the stream. Checking every key in every batch would cut throughput by a fifth.
 * @param options.entries other writers must not create any of these keys once the first batch exists
 * @throws KeyTaken, or ClusterFailure if the cluster rejects a write or is unreachable for about a minute.
 */
export async function writeAll(options: BulkOptions): Promise<BulkResult> {
  const { connection, marker, batchesDone = 0, signal, onProgress } = options
  const cut = batchesOf(options.entries, operationsPerTxn - (marker ? 1 : 0))
  const batches = drawnAhead(numbered(cut), txnsInFlight)
  const done = completedRun(batchesDone)
  const result: BulkResult = { outcome: 'stopped', written: 0, keys: 0 }
  let failed = false

  const write = async (batchNumber: number, batch: readonly BulkEntry[]) => {
    if (batchNumber < batchesDone) await immediate()
    else {
      const note = marker ? [put(marker.key, marker.encode(done.count()))] : []
      const compared = batchNumber === 0 ? batch : batch.slice(0, 1)
      if (await create(connection, batch, compared, note)) result.written += batch.length
      done.add(batchNumber)
    }
    result.keys += batch.length
    onProgress?.(result.keys)
  }

  const writeNext = async () => {
    const next = batches.next()
    if (next.done) result.outcome = 'complete'
    else await write(...next.value)
  }
  const work = async () => {
    while (!failed && !signal?.aborted && result.outcome !== 'complete') await writeNext()
  }

  await writeNext()
  const workers = Array.from({ length: txnsInFlight }, () =>
    work().catch((error: unknown) => {
      failed = true
      throw error
    }),
  )
  const failure = (await Promise.allSettled(workers)).find(worker => worker.status === 'rejected')
  if (failure) throw failure.reason
  return result
}

/** @returns whether this call created the batch; false if all its keys already had these values. */
async function create(
  connection: Connection,
  batch: readonly BulkEntry[],
  compared: readonly BulkEntry[],
  note: readonly Op[],
): Promise<boolean> {
  const { succeeded } = await sendUntilAnswered(connection, {
    compare: compared.map(({ key }) => absent(key)),
    success: [...batch.map(({ key, value }) => put(key, value)), ...note],
  })
  if (succeeded) return true
  const found = await sendUntilAnswered(connection, {
    compare: [],
    success: batch.map(({ key }) => get(key)),
  })
  const values = batch.map((_, index) => valueAt(found.results, index)?.value)
  if (batch.every(({ value }, index) => value === values[index])) return false
  const isOther = ({ value }: BulkEntry, index: number) =>
    values[index] !== undefined && values[index] !== value
  const taken = batch.find(isOther) ?? batch.find((_, index) => values[index] !== undefined)
  if (taken) throw new KeyTaken(taken.key)
  // The conflicting key was deleted in the meantime.
  return create(connection, batch, compared, note)
}

/** Pairs each item with its index in the stream. */
function* numbered<T>(items: Iterable<T>): Generator<[number, T]> {
  let index = 0
  for (const item of items) yield [index++, item]
}

/** Counts how many batches are complete, from the start and without gaps. Batches can complete out of order. */
function completedRun(from: number): { add(batchNumber: number): void; count(): number } {
  const ahead = new Set<number>()
  let count = from
  return {
    add(batchNumber) {
      ahead.add(batchNumber)
      while (ahead.delete(count)) count++
    },
    count: () => count,
  }
}
