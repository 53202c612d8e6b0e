import type { UnreadableValue } from '#shared/cluster/keyspace-contract'
import type { EventSummary, Inventory, InventoryChange } from '#shared/events/contract'
import { ClusterFailure, type Connection, type KeyValueChange } from '../../cluster/etcd/model'
import { type Mirror, type MirrorState, type MirrorTarget, mirror } from '../../cluster/etcd/watch'
import type { Log } from '../../platform/logging/log'
import { keepBasketEnds } from './basket-ends'
import { Feed } from './feed'
import { readFirst, readNext } from './first-reading'
import { beginLoading, inventoryOf } from './inventories'
import { createOpening } from './opening'
import { apply } from './projections'
import { createEventSearch, type EventQuery } from './search'
import { emptyState, nothingTouched, type ReplicaState, type Touched } from './state'
import { inventoryChange, inventoryView, listedEvent, summarise } from './views'

export { type ObservableState, toldState } from '../../platform/told-state'
export { withEventsNow } from './as-now'
export { availabilityIn } from './availability'
export { takenIn, unloadedUntil } from './counts'
export { placeIn } from './event-place'
export { Feed, type FeedItem } from './feed'
export { codeKeysOf, locksIn } from './locks'
export { conflictsIn, lostSalesIn, missingSalesIn, restoreEpochIn } from './missing-sales'
export { hasFreePlace, priceFromMinor, publishedLeft } from './on-offer'
export { freeSlots, stateOf } from './packed-claims'
export { type PlaceFound, placeAt, type RequiredPlace, rivalsOf, typesSelling } from './places'
export { planOf, sectionOf, stagesOf } from './seating'
export { type ArchiveBoundary, loadedEvents, shelvedBy } from './shelf'
export { rivalSlots, shownState, shownText } from './shown-slots'
export type { AreaState, BasketEndDetail, EventInventory, ReplicaState, Touched, Versioned } from './state'
export { keptOf } from './state'
export {
  audienceRulesOf,
  drawerRulesOf,
  holdRulesOf,
  ownMethodsOf,
  publicLink,
  settingOf,
  shopLink,
  venueCharges,
  venueCurrency,
  venueFormatVersion,
} from './venue-settings'
export { capacityOf, eventRow, inventoryView, listedEvent, summarise, venueOf } from './views'

/** How long an inventory with no viewers is kept up to date, so that a returning page can resume. */
const idleInventoryMs = 60_000
/** A watch delivers a revision in milliseconds, and a broken watch reopens within seconds. */
const reachedWithinMs = 10_000

/** This terminal's live copy of the cluster. It supplies everything shown on screen, but is never the basis for a decision. */
export interface Replica {
  readonly state: Readonly<ReplicaState>
  readonly epoch: string
  /** Settles when the first snapshot is complete. */
  readonly ready: Promise<void>
  readonly events: Feed<{ events: EventSummary[] }, { changed: EventSummary[]; removed: string[] }>
  readonly unreadable: Feed<{ values: UnreadableValue[] }, { values: UnreadableValue[] }>
  /**
   * Loads any of these events that are shelved. Call it before reading the places of an event that may have ended long
   * ago.
   * @throws ClusterFailure
   */
  open(eventIds: Iterable<string>): Promise<void>
  /** Whether an event is being loaded, in which case the state may be missing its reservations. */
  isOpening(): boolean
  /** The live inventory of a loaded event, or undefined if there is no such event. */
  inventory(eventId: string): Feed<Inventory, InventoryChange> | undefined
  /** `why` holds the words that matched in each event, if the list does not show them. */
  search(query: EventQuery): { eventIds: string[]; why: Record<string, string> }
  /** Called after every batch of changes and every new snapshot. @returns a function that removes the listener. */
  onChange(listener: (touched: Touched, revision: number) => void): () => void
  /**
   * Resolves once the replica has reached `revision`. A till waits here before retrying a sale, and cannot sell anything
   * else in the meantime.
   * @throws ClusterFailure `unavailable` if the wait takes more than a few seconds
   */
  reached(revision: number): Promise<void>
  readonly watching: MirrorState
  close(): void
}

