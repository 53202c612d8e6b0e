import type { Drawer } from '#shared/drawers/shift'
import { type ClaimState, slotState } from '#shared/selling/occupancy'
import type { KeyValue, KeyValueChange } from '../../cluster/etcd/model'
import {
  type Claim,
  isOfLaterKind,
  type KioskCollection,
  keyspace,
  kindAndParts,
  type LogQuestion,
  passwordMark,
  presenterIn,
  type StoredBasket,
  type StoredLostSale,
  type StoredPresence,
  type StoredTerminal,
  type User,
} from '../keyspace'
import { noteBasketEnd, noteMovedFrom } from './basket-ends'
import { noteClaim, noteOrder } from './ends'
import { areaOf, forgetAreaWhenEmpty, forgetWhenEmpty, inventoryOf } from './inventories'
import { growTo, setSlot } from './packed-claims'
import { planOf, sectionOf } from './seating'
import type { ReplicaState, Touched } from './state'
import { noteLent, showUnclaimed } from './unclaimed'

/**
 * How each kind of key is applied to the state. `put` receives the parsed value, or undefined if the stored text is
 * unreadable. `remove` receives the parts of a deleted key. Both are deterministic, so the same changes always produce
 * the same state.
 */
interface Projection {
  put(state: ReplicaState, parts: string[], value: unknown, kv: KeyValue, touched: Touched): void
  remove(state: ReplicaState, parts: string[], key: string, touched: Touched): void
}

/** Applies one change to `state`, and records what it affected in `touched`. */
export function apply(state: ReplicaState, change: KeyValueChange, touched: Touched): void {
  state.revision = Math.max(state.revision, change.revision)
  const { kind, parts } = kindAndParts(change.key) ?? { parts: [] }
  const projection = kind && (projections[kind.name] ?? (kind.traits.kept ? asStored : undefined))
  if (state.unreadable.size > 0 && state.unreadable.delete(change.key)) touched.unreadable = true
  if (kind) touched.kinds.add(kind.name)
  if (kind === keyspace.conflict || kind === keyspace.era) touched.lostSales = true
  if (kind === keyspace.user) touched.users.add(parts[0] ?? '')
  if (kind === keyspace.order) touched.orders.add(change.key)
  if (kind === keyspace.mail) touched.mail.add(parts[0] ?? '')
  if (change.type === 'delete') {
    if (kind === keyspace.order) state.reservations.delete(change.key)
    projection?.remove(state, parts, change.key, touched)
    return
  }
  if (kind === keyspace.order) noteOrder(state, change.kv)
  if (kind === keyspace.order && change.kv.createRevision === change.kv.modRevision) touched.newOrders += 1
  if (kind === keyspace.audit) noteBasketEnd(state, change.kv.value)
  if (kind ? !projection && kind.isWhole(change.kv.value) : isOfLaterKind(change.kv.value)) return
  const decoded = kind?.decode(change.kv.value) ?? {
    ok: false as const,
    problem: 'unknown-key' as const,
    detail: 'no kind of key has this name',
  }
  if (!decoded.ok) {
    const { problem, detail } = decoded
    state.unreadable.set(change.key, { key: change.key, revision: change.revision, problem, detail })
    touched.unreadable = true
  }
  if (kind === keyspace.basket && decoded.ok) noteMovedFrom(state.basketEnds, decoded.value as StoredBasket)
  projection?.put(state, parts, decoded.ok ? decoded.value : undefined, change.kv, touched)
}

/** A projection that keeps a record in a map, and removes the record if it becomes unreadable. */
function record<T>(
  into: (state: ReplicaState, parts: string[], key: string) => { map: Map<string, T>; at: string },
  keep: (value: never, kv: KeyValue) => T,
  touch: (state: ReplicaState, parts: string[], touched: Touched) => void,
): Projection {
  return {
    put(state, parts, value, kv, touched) {
      const { map, at } = into(state, parts, kv.key)
      if (value === undefined) map.delete(at)
      else map.set(at, keep(value as never, kv))
      touch(state, parts, touched)
    },
    remove(state, parts, key, touched) {
      const { map, at } = into(state, parts, key)
      map.delete(at)
      touch(state, parts, touched)
    },
  }
}

const versioned = <T>(value: T, kv: KeyValue) => ({ value, modRevision: kv.modRevision })
const touchWelcome = (_state: ReplicaState, _parts: string[], touched: Touched) => {
  touched.welcome = true
}

const touchDrawers = (_state: ReplicaState, _parts: string[], touched: Touched) => {
  touched.drawers = true
}

const touchHalls = (_state: ReplicaState, _parts: string[], touched: Touched) => {
  touched.halls = true
}

/** The default projection for a `kept` kind. Read the values with `keptOf`. */
const asStored = record(
  ({ kept }, _, key) => {
    const name = key.slice(0, key.indexOf(':'))
    if (!kept.has(name)) kept.set(name, new Map())
    return { map: kept.get(name) ?? new Map<string, unknown>(), at: key }
  },
  value => value as unknown,
  () => {},
)

