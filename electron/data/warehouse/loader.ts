import type { VenueMoment } from '#shared/base/business-day'
import { aheadOf } from '../../cluster/etcd/ahead-of'
import { ClusterFailure, type Connection, type KeyValue } from '../../cluster/etcd/model'
import { mirror } from '../../cluster/etcd/watch'
import type { Log } from '../../platform/logging/log'
import { type Aggregate, keyspace } from '../keyspace'
import { type FactSource, tellings } from './facts/rows'
import { affectsReports, erasedKey, isOfVenue, tellingOf } from './keys'
import type { AnyTable } from './schema/tables'
import type { Replacement, Store, WarehousePosition } from './store'
import { withBlocks } from './with-blocks'

/** `rebuilding` means that the whole warehouse is being reloaded. So far, `done` of about `total` records are loaded. */
export type LoaderState =
  | { phase: 'rebuilding'; done: number; total: number }
  | { phase: 'live'; revision: number }
  | { phase: 'failed'; problem: string }

export interface LoaderOptions {
  connection: Connection
  store: Store
  momentOf: (at: number) => VenueMoment
  log: Log
  onState(state: LoaderState): void
  /** Called when a venue is edited or another is chosen, or its region changes. This may change the business days. */
  onVenueChange?(): void
}

export interface Loader {
  /** Resolves when everything up to `revision` is in the store. */
  reached(revision: number): Promise<void>
  /** The store's position, if nothing that affects the reports has happened for `quietMs` and no work is left. */
  restingAt(quietMs: number): WarehousePosition | undefined
  /** Stops after the current write. */
  close(): Promise<void>
}

/** Changes are batched, because a write's overhead costs as much as a hundred orders. This delay is fine for reports. */
const betweenWritesMs = 500
/** How often the position is saved while the venue is idle, so that a restart has little to catch up on. */
const quietPositionMs = 10_000
/** These kinds have many keys, few of which produce rows. A rebuild reads them last, and skips claims that cannot produce any. */
const readLast = [keyspace.claim.prefix(), keyspace.audit.prefix()]

/** The latest state of one key. */
interface Latest {
  /** For a deleted key, this is the last value if the key's rows outlive it, and undefined otherwise. */
  value: string | undefined
  isGone?: boolean
  /** The store has no earlier rows for this key. */
  isFirst: boolean
}

/**
 * Keeps `store` in sync with the cluster. Changes are written in revision order, starting from the store's position. The
 * revision is saved in the same transaction, so that a crash neither loses a change nor counts it twice.
 */
export async function startLoader(options: LoaderOptions): Promise<Loader> {
  const { connection, store, momentOf, log, onState } = options
  const waiting = new Set<() => void>()
  let written = 0
  let pending = new Map<string, Latest>()
  let position: WarehousePosition | undefined
  let writtenAt = Number.NEGATIVE_INFINITY
  let timer: ReturnType<typeof setTimeout> | undefined
  let isOver = false
  /** The latest snapshot or change that affected the reports. */
  let affected = { revision: 0, atMs: performance.now() }
  /** Whether a customer was erased in the pending changes, or before a rebuild. */
  let hasErasure = false

  /** Writes run one at a time, and stop after the first failure. */
  let turn: Promise<void> = Promise.resolve()
  const inTurn = (work: () => Promise<void>): Promise<void> => {
    turn = turn.then(async () => {
      if (isOver) return
      await work().catch(error => {
        isOver = true
        watching.close()
        log.error(
          { 'event.action': 'warehouse-failed', err: error },
          'cannot write to the reporting database',
        )
        onState({ phase: 'failed', problem: String(error) })
      })
    })
    return turn
  }

  const writeSoon = () => {
    timer ??= setTimeout(write, Math.max(0, writtenAt + betweenWritesMs - performance.now()))
  }
  const write = () => {
    timer = undefined
    return inTurn(async () => {
      const [changes, to, erases] = [pending, position, hasErasure]
      const isQuiet = changes.size === 0 && !erases && performance.now() - writtenAt < quietPositionMs
      if (!to || isQuiet) return
      pending = new Map()
      hasErasure = false
      if (erases) await store.askForPurge()
      await store.write(replacementsOf(changes, momentOf, log), to)
      await store
        .purge(performance.now())
        .catch((error: unknown) =>
          log.warn(
            { 'event.action': 'warehouse-not-purged', err: error },
            'could not remove erased names from the reporting database; will try again in an hour',
          ),
        )
      writtenAt = performance.now()
      written = to.revision
      onState({ phase: 'live', revision: written })
      for (const look of [...waiting]) look()
    })
  }

  const after = await store.position()
  if (after) {
    position = after
    written = after.revision
  }
  const watching = mirror({
    connection,
    log,
    after,
    prefix: '',
    onState: () => {},
    snapshotPrefixes: firstPrefixes(),
    onSnapshot() {
      let done = 0
      let total = 0
      pending = new Map()
      position = undefined
      void inTurn(async () => {
        await store.clear()
        total = await countOf(connection)
        if (await connection.get(erasedKey)) hasErasure = true
      })
      return {
        take(kvs) {
          // The work is pipelined: while one page is being written, the next is read and computed.
          const replacements = replacementsOf(asFirst(kvs), momentOf, log)
          const before = turn
          void inTurn(async () => {
            await store.write(replacements)
            done += kvs.length
            onState({ phase: 'rebuilding', done, total: Math.max(done, total) })
          })
          return before
        },
        async others({ revision }) {
          await turn
          return lastPrefixes(options, revision)
        },
        done(snapshot) {
          position = snapshot
          affected = { revision: snapshot.revision, atMs: performance.now() }
          writtenAt = Number.NEGATIVE_INFINITY
          void write()
        },
      }
    },
    onChanges(revision, changes) {
      if (!position) throw new Error('A change came before the picture it changes')
      for (const change of changes) {
        if (change.key === erasedKey) hasErasure = true
        const telling = tellingOf(change.key)
        if (!telling) continue
        const kv = change.type === 'put' ? change.kv : undefined
        const earlier = pending.get(change.key)
        pending.set(change.key, {
          value: kv?.value ?? (staysWhenOver(telling) ? earlier?.value : undefined),
          isGone: kv === undefined,
          isFirst: earlier?.isFirst ?? kv?.version === 1,
        })
      }
      position = { ...position, revision }
      if (changes.some(({ key }) => affectsReports(key))) affected = { revision, atMs: performance.now() }
      if (changes.some(({ key }) => isOfVenue(key))) options.onVenueChange?.()
      writeSoon()
    },
  })

  return {
    reached: revision =>
      new Promise(resolve => {
        const look = () => {
          if (written < revision) return
          waiting.delete(look)
          resolve()
        }
        waiting.add(look)
        look()
      }),
    restingAt(quietMs) {
      const isBusy = isOver || written < affected.revision || store.awaitsPurge()
      if (!position || isBusy || performance.now() - affected.atMs < quietMs) return undefined
      return { ...position, revision: written }
    },
    async close() {
      watching.close()
      clearTimeout(timer)
      await turn
      isOver = true
    },
  }
}

