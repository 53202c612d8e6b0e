import { isDeepStrictEqual } from 'node:util'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { formatVersions, keyspace, prefixEnd } from '../../data/keyspace'
import {
  type ArchiveBoundary,
  type EventInventory,
  type ReplicaState,
  settingOf,
  shelvedBy,
} from '../../data/replica'
import { reaches } from '../../terminal/format-version'
import { trustedNowMs } from '../../terminal/trusted-date'
import type { Uses } from '../../terminal/uses'

const dayMs = 86_400_000
/** An event is shelved this long after it ends. The seat search looks back half as far. */
export const shelvedAfterMs = 60 * dayMs
/** How many user records can be written before the shelf's staff list is refreshed. */
export const usersUnshelved = 500

const { config, claim, user } = keyspace

/** The loaded events with pending work for a till: a hold, a reservation, or a block that is due to expire or be reinstated. */
function eventsAtWork({ inventories, timedBlocks, returning }: ReplicaState): Set<string> {
  const hasOpenPlaces = ({ unloaded, areas }: EventInventory) =>
    !unloaded && [...areas.values()].some(({ claims: { counts } }) => counts.held + counts.reserved > 0)
  return new Set([
    ...[...inventories].flatMap(([eventId, inventory]) => (hasOpenPlaces(inventory) ? eventId : [])),
    ...[...timedBlocks.keys(), ...returning.keys()].map(key => claim.parts(key)?.[0] ?? ''),
  ])
}

/** Computes the shelf from a till's current state. */
function shelfFor(state: ReplicaState, nowMs: number) {
  const before = new Date(nowMs - shelvedAfterMs).toISOString()
  const unreadable = [...state.unreadable.keys()].flatMap(key => user.parts(key) ?? [])
  const usernames = [
    ...state.staff.keys(),
    ...state.organisers.keys(),
    ...state.unfinishedMerges,
    ...unreadable,
  ]
  const shelf = {
    before,
    except: [],
    users: { revision: state.revision, usernames: [...new Set(usernames)].sort() },
  }
  const isOld = shelvedBy(shelf, nowMs)
  const except = [...eventsAtWork(state)].filter(eventId =>
    isOld(state.inventories.get(eventId)?.event?.value),
  )
  return { ...shelf, except: except.sort() }
}

function shelvedEvents(
  { inventories }: ReplicaState,
  shelf: ArchiveBoundary | undefined,
  nowMs: number,
): string[] {
  const isShelved = shelvedBy(shelf, nowMs)
  return [...inventories].flatMap(([eventId, { event }]) => (isShelved(event?.value) ? eventId : []))
}

/**
 * Updates `config:shelf` if the update would change what is read at start-up. Any till can try, but only one succeeds. A
 * venue with a 0.10.0 till has no shelf, because that till would not maintain it.
 * @returns false if the replica was stale and the call must be retried
 */
export async function shelve(
  { connection, replica }: Uses<'connection' | 'replica'>,
  clockMs: number,
): Promise<boolean> {
  const key = config.shelf.key()
  const kv = await connection.get(key)
  const stored = kv && config.shelf.decode(kv.value)
  if (stored?.ok && stored.readOnly) return true
  const shelf = stored?.ok ? stored.value : undefined
  const users = await connection.range(user.prefix(), prefixEnd(user.prefix()), {
    writtenAfter: shelf?.users.revision ?? 0,
    limit: usersUnshelved,
    keysOnly: true,
  })
  const { state } = replica
  if (state.revision < (kv?.modRevision ?? 0) || replica.isOpening()) return false
  const write = async (op: ReturnType<typeof put>) =>
    (await connection.txn({ compare: [unchanged(key, kv?.modRevision ?? 0)], success: [op] })).succeeded
  if (!reaches(state, formatVersions.changes)) return !kv || write(remove(key))

  const nowMs = trustedNowMs({ replica, clock: { now: () => clockMs } })
  if (nowMs === undefined) return true
  const next = shelfFor(state, nowMs)
  const isSame = isDeepStrictEqual(shelvedEvents(state, shelf, nowMs), shelvedEvents(state, next, nowMs))
  // An erased person's username must not remain on the shelf.
  const hasLeft = shelf?.users.usernames.some(name => !next.users.usernames.includes(name))
  return (isSame && !users.more && !hasLeft) || write(put(key, config.shelf.encode(next)))
}

/** Runs shortly after start-up, then hourly, and immediately when a shelved event gets pending work. */
export function keepShelf(options: Uses<'connection' | 'replica' | 'clock' | 'log'>): BackgroundJob {
  const { replica, clock } = options
  const keeping = backgroundJob(options, {
    name: 'shelving',
    does: 'archive old events',
    everyMs: { least: 20_000, most: 40_000 },
    againMs: 5_000,
    work: async () => ((await shelve(options, clock.now())) ? 3_600_000 : 200),
    onClose: replica.onChange(({ events, kinds }) => {
      const { state } = replica
      const shelf = settingOf(state, 'shelf')
      if (!shelf) return
      if (kinds.has(keyspace.terminal.name) && !reaches(state, formatVersions.changes)) return keeping.soon()
      const isShelved = shelvedBy(shelf, clock.now())
      // Another till may have shelved an event that has a new reservation.
      const concerned = kinds.has(config.shelf.name) ? eventsAtWork(state) : events
      const shelved = [...concerned].filter(eventId =>
        isShelved(state.inventories.get(eventId)?.event?.value),
      )
      if (shelved.length === 0) return
      const atWork = eventsAtWork(state)
      if (shelved.some(eventId => atWork.has(eventId))) keeping.soon()
    }),
  })
  return keeping
}
