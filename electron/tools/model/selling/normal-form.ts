import { createNumbering } from '../numbering'
import { isDead } from './etcd'
import {
  key,
  type ModelBasket,
  type ModelMessage,
  type ModelTill,
  type SellingModelState,
  terminalNames,
} from './state'

/**
 * Merges states that differ only in unobservable ways. It ignores the actual revision numbers, since only their equality
 * matters, and it ignores copies that can never succeed. Unchanged parts keep their object identity.
 */
export function normalForm(state: SellingModelState): SellingModelState {
  const late = state.late.some(message => isDead(state, message))
    ? state.late.filter(message => !isDead(state, message))
    : state.late
  const tills = { A: forgetting(state.tills.A, state), B: forgetting(state.tills.B, state) }
  const ranks = ranksOf({ ...state, late, tills })
  const now = (name: string, revision: number) =>
    revision === 0 ? 0 : (ranks.get(name)?.indexOf(revision) ?? 0) + 1
  return {
    ...state,
    revision: Math.max(...[...ranks.values()].map(rank => rank.length)),
    keys: keysAt(state.keys, now),
    late: same(late, message => messageAt(message, now)),
    tills: { A: tillAt(tills.A, now), B: tillAt(tills.B, now) },
  }
}

/** Removes a till's ended leases, and any message that it cannot resend within the bounds. */
function forgetting(till: ModelTill, { leases, left }: SellingModelState): ModelTill {
  const hasEnded = (lease: number) => lease !== 0 && !leases.includes(lease)
  const isResent = till.unanswered !== undefined && left.resends > 0
  if (!hasEnded(till.lease) && !till.dropped.some(hasEnded) && isResent === (till.unanswered !== undefined))
    return till
  return {
    ...till,
    lease: hasEnded(till.lease) ? 0 : till.lease,
    dropped: till.dropped.filter(lease => !hasEnded(lease)),
    unanswered: isResent ? till.unanswered : undefined,
  }
}

/** For each key, the revisions that are still referenced, oldest first. */
function ranksOf(state: SellingModelState): Map<string, number[]> {
  const ranks = new Map<string, number[]>()
  const note = (name: string, revision: number | 'present') => {
    if (revision === 0 || revision === 'present') return
    const rank = ranks.get(name)
    if (!rank) ranks.set(name, [revision])
    else if (!rank.includes(revision)) rank.push(revision)
  }
  const noteMessage = (message: ModelMessage | undefined) => {
    for (const { key: name, revision } of message?.txn.compare ?? []) note(name, revision)
  }
  for (const name in state.keys) note(name, state.keys[name]?.revision ?? 0)
  for (const message of state.late) noteMessage(message)
  for (const terminal of terminalNames) {
    const { basket, waiting, unanswered } = state.tills[terminal]
    if (basket) note(key.basket(basket.id), basket.revision)
    noteMessage(waiting)
    noteMessage(unanswered)
  }
  for (const rank of ranks.values()) if (rank.length > 1) rank.sort((a, b) => a - b)
  return ranks
}

type Now = (name: string, revision: number) => number

/** Like `items.map(change)`, but returns the original array if nothing changes. */
function same<T>(items: readonly T[], change: (item: T) => T): readonly T[] {
  const changed = items.map(change)
  return changed.some((item, n) => item !== items[n]) ? changed : items
}

function keysAt(keys: SellingModelState['keys'], now: Now): SellingModelState['keys'] {
  let changed: Record<string, SellingModelState['keys'][string]> | undefined
  for (const name in keys) {
    const entry = keys[name]
    if (!entry || now(name, entry.revision) === entry.revision) continue
    changed ??= { ...keys }
    changed[name] = { ...entry, revision: now(name, entry.revision) }
  }
  return changed ?? keys
}

function messageAt(message: ModelMessage, now: Now): ModelMessage {
  const compare = same(message.txn.compare, item => {
    if (item.revision === 'present') return item
    const revision = now(item.key, item.revision)
    return revision === item.revision ? item : { ...item, revision }
  })
  return compare === message.txn.compare ? message : { ...message, txn: { ...message.txn, compare } }
}

function tillAt(till: ModelTill, now: Now): ModelTill {
  const waiting = till.waiting && messageAt(till.waiting, now)
  const unanswered = till.unanswered && messageAt(till.unanswered, now)
  const basket = till.basket && basketAt(till.basket, now)
  const isSame = waiting === till.waiting && unanswered === till.unanswered && basket === till.basket
  return isSame ? till : { ...till, waiting, unanswered, basket }
}

function basketAt(basket: ModelBasket, now: Now): ModelBasket {
  const revision = now(key.basket(basket.id), basket.revision)
  return revision === basket.revision ? basket : { ...basket, revision }
}

/** Gives each state a short name that uniquely identifies it. */
export function createNaming(): (state: SellingModelState) => string {
  const part = createNumbering()
  const record = (values: Readonly<Record<string, unknown>>) =>
    JSON.stringify(Object.entries(values).sort(([a], [b]) => (a < b ? -1 : 1)))
  const keys = (all: SellingModelState['keys']) =>
    Object.keys(all)
      .sort()
      .map(name => `${name}=${part(all[name])}`)
      .join()
  const till = (all: ModelTill) => {
    const { status, opened, lease, dropped, basket, waiting, unanswered, unsettled, journal } = all
    return [
      ...[status, opened, lease, dropped.join('+'), part(basket), part(waiting), part(unanswered)],
      ...[part(unsettled), part(journal), part(all.told, record), part(all.toldSeats, record)],
    ].join()
  }
  const late = (messages: readonly ModelMessage[]) => `late ${messages.map(message => part(message)).sort()}`
  return state => {
    const { tills, leases, lastLease, promiseBroken, past, device, charged, handedBack } = state
    return [
      ...[part(state.keys, keys), part(tills.A, till), part(tills.B, till), part(state.late, late)],
      ...[part(state.left), part(leases), lastLease, promiseBroken ? 1 : 0, part(past)],
      ...[part(device, record), part(charged, record), part(handedBack, record)],
    ].join()
  }
}
