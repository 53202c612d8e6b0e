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
  LentBlock,
  LogQuestion,
  KioskCollection,
  StoredBasket,
  StoredLostSale,
  StoredPresence,
  StoredTerminal,
} from '../keyspace'
import type { PackedClaims } from './packed-claims'

/** A value and the revision that wrote it: what a transaction compares. */
export interface Versioned<T> {
  value: T
  modRevision: number
}

export interface AreaState {
  area: Versioned<Area> | undefined
  /** @throws Error for an event that is `unloaded`: its places must not pass for free ones */
  readonly claims: PackedClaims
  /** The section that a seated area sells. */
  section?: Section | undefined
}

/** One event with all that is sold for it. `event` may be missing while its areas or claims are already there. */
export interface EventInventory {
  event: Versioned<Event> | undefined
  areas: Map<string, AreaState>
  ticketTypes: Map<string, Versioned<TicketType>>
  /** The event is shelved, and the replica has not read its claims. `Replica.open` reads them. */
  unloaded?: boolean
}

/** A block that frees itself at `releaseAt` (instant). */
export interface TimedBlock {
  releaseAt: string
  modRevision: number
}

/** A reservation that ends at `until` (instant). */
export interface Reservation {
  until: string
  modRevision: number
}

/** Everything this terminal shows, as of `revision`. Only `apply` (projections.ts) writes it. */
export interface ReplicaState {
  revision: number
  inventories: Map<string, EventInventory>
  venues: Map<string, Versioned<Venue>>
  /** By key. */
  sections: Map<string, Versioned<Section>>
  halls: Map<string, Versioned<Hall>>
  /** The versions of all layouts, by key. */
  plans: Map<string, Versioned<PlanVersion>>
  /** Staff, without their hashes. Customers are looked up one at a time. */
  staff: Map<string, UserSummary>
  /** The customers whom a till of 0.10.0 has merged or split, and whose details have not followed yet. */
  unfinishedMerges: Set<string>
  /** The few customers who are promoters, by username. */
  organisers: Map<string, UserSummary & { presenter: string }>
  /** The `passwordMark` of each member of staff, and of each promoter. */
  passwords: Map<string, string>
  /** The `passwordMark` of each PIN that is set, by its owner. */
  pins: Map<string, string>
  /** By key. */
  baskets: Map<string, Versioned<StoredBasket>>
  /** Who moved or freed a basket since this terminal started to watch, by the basket's key. */
  basketEnds: Map<string, BasketEndDetail>
  /** Blocks that free themselves, by the claim's key. */
  timedBlocks: Map<string, TimedBlock>
  /** The blocks that baskets and orders have taken their places from, by the claim's key. */
  lent: Map<string, Versioned<LentBlock>>
  /** Those of these places whose claim has gone. They show as blocked before their block is written again. */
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
    Pick<StoredPresence, 'clock' | 'beat' | 'runsNodes' | 'version' | 'level' | 'notifies'>
  >
  /** What is kept of every terminal that was ever enrolled, by its id. */
  terminals: Map<string, StoredTerminal>
  /** By key. */
  drawers: Map<string, Drawer>
  /** What tills sold and a restored cluster has forgotten, by key. */
  lostSales: Map<string, StoredLostSale>
  /** What the kiosks are selling or printing, or have left to the counter, by order id. */
  pickups: Map<string, KioskCollection>
  /** The kinds that are kept as they are stored: by the kind's name, then by key. */
  kept: Map<string, Map<string, unknown>>
  unreadable: Map<string, UnreadableValue>
}

/** All values of a kind that is `kept`, and has no field of its own in the state, by key. */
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

/** What one batch of changes touched, so that feeds send that and nothing else. */
export interface Touched {
  /** The picture is new: anything may have changed, including keys that the replica does not keep. */
  anew: boolean
  /** The names of the kinds of key that changed. */
  kinds: Set<string>
  /** Events whose row in the list is different now. */
  events: Set<string>
  /** Slots by event and area. */
  slots: Map<string, Map<string, Set<number>>>
  /** Events whose own record, or whose ticket types, were edited. */
  edited: Set<string>
  /** Events whose areas or sections changed: their feeds need a new snapshot. */
  rebuilt: Set<string>
  /** Terminals whose baskets changed. */
  baskets: Set<string>
  /** Keys of orders. */
  orders: Set<string>
  /** Usernames whose records changed. */
  users: Set<string>
  /** Usernames whose notifications changed. */
  inboxes: Set<string>
  /** The orders and users whose emails changed. */
  mail: Set<string>
  /** Keys of subscriptions to events. */
  subscriptions: Set<string>
  presences: Set<string>
  /** Proofs that ask what is shown now, and the lease that their answers hang on. */
  integrityChecks: Map<string, string>
  /** Questions for this till's log, and the leases that their answers hang on. */
  logQuestions: { question: LogQuestion; leaseId: string }[]
  /** Whether the data that a page gets before sign-in changed: people, venue, settings, terminals. */
  welcome: boolean
  /** Whether a hall, or a version of one of its layouts, changed. */
  halls: boolean
  drawers: boolean
  /** Whether what a restore has lost, or brought back, changed. */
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

/** The `detail` of the audit record of a moved or freed basket. `terminalId`: the till that has it now, or freed it. */
export type BasketEndDetail = z.infer<typeof basketEnded> & { byName: string }