/** Starts mirroring immediately. The state is empty until `ready` resolves. */
export function createReplica(options: { connection: Connection; log: Log; now: () => number }): Replica {
  const { connection, log, now } = options
  let state = emptyState()
  let epoch = ''
  const listeners = new Set<(touched: Touched, revision: number) => void>()
  const search = createEventSearch()
  const inventories = new Map<string, Feed<Inventory, InventoryChange>>()
  const askedAt = new Map<string, number>()
  let firstPicture = () => {}
  const ready = new Promise<void>(resolve => {
    firstPicture = resolve
  })

  const at = <T>(value: T) => ({ epoch, revision: state.revision, value })
  const rows = () => [...state.inventories.values()].flatMap(inventory => summarise(inventory, now()) ?? [])
  const events = new Feed<{ events: EventSummary[] }, { changed: EventSummary[]; removed: string[] }>(() =>
    at({ events: rows() }),
  )
  const problems = () => ({ values: [...state.unreadable.values()] })
  const unreadable = new Feed<{ values: UnreadableValue[] }, { values: UnreadableValue[] }>(() =>
    at(problems()),
  )

  /** Builds a new state from a snapshot while the old one is still shown. The raw keys are not kept. */
  const beginPicture = (): MirrorTarget => {
    const next = emptyState()
    const touched = { ...nothingTouched(), anew: true }
    return {
      take(kvs) {
        for (const kv of kvs) apply(next, { type: 'put', key: kv.key, kv, revision: kv.modRevision }, touched)
        // A new snapshot replaces all slots, so there is no need to list them.
        touched.slots.clear()
      },
      others: async () => readNext(next, opening.isInUse, now()),
      done(snapshot) {
        next.revision = snapshot.revision
        showPicture(next, snapshot.clusterId, touched)
      },
    }
  }

  const showPicture = (next: ReplicaState, clusterId: string, touched: Touched) => {
    // A till whose last basket has ended in the meantime does not appear in the new snapshot's baskets.
    for (const { value } of state.baskets.values()) touched.baskets.add(value.terminalId)
    if (clusterId === epoch) keepBasketEnds(next.basketEnds, state.basketEnds)
    state = next
    epoch = clusterId
    search.clear()
    for (const [eventId, inventory] of state.inventories)
      if (!inventory.unloaded) search.update(eventId, inventory)
    events.startOver()
    unreadable.startOver()
    for (const [eventId, feed] of inventories) restartInventory(eventId, feed)
    firstPicture()
    for (const listener of listeners) listener(touched, state.revision)
  }

  const takeChanges = (revision: number, changes: readonly KeyValueChange[]) => {
    const touched = nothingTouched()
    for (const change of changes) if (!opening.holdsBack(change)) apply(state, change, touched)
    state.revision = revision
    opening.follow(touched)
    publishRows(touched, revision)
    for (const [eventId, feed] of inventories) {
      if (touched.rebuilt.has(eventId)) restartInventory(eventId, feed)
      else {
        const change = inventoryChange(state, eventId, touched)
        if (change) feed.publish(revision, change)
      }
    }
    if (touched.unreadable) unreadable.publish(revision, problems())
    for (const listener of listeners) listener(touched, revision)
  }

  const takeOpened = (eventId: string, changes: Iterable<KeyValueChange>) => {
    const { revision } = state
    const touched = nothingTouched()
    beginLoading(inventoryOf(state, eventId))
    for (const change of changes) apply(state, change, touched)
    state.revision = revision
    touched.slots.clear()
    // The event list changes only if the event is listed again.
    if (listedEvent(state.inventories.get(eventId), now())) {
      search.update(eventId, state.inventories.get(eventId))
      events.startOver()
    }
    if (touched.unreadable) unreadable.startOver()
    inventories.get(eventId)?.startOver()
    for (const listener of listeners) listener(touched, revision)
  }

  const opening = createOpening({ connection, state: () => state, now, onRead: takeOpened })

  const publishRows = (touched: Touched, revision: number) => {
    if (touched.events.size === 0) return
    for (const eventId of touched.edited) search.update(eventId, state.inventories.get(eventId))
    if (!events.isWanted) return events.skip(revision)
    const changed: EventSummary[] = []
    const removed: string[] = []
    for (const eventId of touched.events) {
      const row = summarise(state.inventories.get(eventId), now())
      if (row) changed.push(row)
      else removed.push(eventId)
    }
    events.publish(revision, { changed, removed })
  }

  /** A deleted event has no inventory to show. Its feed goes quiet, and the event list reports the removal. */
  const restartInventory = (eventId: string, feed: Feed<Inventory, InventoryChange>) => {
    if (inventoryView(state, eventId)) feed.startOver()
  }

  const forgetIdleInventories = () => {
    for (const [eventId, feed] of inventories) {
      if (feed.readerCount > 0 || now() - (askedAt.get(eventId) ?? 0) < idleInventoryMs) continue
      inventories.delete(eventId)
      askedAt.delete(eventId)
    }
  }

  const mirrored: Mirror = mirror({
    connection,
    prefix: '',
    snapshotPrefixes: readFirst,
    log,
    onSnapshot: beginPicture,
    onChanges: takeChanges,
    onState: () => {},
  })

  return {
    get state() {
      return state
    },
    get epoch() {
      return epoch
    },
    get watching() {
      return mirrored.state
    },
    ready,
    events,
    unreadable,
    open: opening.open,
    isOpening: opening.isBusy,
    inventory(eventId) {
      askedAt.set(eventId, now())
      const known = inventories.get(eventId)
      if (known) return known
      const first = inventoryView(state, eventId)
      if (!first) return undefined
      forgetIdleInventories()
      const feed = new Feed<Inventory, InventoryChange>(() => at(inventoryView(state, eventId) ?? first))
      inventories.set(eventId, feed)
      return feed
    },
    search(query) {
      const eventIds = search.find(
        state,
        query,
        eventId => summarise(state.inventories.get(eventId), now())?.left ?? 0,
        now(),
      )
      return { eventIds, why: search.why(state, query.text, eventIds) }
    },
    onChange(listener) {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
    reached(revision) {
      if (state.revision >= revision) return Promise.resolve()
      return new Promise<void>((resolve, reject) => {
        const end = (settle: () => void) => {
          stop()
          clearTimeout(limit)
          settle()
        }
        const stop = this.onChange((_, current) => {
          if (current >= revision) end(resolve)
        })
        const limit = setTimeout(() => {
          const behind = `The watch has not brought revision ${revision} in ${reachedWithinMs} ms`
          end(() => reject(new ClusterFailure('unavailable', behind)))
        }, reachedWithinMs)
      })
    },
    close() {
      opening.close()
      mirrored.close()
    },
  }
}
