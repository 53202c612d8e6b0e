import { setTimeout as pause } from 'node:timers/promises'
import type { Log } from '../../../platform/logging/log'
import { ClusterFailure, type Connection, type KeyValue, type KeyValueChange } from '../model'
import { type SnapshotSelector, takeSnapshot, type WatchSnapshot } from './snapshot'
import { type WatchEnd, watchOnce } from './watch-once'

export interface MirrorOptions {
  connection: Connection
  /** The prefix to watch. '' is the whole namespace. */
  prefix: string
  /** The prefixes that a snapshot reads, if they cover less than the watched prefix. */
  snapshotPrefixes?: readonly string[]
  /** The caller already has everything up to this point. No snapshot is taken if the watch can resume from it. */
  after?: WatchSnapshot | undefined
  log: Log
  /**
   * Begins a snapshot of all keys at one revision. Called at startup and whenever the watch cannot resume. If `done` is
   * never called, the snapshot was abandoned, and the next snapshot starts empty.
   */
  onSnapshot(): MirrorTarget
  /** Receives all the changes of one revision. Each revision is delivered exactly once, in order. */
  onChanges(revision: number, changes: KeyValueChange[]): void
  /** Called when the phase or the member changes. */
  onState(state: MirrorState): void
}

/** Receives a snapshot while it is being read. */
export interface MirrorTarget {
  /** Receives some of the keys, in no particular order. Reading continues once the returned promise settles. */
  take(kvs: readonly KeyValue[]): void | Promise<void>
  /** Called after the snapshot's prefixes have been read. Returns further parts to read at the same revision. */
  others?(snapshot: WatchSnapshot): Promise<readonly SnapshotSelector[]>
  /** The snapshot is complete, and replaces everything delivered before it. */
  done(snapshot: WatchSnapshot): void
}

export interface MirrorState {
  /** `snapshot`: reading everything; `live`: the watch is open; `reconnecting`: the data may be stale. */
  phase: 'snapshot' | 'live' | 'reconnecting'
  endpoint: string | undefined
}

export interface Mirror {
  /** Everything up to this revision has been delivered; 0 before the first snapshot. */
  readonly revision: number
  readonly state: MirrorState
  close(): void
}

/**
 * Follows the keys under a prefix without losing or repeating a change. It takes a snapshot at revision R, then watches
 * from R+1 with its own cursor. It takes a new snapshot whenever the watch cannot resume. That happens if the history is
 * compacted past the cursor, the cluster changes, the revision is rolled back, or the watch is cancelled for any reason.
 */
export function mirror(options: MirrorOptions): Mirror {
  const { connection, prefix, snapshotPrefixes = [prefix], log, onSnapshot, onChanges, onState } = options
  const closing = new AbortController()
  const { signal } = closing
  let cursor = 1
  let state: MirrorState = { phase: 'snapshot', endpoint: undefined }

  const update = (next: Partial<MirrorState>) => {
    if (signal.aborted) return
    state = { ...state, ...next }
    onState(state)
  }

  const deliver = (changes: readonly KeyValueChange[]) => {
    for (const [revision, group] of byRevision(changes)) {
      // A watch may begin a little earlier than requested. Skip revisions that were already delivered.
      if (revision < cursor) continue
      cursor = revision + 1
      onChanges(revision, group)
    }
  }

  /** Retries, because a snapshot can fail during a leader election, or if the history is compacted during a long snapshot. */
  const nextSnapshot = async (): Promise<{ picture: MirrorTarget; snapshot: WatchSnapshot }> => {
    for (let tries = 1; ; tries++) {
      const picture = onSnapshot()
      try {
        const take = (kvs: readonly KeyValue[]) => {
          signal.throwIfAborted()
          return picture.take(kvs)
        }
        return { picture, snapshot: await takeSnapshot(connection, snapshotPrefixes, take, picture.others) }
      } catch (error) {
        if (!(error instanceof ClusterFailure) || error.reason === 'closed') throw error
        log.warn(
          { 'event.action': 'mirror-snapshot-failed', err: error },
          'could not read everything in the cluster; will try again',
        )
        await pause(pauseBeforeTry(tries), undefined, { signal })
      }
    }
  }

  /** Follows the watch, reopening the stream as often as needed. @returns the reason why it cannot be resumed. */
  const follow = async (clusterId: string): Promise<string> => {
    let tries = 0
    let avoid: string | undefined
    for (;;) {
      const ended: WatchEnd = await watchOnce({
        connection,
        prefix,
        clusterId,
        avoid,
        signal,
        cursor: () => cursor,
        onOpen: endpoint => update({ endpoint }),
        onResponse: response => {
          deliver(response.changes)
          if (state.phase !== 'live') update({ phase: 'live' })
        },
      })
      if (ended.next === 'nothing') throw new ClusterFailure('unavailable', ended.why, 'closed')
      if (ended.next === 'snapshot') return ended.why
      log.warn(
        { 'event.action': 'mirror-reconnects', 'server.address': ended.endpoint, revision: cursor - 1 },
        ended.why,
      )
      update({ phase: 'reconnecting' })
      avoid = ended.endpoint
      tries = ended.stood ? 0 : tries + 1
      await pause(pauseBeforeTry(tries), undefined, { signal })
    }
  }

  const goOnFrom = (known: WatchSnapshot) => {
    cursor = known.revision + 1
    return known
  }
  const begin = async () => {
    const { picture, snapshot } = await nextSnapshot()
    signal.throwIfAborted()
    goOnFrom(snapshot)
    picture.done(snapshot)
    return snapshot
  }

  const run = async () => {
    for (let known = options.after; ; known = undefined) {
      const { clusterId } = known ? goOnFrom(known) : await begin()
      const why = await follow(clusterId)
      log.warn({ 'event.action': 'mirror-resyncs', revision: cursor - 1 }, why)
      update({ phase: 'snapshot', endpoint: undefined })
    }
  }
  run().catch(error => {
    // The connection may be closed before its mirror.
    const over = signal.aborted || (error instanceof ClusterFailure && error.reason === 'closed')
    if (!over) throw error
  })

  return {
    get revision() {
      return cursor - 1
    },
    get state() {
      return state
    },
    close: () => closing.abort(),
  }
}

const firstPauseMs = 50
const longestPauseMs = 2_000

/** The first retry is immediate. The delay then doubles each time, with jitter so that tills do not reconnect together. */
function pauseBeforeTry(tries: number): number {
  if (tries <= 0) return 0
  const longest = Math.min(longestPauseMs, firstPauseMs * 2 ** tries)
  return longest / 2 + (Math.random() * longest) / 2
}

/** Groups changes by revision. They must already be in revision order. */
export function byRevision(
  changes: readonly KeyValueChange[],
): [revision: number, changes: KeyValueChange[]][] {
  const runs: [number, KeyValueChange[]][] = []
  for (const change of changes) {
    const last = runs.at(-1)
    if (last?.[0] === change.revision) last[1].push(change)
    else runs.push([change.revision, [change]])
  }
  return runs
}
