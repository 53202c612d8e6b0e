import type { Order } from '#shared/orders/order'
import { readKeys } from '../../../cluster/etcd/read-keys'
import { keyspace, kindAndParts, mailKey, type RestoreEpoch } from '../../../data/keyspace'
import type { Uses } from '../../../terminal/uses'
import { type Erased, erasedAmong, isNamed, withoutErasedNames } from '../../customers'
import { orderIn, orderKey } from '../../orders'
import {
  fingerprint,
  holdsOrder,
  idOf,
  isPartOf,
  type JournalledChange,
  type JournalledWrite,
  ordersOf,
  originalsOf,
  valuesOf,
} from './change'

const { user, email, audit, mail, outbox } = keyspace

/** Who was erased, according to the cluster and to a journal. */
export interface Forgotten extends Erased {
  /**
   * What remains under each erased username. A user-chosen username leaves no record and can be taken by someone else, so
   * its data is erased only up to the changes in `until`.
   */
  left: Map<string, { record?: string | undefined; until?: JournalEnd[] }>
  /** When each order was erased. Rewriting a journal gives an order's earlier states a later time, so the earliest counts. */
  erasedAtMs: Map<string, number>
  deletedMail: Set<string>
}

/** A change's position in its own history, and the id of the original change. */
type JournalEnd = Pick<JournalledChange, 'eraId' | 'past' | 'revision'> & { origin: string }

const originOf = (change: JournalledChange): string => originalsOf(change).sort()[0] ?? idOf(change)

function endAt(change: JournalledChange): JournalEnd {
  const { eraId, past, revision } = change
  return { eraId, past, revision, origin: originOf(change) }
}

/** Comparing ids is not enough, because a replayed erasure has a newer id than the changes that followed the original. */
const isUpTo = (change: JournalledChange, end: JournalEnd): boolean =>
  originOf(change) <= end.origin || (isPartOf(end, change) && idOf(change) <= idOf(end))

export async function forgottenIn(
  parts: Uses<'connection' | 'clock'>,
  restoreEpoch: RestoreEpoch,
  changes: AsyncIterable<JournalledChange> | Iterable<JournalledChange>,
): Promise<Forgotten> {
  const among = { usernames: new Set<string>(), orderIds: new Set<string>() }
  const left: Forgotten['left'] = new Map()
  const erasedAtMs = new Map<string, number>()
  const deletedMail = new Set<string>()
  function noteErasure({ orderId, erasedAt }: Partial<Order> = {}): void {
    if (orderId && erasedAt)
      erasedAtMs.set(
        orderId,
        Math.min(Date.parse(erasedAt), erasedAtMs.get(orderId) ?? Number.POSITIVE_INFINITY),
      )
  }
  /** Every customer that has existed in the cluster, with their last change. Any that are now missing were erased. */
  const had = new Map<string, JournalEnd>()
  const forgetUpTo = (username: string, end: JournalEnd) =>
    left.set(username, { until: [...(left.get(username)?.until ?? []), end] })
  for await (const change of changes) {
    for (const one of ordersOf(change)) {
      noteErasure(one)
      if (isNamed(one)) among.orderIds.add(one.orderId)
      if (one.buyer) among.usernames.add(one.buyer)
    }
    for (const { username, role } of valuesOf(change, user))
      if (role === 'customer' && isPartOf(restoreEpoch, change)) had.set(username, endAt(change))
    const isErasure = valuesOf(change, audit).some(({ action }) => action === 'customer-erased')
    for (const { key, value, erases } of change.writes) {
      const owner = ownerOf(key)
      if (owner === undefined) continue
      among.usernames.add(owner)
      if (value === undefined && mail.parts(key)) deletedMail.add(key)
      if (!user.parts(key)) among.orderIds.add(owner)
      else if (value?.includes('"erasedAt":')) left.set(owner, { record: value })
      else if ((isErasure || erases) && value === undefined) forgetUpTo(owner, endAt(change))
    }
  }
  const { moment, usernames, orderIds } = await erasedAmong(parts, among)
  for (const kv of (await readKeys(parts.connection, [...orderIds].map(orderKey))).values())
    noteErasure(orderIn(kv))
  const records = await readKeys(
    parts.connection,
    [...usernames, ...had.keys()].map(one => user.key(one)),
  )
  for (const username of usernames) left.set(username, { record: records.get(user.key(username))?.value })
  for (const [username, end] of had) if (!records.has(user.key(username))) forgetUpTo(username, end)
  const forGood = [...left].flatMap(([username, { record }]) => (record ? username : []))
  for (const orderId of erasedAtMs.keys()) orderIds.add(orderId)
  return { moment, left, usernames: new Set(forGood), orderIds, erasedAtMs, deletedMail }
}