const projections: Partial<Record<string, Projection>> = {
  [keyspace.venue.name]: record(
    (s, [venueId = '']) => ({ map: s.venues, at: venueId }),
    versioned,
    touchWelcome,
  ),
  [keyspace.section.name]: record(
    (s, _, key) => ({ map: s.sections, at: key }),
    versioned,
    (state, [venueId, sectionId], touched) => {
      for (const [eventId, inventory] of state.inventories)
        for (const kept of inventory.areas.values()) {
          const area = kept.area?.value
          if (area?.kind !== 'seated' || area.venueId !== venueId || area.sectionId !== sectionId) continue
          kept.section = sectionOf(state, area)
          touchRebuilt(touched, eventId)
        }
    },
  ),
  [keyspace.hall.name]: record((s, [hallId = '']) => ({ map: s.halls, at: hallId }), versioned, touchHalls),
  [keyspace.plan.name]: record((s, _, key) => ({ map: s.plans, at: key }), versioned, touchHalls),
  [keyspace.event.name]: {
    put(state, [eventId = ''], value, kv, touched) {
      const inventory = inventoryOf(state, eventId)
      const planNow = () => inventory.event && planOf(state, inventory.event.value)
      const before = planNow()
      inventory.event = value === undefined ? undefined : versioned(value as never, kv)
      if (planNow() !== before) touchRebuilt(touched, eventId)
      touchEdited(touched, eventId)
    },
    remove(state, [eventId = ''], _key, touched) {
      inventoryOf(state, eventId).event = undefined
      forgetWhenEmpty(state, eventId)
      touchEdited(touched, eventId)
    },
  },
  [keyspace.ticketType.name]: {
    put(state, [eventId = '', type = ''], value, kv, touched) {
      const { ticketTypes } = inventoryOf(state, eventId)
      if (value === undefined) ticketTypes.delete(type)
      else ticketTypes.set(type, versioned(value as never, kv))
      touchEdited(touched, eventId)
    },
    remove(state, [eventId = '', type = ''], _key, touched) {
      inventoryOf(state, eventId).ticketTypes.delete(type)
      forgetWhenEmpty(state, eventId)
      touchRebuilt(touched, eventId)
    },
  },
  [keyspace.area.name]: {
    put(state, [eventId = '', areaId = ''], value, kv, touched) {
      const kept = areaOf(state, eventId, areaId)
      kept.area = value === undefined ? undefined : versioned(value as never, kv)
      kept.section = kept.area && sectionOf(state, kept.area.value)
      if (!inventoryOf(state, eventId).unloaded) growTo(kept.claims, kept.area?.value.capacity ?? 0)
      touchRebuilt(touched, eventId)
    },
    remove(state, [eventId = '', areaId = ''], _key, touched) {
      const kept = areaOf(state, eventId, areaId)
      kept.area = undefined
      kept.section = undefined
      forgetAreaWhenEmpty(state, eventId, areaId)
      touchRebuilt(touched, eventId)
    },
  },
  [keyspace.claim.name]: {
    put(state, [eventId = '', areaId = '', slot = ''], value, kv, touched) {
      const claim = value as Claim | undefined
      noteClaim(state, kv, claim)
      if (state.returning.size > 0) state.returning.delete(kv.key)
      // An unreadable claim is still a claim, so the slot is not available.
      const shown = claim ? shownAs[claim.state] : slotState.blocked
      const by = claim?.state === 'hold' ? claim.terminalId : claim?.state === 'block' ? claim : undefined
      setSlot(areaOf(state, eventId, areaId).claims, Number(slot), shown, by)
      touchSlot(touched, eventId, areaId, Number(slot))
    },
    remove(state, [eventId = '', areaId = '', slot = ''], key, touched) {
      if (state.timedBlocks.size > 0) state.timedBlocks.delete(key)
      showUnclaimed(state, key, { eventId, areaId, slot: Number(slot) })
      touchSlot(touched, eventId, areaId, Number(slot))
    },
  },
  [keyspace.lent.name]: {
    put(state, [eventId = '', areaId = '', slot = ''], value, kv, touched) {
      noteLent(
        state,
        { eventId, areaId, slot: Number(slot) },
        value ? versioned(value as never, kv) : undefined,
      )
      touchSlot(touched, eventId, areaId, Number(slot))
    },
    remove(state, [eventId = '', areaId = '', slot = ''], _key, touched) {
      noteLent(state, { eventId, areaId, slot: Number(slot) }, undefined)
      touchSlot(touched, eventId, areaId, Number(slot))
    },
  },
  [keyspace.basket.name]: record(
    (s, _, key) => ({ map: s.baskets, at: key }),
    versioned,
    (_, [terminalId = ''], touched) => touched.baskets.add(terminalId),
  ),
  [keyspace.user.name]: {
    put(state, [username = ''], value, _kv, touched) {
      const user = value as User | undefined
      const presenter = user && presenterIn(user)
      if (!user || user.role === 'customer') forgetUser(state, username)
      if (user?.mergedInto !== user?.gave?.to) state.unfinishedMerges.add(username)
      if (user && (user.role !== 'customer' || presenter)) {
        const { name, email, role, state: userState, passwordHash, pinHash, language } = user
        const summary = { username, name, email, role, state: userState, language }
        if (presenter) state.organisers.set(username, { ...summary, presenter })
        else state.staff.set(username, summary)
        state.passwords.set(username, passwordMark(passwordHash))
        if (pinHash) state.pins.set(username, passwordMark(pinHash))
        else state.pins.delete(username)
      }
      touched.welcome = true
    },
    remove(state, [username = ''], _key, touched) {
      forgetUser(state, username)
      touched.welcome = true
    },
  },
  [keyspace.presence.name]: record(
    (s, [terminalId = '']) => ({ map: s.presences, at: terminalId }),
    ({
      folder,
      clock,
      offsetMs,
      beat,
      runsNodes,
      version,
      level: formatVersion,
      notifies,
    }: StoredPresence) => ({
      host: folder.split(':')[0],
      clock,
      offsetMs,
      beat,
      runsNodes,
      version,
      level: formatVersion,
      notifies,
    }),
    (_, [terminalId = ''], touched) => touched.presences.add(terminalId),
  ),
  // Snapshots omit integrity checks, because a new snapshot cannot show what the till displayed when the check was
  // requested.
  [keyspace.proof.name]: {
    put(_state, [proofId = ''], _value, { leaseId }, touched) {
      if (leaseId !== undefined) touched.integrityChecks.set(proofId, leaseId)
    },
    remove() {},
  },
  // Notifications and subscriptions are not kept in the replica, but read on demand.
  [keyspace.inbox.name]: {
    put: (_state, [username = ''], _value, _kv, touched) => void touched.inboxes.add(username),
    remove: (_state, [username = ''], _key, touched) => void touched.inboxes.add(username),
  },
  [keyspace.notification.name]: {
    put: (_state, _parts, _value, { key }, touched) => void touched.subscriptions.add(key),
    remove: (_state, _parts, key, touched) => void touched.subscriptions.add(key),
  },
  [keyspace.logQuestion.name]: {
    put(_state, _parts, question, { leaseId }, touched) {
      if (question && leaseId) touched.logQuestions.push({ question: question as LogQuestion, leaseId })
    },
    remove() {},
  },
  [keyspace.terminal.name]: record(
    (s, [terminalId = '']) => ({ map: s.terminals, at: terminalId }),
    value => value as StoredTerminal,
    touchWelcome,
  ),
  [keyspace.drawer.name]: record(
    (s, _, key) => ({ map: s.drawers, at: key }),
    value => value as Drawer,
    touchDrawers,
  ),
  [keyspace.lost.name]: record(
    (s, _, key) => ({ map: s.lostSales, at: key }),
    value => value as StoredLostSale,
    (_state, _parts, touched) => {
      touched.lostSales = true
    },
  ),
  [keyspace.pickup.name]: record(
    (s, [orderId = '']) => ({ map: s.pickups, at: orderId }),
    value => value as KioskCollection,
    () => {},
  ),
  config: record(
    (s, _, key) => ({ map: s.settings, at: key }),
    value => value as unknown,
    (state, [name = ''], touched) => {
      touched.welcome = true
      // Every inventory includes the price types and the kinds of hold.
      if ([keyspace.config.priceTypes.key(), keyspace.config.holds.key()].includes(`config:${name}`))
        for (const eventId of state.inventories.keys()) touched.rebuilt.add(eventId)
    },
  ),
}

const shownAs: Record<Claim['state'], ClaimState> = {
  hold: slotState.held,
  reservation: slotState.reserved,
  sale: slotState.sold,
  block: slotState.blocked,
}

function forgetUser(
  { staff, organisers: promoters, passwords, pins, unfinishedMerges }: ReplicaState,
  username: string,
): void {
  unfinishedMerges.delete(username)
  staff.delete(username)
  promoters.delete(username)
  passwords.delete(username)
  pins.delete(username)
}

function touchEdited(touched: Touched, eventId: string): void {
  touched.events.add(eventId)
  touched.edited.add(eventId)
}

function touchRebuilt(touched: Touched, eventId: string): void {
  touched.events.add(eventId)
  touched.rebuilt.add(eventId)
}

function touchSlot(touched: Touched, eventId: string, areaId: string, slot: number): void {
  touched.events.add(eventId)
  const areas = touched.slots.get(eventId) ?? new Map<string, Set<number>>()
  touched.slots.set(eventId, areas)
  const slots = areas.get(areaId) ?? new Set()
  areas.set(areaId, slots.add(slot))
}