/**
 * Fills a store with the state at one revision, without following the cluster afterwards.
 * @throws ClusterFailure `compacted` if that revision has been compacted
 */
export async function loadOnce(options: Omit<LoaderOptions, 'onState'>, revision: number): Promise<void> {
  const { connection, store, momentOf, log } = options
  const { clusterId } = await connection.range('', '\0', { limit: 1 })
  // Small enough for a page's rows to be computed well within the deadline of the next page, even on a busy computer.
  const pageSize = 1_000
  async function load(prefixes: readonly string[]) {
    for (const prefix of prefixes)
      for await (const page of aheadOf(connection.pages(prefix, { revision, pageSize }))) {
        if (page.clusterId !== clusterId)
          throw new ClusterFailure('unavailable', 'The cluster changed during the snapshot')
        await store.write(replacementsOf(asFirst(page.kvs), momentOf, log))
      }
  }
  await store.clear()
  await load(firstPrefixes())
  await load(await lastPrefixes(options, revision))
  await store.write([], { clusterId, revision })
}

/** Baskets are only taken from the watch, because those in a restored backup may have been sold long ago. */
const firstPrefixes = () =>
  [...tellings.values()]
    .filter(telling => !staysWhenOver(telling))
    .map(({ kind }) => kind.prefix())
    .filter(prefix => !readLast.includes(prefix))

const lastPrefixes = async (
  { store, connection }: Pick<LoaderOptions, 'store' | 'connection'>,
  revision: number,
) => [...(await withBlocks(store, connection, revision)), keyspace.audit.prefix()]

const asFirst = (kvs: readonly KeyValue[]) =>
  kvs.map(({ key, value }) => [key, { value, isFirst: true }] as const)

async function countOf(connection: Connection): Promise<number> {
  const { count } = await connection.range(keyspace.order.prefix(), 'order;', { countOnly: true })
  return count
}

/** The rows that replace the stored rows of these keys. */
function replacementsOf(
  latest: Iterable<readonly [key: string, latest: Latest]>,
  momentOf: (at: number) => VenueMoment,
  log: Log,
): Replacement[] {
  const byTable = new Map<AnyTable, { gone: string[]; rows: Record<string, unknown>[]; ended: string[] }>()
  const of = (table: AnyTable) => {
    let own = byTable.get(table)
    if (!own) {
      own = { gone: [], rows: [], ended: [] }
      byTable.set(table, own)
    }
    return own
  }
  for (const [key, { value, isGone, isFirst }] of latest) {
    const telling = tellingOf(key)
    const isSilent = value === undefined || telling?.isSilent?.(value)
    if (!telling || (isSilent && isFirst)) continue
    const own = telling.kind.parts(key)?.join(':')
    if (own === undefined) continue
    const isOver = isGone && staysWhenOver(telling)
    for (const table of telling.tables) {
      if (isOver) of(table).ended.push(own)
      if (!isFirst && !(isOver && isSilent)) of(table).gone.push(own)
    }
    if (isSilent) continue
    try {
      const read = telling.readWhole?.(value) ?? readValue(telling.kind, value)
      for (const [table, rows] of telling.rows(read, momentOf, own))
        of(table).rows.push(...(rows as Record<string, unknown>[]))
    } catch (error) {
      // Unreadable values are reported to the admin. Skip this one so that the reports still work.
      log.warn(
        { 'event.action': 'warehouse-skipped', 'etcd.key': key, err: error },
        'left an unreadable value out of the reports',
      )
    }
  }
  return [...byTable].map(([table, own]) => ({ table, ...own }))
}

const staysWhenOver = ({ tables }: FactSource) => tables.some(table => table.endsIn !== undefined)

function readValue(kind: Aggregate, text: string): unknown {
  const decoded = kind.decode(text)
  if (!decoded.ok) throw new Error(decoded.detail)
  return decoded.value
}