/** The username that a personal key belongs to, or the order id for an order's email. */
function ownerOf(key: string): string | undefined {
  const { kind, parts = [] } = kindAndParts(key) ?? {}
  if (kind === outbox) return parts[2]
  return kind === user || kind?.traits.person === 'in-key' ? parts[0] : undefined
}

/**
 * Whether a key belongs to an email that was queued after its order was erased, as when the holder asks for the tickets
 * again. Clocks can differ, so an email that an erasure has deleted never counts.
 */
function isOfLaterMail(key: string, change: JournalledChange, forgotten: Forgotten): boolean {
  const [about = '', mailId] = outbox.parts(key)?.slice(2) ?? mail.parts(key) ?? []
  const message = valuesOf(change, mail).find(one => one.about === about && one.mailId === mailId)
  if (!message || forgotten.deletedMail.has(mailKey(message))) return false
  return Date.parse(message.queuedAt) > (forgotten.erasedAtMs.get(about) ?? Number.POSITIVE_INFINITY)
}

/** The key used in a write that releases an erased person's address without revealing the address. `was` identifies the owner. */
export const someAddress = email.prefix()

/** Strips the data of erased people from a change. The result can still be replayed onto a backup from any time. */
export function withoutForgotten<Line extends JournalledChange>(change: Line, forgotten: Forgotten): Line {
  const leftOf = (username = '') => {
    const left = forgotten.left.get(username)
    return left && (left.until === undefined || left.until.some(end => isUpTo(change, end)))
      ? left
      : undefined
  }
  const isOfErased = change.writes.some(({ key }) => leftOf(user.parts(key)?.[0]))
  const writes = change.writes.flatMap((write): JournalledWrite[] => {
    const { key, value, was } = write
    if (value && holdsOrder(key)) return [{ ...write, value: orderWithout(value, forgotten) }]
    if (key.startsWith(someAddress)) {
      if (key === someAddress) return [write]
      const isOwner = (username: string) => fingerprint(key, email.encode({ username })) === was
      if (value === undefined)
        return [
          isOfErased || [...forgotten.usernames].some(isOwner)
            ? { key: someAddress, was, erases: true }
            : write,
        ]
      return leftOf(valuesOf({ writes: [write] }, email)[0]?.username) ? [] : [write]
    }
    const owner = ownerOf(key) ?? ''
    const left = leftOf(owner)
    if (left && user.parts(key)) return [{ key, value: left.record, erases: true }]
    const isErased = left || (forgotten.orderIds.has(owner) && !isOfLaterMail(key, change, forgotten))
    return [isErased ? { key, erases: true } : write]
  })
  // A replay lists a released address twice: once from etcd's response and once from its stamp.
  const isRepeated = ({ key, was }: JournalledWrite, at: number) =>
    key === someAddress && writes.findIndex(other => other.key === key && other.was === was) < at
  return { ...change, writes: writes.filter((write, at) => !isRepeated(write, at)) }
}

/** @param text a stored order, or a lost sale with a copy of one */
function orderWithout(text: string, erased: Erased): string {
  const stored: Order & { lostId?: string; order?: Order } = JSON.parse(text)
  const without = withoutErasedNames(stored, erased)
  if (without === stored) return text
  return JSON.stringify({ ...without, order: stored.order && withoutErasedNames(stored.order, erased) })
}
