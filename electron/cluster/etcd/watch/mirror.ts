import { setTimeout as pause } from 'node:timers/promises'
import type { Log } from '../../../platform/logging/log'
import { type KeyValueChange, ClusterFailure, type Connection, type KeyValue } from '../model'
import { type SnapshotSelector, type WatchSnapshot, takeSnapshot } from './snapshot'
import { type WatchEnd, watchOnce } from './watch-once'

export interface MirrorOptions {
  connection: Connection
  /** What is watched; '' is the whole namespace. */
  prefix: string
  /** What a snapshot reads, where that is less than what is watched. */
  snapshotPrefixes?: readonly string[]
  /** The caller already has everything up to here. No snapshot is taken if the watch can continue from it. */
  after?: WatchSnapshot | undefined
  log: Log
  /**
   * Begins a picture of all keys at one revision, at the start and whenever the watch cannot continue. A picture that
   * never gets `done` was abandoned; the next one starts empty.
   */
  onSnapshot(): MirrorTarget
  /** All changes of one revision, each revision exactly once, in order. */
  onChanges(revision: number, changes: KeyValueChange[]): void
  onState(state: MirrorState): void
}

/** A picture that is being taken. */
export interface MirrorTarget {
  /** Receives some of the keys, in no particular order. Reading continues when the call has settled. */
  take(kvs: readonly KeyValue[]): void | Promise<void>
  /** Called after the snapshot's prefixes are read. Returns further parts to read at the same revision. */
  others?(snapshot: WatchSnapshot): Promise<readonly SnapshotSelector[]>
  /** The picture is complete, and replaces everything delivered before it. */
  done(snapshot: WatchSnapshot): void
}

export interface MirrorState {
  /** `snapshot`: reading everything; `live`: the watch is open; `reconnecting`: the data may be stale. */
  phase: 'snapshot' | 'live' | 'reconnecting'
  /** When the phase began. */
  since: Date
  /** Everything up to this revision has been delivered; 0 before the first snapshot. */
  revision: number
  /** When the watch last said anything. A member without news is silent: keep a heartbeat key under the prefix. */
  lastResponseAt: Date | undefined
  endpoint: string | undefined
}

export interface Mirror {
  readonly revision: number
  readonly state: MirrorState
  close(): void
}

/**
 * Follows the keys under a prefix without ever losing or repeating a change: a snapshot at revision R, then the watch
 * from R+1 with a cursor of our own. Where the watch cannot be continued (compacted past the cursor, another cluster,
 * a revision that went back, cancelled for any reason) it takes a new snapshot.
 */
export function mirror(options: MirrorOptions): Mirror {
  const { connection, prefix, snapshotPrefixes = [prefix], log, onSnapshot, onChanges, onState } = options
  const closing = new AbortController()
  const { signal } = closing
  let cursor = 1
  let state: MirrorState = {
    phase: 'snapshot',
    since: new Date(),
    revision: 0,
    lastResponseAt: undefined,
    endpoint: undefined,
  }

  const update = (next: Partial<MirrorState>) => {
    if (signal.aborted) return
    const since = next.phase && next.phase !== state.phase ? new Date() : state.since
    state = { ...state, since, revision: cursor - 1, ...next }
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

  /** Retries until a snapshot succeeds: the cluster may be electing a leader, or compact during a long snapshot. */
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

  /** Follows the watch over as many streams as it takes. @returns why it cannot be continued. */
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
          update({ phase: 'live', lastResponseAt: new Date() })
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

/**
 * How long to wait before a further try: not at all before the first, then twice as long each time, with jitter so that
 * the tills of a venue do not come back in step.
 */
function pauseBeforeTry(tries: number): number {
  if (tries <= 0) return 0
  const longest = Math.min(longestPauseMs, firstPauseMs * 2 ** tries)
  return longest / 2 + (Math.random() * longest) / 2
}

/** The changes in runs of one revision each; they come in revision order. */
export function byRevision(changes: readonly KeyValueChange[]): [revision: number, changes: KeyValueChange[]][] {
  const runs: [number, KeyValueChange[]][] = []
  for (const change of changes) {
    const last = runs.at(-1)
    if (last?.[0] === change.revision) last[1].push(change)
    else runs.push([change.revision, [change]])
  }
  return runs
}
