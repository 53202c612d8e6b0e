import { Refusal } from '#shared/contract/refusals'
import type { MailProblem, MailState } from '#shared/mail/mail'
import type { Connection, KeyValue } from '../../cluster/etcd/model'
import { getPrefix, maxOps, rangeAt, unchanged } from '../../cluster/etcd/txn'
import { keyspace, type MailFolder, mailKey, type StoredMail } from '../../data/keyspace'
import type { Versioned } from '../../data/replica'
import { editTries } from '../../terminal/edit-record'
import { mailWrites } from './outbox'

export type VersionedMail = Versioned<StoredMail>

/** How long a message can stay pending, and how long its address is retained afterwards. */
export const keptMs = 30 * 86_400_000

/** Exponential backoff: one minute, doubling with each attempt, up to an hour. */
export const pauseMs = (tries: number): number => Math.min(2 ** (tries - 1), 60) * 60_000

export const instantAt = (ms: number): string => new Date(ms).toISOString()

/** Undefined for a message that this release cannot read or must not change. */
export function foundIn(kv: KeyValue | undefined): VersionedMail | undefined {
  const decoded = kv && keyspace.mail.decode(kv.value)
  return kv && decoded?.ok && !decoded.readOnly
    ? { value: decoded.value, modRevision: kv.modRevision }
    : undefined
}

export const readMail = async (connection: Connection, key: string) => foundIn(await connection.get(key))

/** The messages about the given orders or users. */
export async function mailAbout(
  connection: Connection,
  about: string | readonly string[],
): Promise<VersionedMail[]> {
  const reads = [about].flat().map(one => getPrefix(keyspace.mail.prefix(one)))
  const all: VersionedMail[] = []
  while (reads.length > 0) {
    const { results } = await connection.txn({ compare: [], success: reads.splice(0, maxOps) })
    all.push(...results.flatMap((_, n) => rangeAt(results, n).kvs).flatMap(kv => foundIn(kv) ?? []))
  }
  return all
}

/** The message that an index key refers to. */
export function indexed({ key }: KeyValue): { key: string; about: string; dueMs: number } {
  const [, dueAt = '', about = '', mailId = ''] = keyspace.outbox.parts(key) ?? []
  return { key: mailKey({ about, mailId }), about, dueMs: Date.parse(dueAt) }
}

/** The messages in one `MailFolder` of the index, ordered by due time. */
export async function* onShelf(connection: Connection, shelf: MailFolder) {
  for await (const { kvs } of connection.pages(keyspace.outbox.prefix(shelf), { pageSize: 50 }))
    yield* kvs.map(indexed)
}

/**
 * Replaces or removes a message, unless it has changed since it was read.
 * @returns the revision of the write
 */
export async function replaceMail(
  connection: Connection,
  { value, modRevision }: VersionedMail,
  next: StoredMail | undefined,
): Promise<number | undefined> {
  const { succeeded, revision } = await connection.txn({
    compare: [unchanged(mailKey(value), modRevision)],
    success: mailWrites(value, next),
  })
  return succeeded ? revision : undefined
}

/**
 * Updates the current version of a message, if it exists.
 * @param change returns undefined to leave the message unchanged
 * @throws Refusal `EDITED_MEANWHILE`
 */
export async function changeMail(
  connection: Connection,
  key: string,
  change: (now: StoredMail) => StoredMail | undefined,
): Promise<void> {
  for (let tries = 0; tries < editTries; tries++) {
    const found = await readMail(connection, key)
    const next = found && change(found.value)
    if (!found || !next || (await replaceMail(connection, found, next))) return
  }
  throw new Refusal('EDITED_MEANWHILE', { what: key })
}

/** Returns the message in a final state, which no till changes automatically. It is next due when its retention period ends. */
export const ended = (
  message: StoredMail,
  state: Exclude<MailState, 'waiting' | 'sending'>,
  nowMs: number,
  problem?: MailProblem,
): StoredMail => ({
  ...message,
  state,
  problem,
  isSettled: undefined,
  changedAt: instantAt(nowMs),
  dueAt: instantAt(nowMs + keptMs),
})

/** Returns the message scheduled for its next attempt. */
export const waiting = (
  message: StoredMail,
  nowMs: number,
  pauseMs = 0,
  problem?: MailProblem,
): StoredMail => ({
  ...message,
  state: 'waiting',
  problem,
  isSettled: undefined,
  changedAt: instantAt(nowMs),
  dueAt: instantAt(nowMs + pauseMs),
})

/** Returns the message marked as resolved, or undefined if it has no unresolved problem. */
export const settled = (message: StoredMail): StoredMail | undefined =>
  (message.state === 'uncertain' || message.state === 'bounced') && !message.isSettled
    ? { ...message, isSettled: true }
    : undefined

/** Removes an old message's address. Its order still shows when it was sent. Messages without an order are deleted. */
export function forgotten({ address: _address, dueAt: _dueAt, ...kept }: StoredMail): StoredMail | undefined {
  if (kept.about === kept.username) return undefined
  // The server's response often contains the address.
  return { ...kept, problem: kept.problem && { cause: kept.problem.cause } }
}
