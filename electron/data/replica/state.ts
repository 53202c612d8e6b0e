import type { z } from 'zod'
import type { UnreadableValue } from '#shared/cluster/keyspace-contract'
import type { basketEnded } from '#shared/contract/actions'
import type { Drawer } from '#shared/drawers/shift'
import type { Area, Event, TicketType } from '#shared/events/event'
import type { Hall, PlanVersion } from '#shared/halls/halls'
import type { Section, Venue } from '#shared/halls/venue'
import type { Place } from '#shared/orders/order'
import type { UserSummary } from '#shared/users/contract'
import type {
  KioskCollection,
  LentBlock,
  LogQuestion,
  StoredBasket,
  StoredLostSale,
  StoredPresence,
  StoredTerminal,
} from '../keyspace'
import type { PackedClaims } from './packed-claims'

/** A value and the revision that wrote it, for use in a transaction's compares. */
export interface Versioned<T> {
  value: T
  modRevision: number
}

export interface AreaState {
  area: Versioned<Area> | undefined
  /** @throws Error for an `unloaded` event, so that its places are not mistaken for available ones */
  readonly claims: PackedClaims
  /** The section that a seated area sells. */
  section?: Section | undefined
}

/** One event with its areas, ticket types and claims. The areas or claims may arrive before `event` does. */
export interface EventInventory {
  event: Versioned<Event> | undefined
  areas: Map<string, AreaState>
  ticketTypes: Map<string, Versioned<TicketType>>
  /** The event is shelved, and the replica has not read its claims. `Replica.open` reads them. */
  unloaded?: boolean
}

/** A block that is released automatically at `releaseAt` (an instant). */
export interface TimedBlock {
  releaseAt: string
  modRevision: number
}

/** A reservation that expires at `until` (an instant). */
export interface Reservation {
  until: string
  modRevision: number
}

/** Everything this terminal shows, as of `revision`. Only `apply` (projections.ts) writes it. */
export interface ReplicaState {
  revision: number
  inventories: Map<string, EventInventory>
  venues: Map<string, Versioned<Venue>>
  /** Indexed by etcd key. */
  sections: Map<string, Versioned<Section>>
  halls: Map<string, Versioned<Hall>>
  /** The versions of all layouts, by key. */
  plans: Map<string, Versioned<PlanVersion>>
  /** Staff, without their hashes. Customers are looked up one at a time. */
  staff: Map<string, UserSummary>
  /** Customers whose details have not been moved yet after a merge or split on a 0.10.0 till. */
  unfinishedMerges: Set<string>
  /** The few customers who are promoters, by username. */
  organisers: Map<string, UserSummary & { presenter: string }>
  /** The `passwordMark` of each member of staff, and of each promoter. */
  passwords: Map<string, string>
  /** The `passwordMark` of each PIN that is set, keyed by its owner. */
  pins: Map<string, string>
  /** Indexed by etcd key. */
  baskets: Map<string, Versioned<StoredBasket>>
  /** Who moved or released each basket since this terminal started watching. Indexed by the basket's key. */
  basketEnds: Map<string, BasketEndDetail>
  /** Blocks that are released automatically, indexed by the claim's key. */
  timedBlocks: Map<string, TimedBlock>
  /** The blocks that baskets and orders have taken their places from, indexed by the claim's key. */
  lent: Map<string, Versioned<LentBlock>>
  /** Places that were taken from a block and no longer have a claim. They show as blocked before the block is restored. */
  returning: Map<string, Place>
  /**
   * Orders with reserved places, by key. The value is undefined if only the order's claims are known, or if the order
   * is on an invoice and never expires.
   */
  reservations: Map<string, Reservation | undefined>
  /** `config:*` by key, as parsed JSON. */
  settings: Map<string, unknown>
  /** The last heartbeat of each running terminal. */
  presences: Map<
    string,
    Pick<StoredPresence, 'clock' | 'offsetMs' | 'beat' | 'runsNodes' | 'version' | 'level' | 'notifies'> & {
      host?: string | undefined
    }
  >
  /** The stored record of every terminal that was ever enrolled, by id. */
  terminals: Map<string, StoredTerminal>
  /** Indexed by etcd key. */
  drawers: Map<string, Drawer>
  /** Sales that a restored cluster has lost, indexed by etcd key. */
  lostSales: Map<string, StoredLostSale>
  /** Orders that the kiosks are selling or printing, or have passed to the counter, by order id. */
  pickups: Map<string, KioskCollection>
  /** Values that are kept in their stored form, by kind name and then by key. */
  kept: Map<string, Map<string, unknown>>
  unreadable: Map<string, UnreadableValue>
}

