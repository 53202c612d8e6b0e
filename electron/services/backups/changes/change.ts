import { hash } from 'node:crypto'
import type { Order } from '#shared/orders/order'
import type { KeyWrite } from '../../../cluster/etcd/model'
import { type AggregateTraits, keyspace, kindOf, type RestoreEpoch } from '../../../data/keyspace'
import { chainHash } from '../../../data/keyspace/audit-chain'
import { orderIdIn, orderIn } from '../../orders'

/** The parts of a committed transaction that are replayed after a restore. */
export interface JournalledChange extends Pick<RestoreEpoch, 'houseId' | 'eraId' | 'past'> {
  revision: number
  /** When the till received the change. */
  at: string
  writes: JournalledWrite[]
}

export interface JournalledWrite {
  key: string
  /** Undefined if the key was deleted. */
  value?: string | undefined
  /** The `fingerprint` of the key's previous value. A revision would not work here, because a replay changes revisions. */
  was?: string | undefined
  /** The write erases a person, and is applied regardless of the key's current value. */
  erases?: true
}

type ChangePosition = Pick<JournalledChange, 'eraId' | 'revision'>

export const idOf = ({ eraId, revision }: ChangePosition): string =>
  `${eraId}.${String(revision).padStart(16, '0')}`

export function positionOf(changeId: string): ChangePosition {
  const [eraId = '', revision] = changeId.split('.')
  return { eraId, revision: Number(revision) }
}

/** Whether a change belongs to this restore epoch or to the history that led to it. */
export const isPartOf = (
  restoreEpoch: Pick<RestoreEpoch, 'eraId' | 'past'>,
  { eraId, revision }: ChangePosition,
): boolean => eraId === restoreEpoch.eraId || revision <= (restoreEpoch.past[eraId] ?? 0)

/** A kind of key from a later release defaults to the safest recovery mode. */
export const comesBack = (key: string): AggregateTraits['comesBack'] =>
  kindOf(key)?.traits.comesBack ?? 'with-trail'

/** A key's value for journalling purposes: a place that is only held counts as available. */
export function lasting(key: string, state: KeyWrite['now']): string | undefined {
  if (comesBack(key) === 'never') return undefined
  return state?.leaseId === undefined || kindOf(key)?.traits.onLease ? state?.value : undefined
}

/** An erasure removes these fields from an order, including in the journals, so the fingerprint excludes them. */
const erasable = new Set(['buyer', 'customerName', 'customerPhone', 'note', 'guestOf', 'erasedAt'])

export const holdsOrder = (key: string): boolean =>
  orderIdIn(key) !== '' || key.startsWith(keyspace.lost.prefix())

export function fingerprint(key: string, value: string | undefined): string | undefined {
  if (value === undefined) return undefined
  return ((holdsOrder(key) && hashWithoutNames(value)) || hash('sha256', value)).slice(0, 16)
}

function hashWithoutNames(value: string): string | undefined {
  try {
    return chainHash(JSON.parse(value, (name, field) => (erasable.has(name) ? undefined : field)))
  } catch {
    return undefined
  }
}

/** @returns undefined if the transaction made no persistent change */
export function changeOf(
  restoreEpoch: RestoreEpoch,
  revision: number,
  at: string,
  written: readonly KeyWrite[],
): JournalledChange | undefined {
  const all = written
    .map(({ key, former, now }) => ({ key, former: lasting(key, former), value: lasting(key, now) }))
    .filter(({ former, value }) => (former ?? value) !== undefined)
  if (all.every(({ former, value }) => former === value)) return undefined
  const erasing = erasingIn(written)
  const erased = new Set(erasing.map(({ key }) => key))
  const writes = all
    .filter(({ key }) => !erased.has(key))
    .map(({ key, former, value }): JournalledWrite => ({ key, value, was: fingerprint(key, former) }))
    .concat(erasing)
  const { houseId, eraId, past } = restoreEpoch
  return { houseId, eraId, past, revision, at, writes }
}

/** The keys that a replay deleted for an erasure. Includes keys that did not exist, since another backup might have them. */
const erasingIn = (written: readonly KeyWrite[]): JournalledWrite[] =>
  valuesOf({ writes: written.map(({ key, now }) => ({ key, value: now?.value })) }, keyspace.stamp)
    .flatMap(({ erased = [] }) => erased)
    .map(write => ({ ...write, erases: true }))

/** The ids of the changes that this one replayed, directly or through earlier replays. */
export const originalsOf = ({ writes }: JournalledChange): string[] =>
  writes.flatMap(({ key }) => keyspace.recovered.parts(key) ?? [])

/** The readable values that a change wrote to keys of one kind. */
export function valuesOf<Value>(
  { writes }: Pick<JournalledChange, 'writes'>,
  kind: { prefix(): string; decode(text: string): { ok: true; value: Value } | { ok: false } },
): Value[] {
  return writes.flatMap(({ key, value }) => {
    const decoded = value && key.startsWith(kind.prefix()) ? kind.decode(value) : undefined
    return decoded?.ok ? [decoded.value] : []
  })
}

export const ordersOf = ({ writes }: JournalledChange): Order[] =>
  writes.flatMap(({ key, value }) => (value && orderIdIn(key) && orderIn({ value })) || [])

/**
 * Sorts changes for replay. The history that led to the newest restore epoch comes first, in revision order. Changes left
 * behind by an earlier restore come last, so that they cannot override newer work.
 */
export function inReplayOrder(changes: readonly JournalledChange[]): JournalledChange[] {
  const sorted = changes.toSorted((a, b) => (idOf(a) < idOf(b) ? -1 : 1))
  const newest = sorted.at(-1)
  if (!newest) return []
  return [
    ...sorted.filter(change => isPartOf(newest, change)),
    ...inReplayOrder(sorted.filter(change => !isPartOf(newest, change))),
  ]
}
