import { hash } from 'node:crypto'
import type { Order } from '#shared/orders/order'
import type { KeyWrite } from '../../../cluster/etcd/model'
import { keyspace, kindOf, type RestoreEpoch, type AggregateTraits } from '../../../data/keyspace'
import { chainHash } from '../../../data/keyspace/audit-chain'
import { orderIdIn, orderIn } from '../../orders'

/** A confirmed transaction, as far as it comes back after a restore. */
export interface JournalledChange extends Pick<RestoreEpoch, 'houseId' | 'eraId' | 'past'> {
  revision: number
  /** When the till heard of it. */
  at: string
  writes: JournalledWrite[]
}

export interface JournalledWrite {
  key: string
  /** Undefined if the key was deleted. */
  value?: string | undefined
  /** The `fingerprint` of what the transaction found. A revision would not do: a replay gives the key a new one. */
  was?: string | undefined
  /** It erases a person, and is carried out whatever the key has by now. */
  erases?: true
}

type ChangePosition = Pick<JournalledChange, 'eraId' | 'revision'>

export const idOf = ({ eraId, revision }: ChangePosition): string =>
  `${eraId}.${String(revision).padStart(16, '0')}`

export function positionOf(changeId: string): ChangePosition {
  const [eraId = '', revision] = changeId.split('.')
  return { eraId, revision: Number(revision) }
}

/** Whether a change is a part of the history that led to this restore epoch, or of the restore epoch itself. */
export const isPartOf = (
  restoreEpoch: Pick<RestoreEpoch, 'eraId' | 'past'>,
  { eraId, revision }: ChangePosition,
): boolean => eraId === restoreEpoch.eraId || revision <= (restoreEpoch.past[eraId] ?? 0)

/** A later release's kind comes back only in the safest way. */
export const comesBack = (key: string): AggregateTraits['comesBack'] => kindOf(key)?.traits.comesBack ?? 'with-trail'

/** A key's value as a journal sees it: a place that is only held counts as free. */
export function lasting(key: string, state: KeyWrite['now']): string | undefined {
  if (comesBack(key) === 'never') return undefined
  return state?.leaseId === undefined || kindOf(key)?.traits.onLease ? state?.value : undefined
}

/** An erasure takes these fields out of an order, also in the journals, so its fingerprint leaves them out. */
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

/** @returns undefined for a transaction that has changed nothing lasting */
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

/** What a replay has deleted for an erasure, also where it found nothing. Another backup may have those keys. */
const erasingIn = (written: readonly KeyWrite[]): JournalledWrite[] =>
  valuesOf({ writes: written.map(({ key, now }) => ({ key, value: now?.value })) }, keyspace.stamp)
    .flatMap(({ erased = [] }) => erased)
    .map(write => ({ ...write, erases: true }))

/** The ids of the changes that this one has replayed, also through earlier replays. */
export const originalsOf = ({ writes }: JournalledChange): string[] =>
  writes.flatMap(({ key }) => keyspace.recovered.parts(key) ?? [])

/** The readable values that a change has put under keys of one kind. */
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
 * The order of a replay. The history that led to the newest restore epoch comes first, by revision. What an earlier
 * restore left behind follows it, so that it cannot push aside what was done since.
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