/** All values of a `kept` kind that has no field of its own in the state, indexed by etcd key. */
export const keptOf = <Value>(
  state: Pick<ReplicaState, 'kept'>,
  kind: { name: string; read(kv: never): Value },
): ReadonlyMap<string, Value> => (state.kept.get(kind.name) ?? new Map()) as Map<string, Value>

export function emptyState(): ReplicaState {
  return {
    revision: 0,
    inventories: new Map(),
    venues: new Map(),
    sections: new Map(),
    halls: new Map(),
    plans: new Map(),
    staff: new Map(),
    unfinishedMerges: new Set(),
    organisers: new Map(),
    passwords: new Map(),
    pins: new Map(),
    baskets: new Map(),
    basketEnds: new Map(),
    timedBlocks: new Map(),
    lent: new Map(),
    returning: new Map(),
    reservations: new Map(),
    settings: new Map(),
    presences: new Map(),
    terminals: new Map(),
    drawers: new Map(),
    lostSales: new Map(),
    pickups: new Map(),
    kept: new Map(),
    unreadable: new Map(),
  }
}

/** What one batch of changes affected, so that feeds send only those parts. */
export interface Touched {
  /** A new snapshot was loaded, so anything may have changed, including keys that the replica does not keep. */
  anew: boolean
  /** The names of the kinds of key that changed. */
  kinds: Set<string>
  /** Events whose row in the list has changed. */
  events: Set<string>
  /** Slots by event and area. */
  slots: Map<string, Map<string, Set<number>>>
  /** Events whose record or ticket types were edited. */
  edited: Set<string>
  /** Events whose areas or sections changed: their feeds need a new snapshot. */
  rebuilt: Set<string>
  /** Terminals whose baskets changed. */
  baskets: Set<string>
  /** Keys of orders. */
  orders: Set<string>
  /** How many of those orders were created. */
  newOrders: number
  /** The users whose records changed, as usernames. */
  users: Set<string>
  /** The users whose notifications changed, as usernames. */
  inboxes: Set<string>
  /** The orders and users whose emails changed. */
  mail: Set<string>
  /** Keys of subscriptions to events. */
  subscriptions: Set<string>
  presences: Set<string>
  /** Integrity checks that ask for the current state, with the lease to attach each answer to. */
  integrityChecks: Map<string, string>
  /** Queries for this till's log, with the lease to attach each answer to. */
  logQuestions: { question: LogQuestion; leaseId: string }[]
  /** Whether anything that a page gets before sign-in has changed: people, venue, settings or terminals. */
  welcome: boolean
  /** Whether a hall, or a version of one of its layouts, changed. */
  halls: boolean
  drawers: boolean
  /** Whether there was a change to the data that a restore lost or recovered. */
  lostSales: boolean
  unreadable: boolean
}

export function nothingTouched(): Touched {
  return {
    anew: false,
    kinds: new Set(),
    events: new Set(),
    slots: new Map(),
    edited: new Set(),
    rebuilt: new Set(),
    baskets: new Set(),
    orders: new Set(),
    newOrders: 0,
    users: new Set(),
    inboxes: new Set(),
    mail: new Set(),
    subscriptions: new Set(),
    presences: new Set(),
    integrityChecks: new Map(),
    logQuestions: [],
    welcome: false,
    halls: false,
    drawers: false,
    lostSales: false,
    unreadable: false,
  }
}

/** The audit record's `detail` for a moved or released basket. `terminalId` is the till that took or released it. */
export type BasketEndDetail = z.infer<typeof basketEnded> & { byName: string }
