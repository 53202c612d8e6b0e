import type { Connection, KeyValueChange } from '../../cluster/etcd/model'
import { eventOfPlace, shelvedIn, shelvedKinds } from './shelf'
import type { ReplicaState, Touched } from './state'

/** How many events are read concurrently. */
const readAtOnce = 8
const againAfterMs = 1_000

interface OpeningOptions {
  connection: Connection
  state(): ReplicaState
  now(): number
  /** Applies all claims of an unloaded event. */
  onRead(eventId: string, changes: Iterable<KeyValueChange>): void
}

/**
 * Loads a shelved event when it is requested or unshelved, or when its places change. The event stays loaded until the
 * till exits.
 */
export function createOpening({ connection, state, now, onRead }: OpeningOptions) {
  const opened = new Set<string>()
  /** The events being read, with the changes that the watch has delivered during the read. */
  const reading = new Map<string, { meanwhile: KeyValueChange[]; done: Promise<void> }>()
  let isClosed = false
  const isUnloaded = (eventId: string) => state().inventories.get(eventId)?.unloaded === true

  /** A read is never older than the replica. If it is newer, the watch replays some changes and reaches the same state. */
  async function read(eventId: string, meanwhile: readonly KeyValueChange[]): Promise<void> {
    const picture = state()
    const newest = new Map<string, KeyValueChange>()
    let revision: number | undefined
    for (const kind of shelvedKinds)
      for await (const page of connection.pages(kind.prefix(eventId), { revision })) {
        revision = page.revision
        for (const kv of page.kvs)
          newest.set(kv.key, { type: 'put', key: kv.key, kv, revision: kv.modRevision })
      }
    if (picture !== state()) return
    for (const change of meanwhile) if (change.revision > (revision ?? 0)) newest.set(change.key, change)
    onRead(eventId, newest.values())
  }

  async function openOne(eventId: string): Promise<void> {
    opened.add(eventId)
    while (isUnloaded(eventId)) {
      if (!reading.has(eventId)) {
        const meanwhile: KeyValueChange[] = []
        const done = read(eventId, meanwhile).finally(() => reading.delete(eventId))
        reading.set(eventId, { meanwhile, done })
      }
      await reading.get(eventId)?.done
    }
  }

  async function open(eventIds: Iterable<string>): Promise<void> {
    const left = [...eventIds].filter(isUnloaded)
    const reader = async () => {
      for (let eventId = left.pop(); eventId !== undefined; eventId = left.pop()) await openOne(eventId)
    }
    if (left.length > 0) await Promise.all(Array.from({ length: readAtOnce }, reader))
  }

  function openSoon(eventIds: readonly string[]): void {
    for (const eventId of eventIds) opened.add(eventId)
    open(eventIds).catch(() => isClosed || setTimeout(() => openSoon(eventIds), againAfterMs).unref())
  }

  return {
    /** Whether the event might be in use, in which case a new snapshot must load it. */
    isInUse: (eventId: string) =>
      opened.has(eventId) || (state().inventories.has(eventId) && !isUnloaded(eventId)),
    open,
    /** Whether an event is waiting to be loaded. */
    isBusy: () => [...opened].some(isUnloaded),
    /** @returns whether the change affects a place in an unloaded event. Such a change is applied when the event is loaded. */
    holdsBack(change: KeyValueChange): boolean {
      const eventId = eventOfPlace(change.key)
      if (eventId === undefined || !isUnloaded(eventId)) return false
      reading.get(eventId)?.meanwhile.push(change)
      if (!reading.has(eventId)) openSoon([eventId])
      return true
    },
    /** Loads the events that these changes have unshelved. */
    follow({ kinds, edited }: Touched): void {
      if (!kinds.has('config') && edited.size === 0) return
      const { inventories } = state()
      const isShelved = shelvedIn(state(), now())
      const eventIds = [...(kinds.has('config') ? inventories.keys() : edited)]
      openSoon(eventIds.filter(id => isUnloaded(id) && !isShelved(inventories.get(id)?.event?.value)))
    },
    close() {
      isClosed = true
    },
  }
}
