import { Refusal } from '#shared/contract/refusals'
import type { MailProblem, MailState } from '#shared/mail/mail'
import type { Connection, KeyValue } from '../../cluster/etcd/model'
import { getPrefix, maxOps, rangeAt, unchanged } from '../../cluster/etcd/txn'
import { keyspace, mailKey, type MailFolder, type StoredMail } from '../../data/keyspace'
import type { Versioned } from '../../data/replica'
import { editTries } from '../../terminal/edit-record'
import { mailWrites } from './outbox'

export type VersionedMail = Versioned<StoredMail>

/** A message waits this long at most, and keeps its address this long after it has ended. */
export const keptMs = 30 * 86_400_000

/** The pause after so many tries: a minute, doubled each time, up to an hour. */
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

/** The messages of orders or users. */
export async function mailAbout(connection: Connection, about: string | readonly string[]): Promise<VersionedMail[]> {
  const reads = [about].flat().map(one => getPrefix(keyspace.mail.prefix(one)))
  const all: VersionedMail[] = []
  while (reads.length > 0) {
    const { results } = await connection.txn({ compare: [], success: reads.splice(0, maxOps) })
    all.push(...results.flatMap((_, n) => rangeAt(results, n).kvs).flatMap(kv => foundIn(kv) ?? []))
  }
  return all
}

/** The message that a key of the index stands for. */
export function indexed({ key }: KeyValue): { key: string; about: string; dueMs: number } {
  const [, dueAt = '', about = '', mailId = ''] = keyspace.outbox.parts(key) ?? []
  return { key: mailKey({ about, mailId }), about, dueMs: Date.parse(dueAt) }
}

/** The messages on a shelf, in the order in which they are due. */
export async function* onShelf(connection: Connection, shelf: MailFolder) {
  for await (const { kvs } of connection.pages(keyspace.outbox.prefix(shelf), { pageSize: 50 }))
    yield* kvs.map(indexed)
}

/**
 * Replaces or removes a message, unless somebody has changed it since it was found.
 * @returns the revision that did so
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
 * Changes a message as it stands now, if there is one.
 * @param change returns undefined to leave it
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

/** The message in a state that no till changes by itself. It is due when it is to be forgotten. */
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

/** The message as it waits for its next try. */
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

/** The message after somebody has dealt with its problem; undefined if it has none that is open. */
export const settled = (message: StoredMail): StoredMail | undefined =>
  (message.state === 'uncertain' || message.state === 'bounced') && !message.isSettled
    ? { ...message, isSettled: true }
    : undefined

/** What stays of an old message: an order still shows when it went out, but not where. Any other goes. */
export function forgotten({ address: _address, dueAt: _dueAt, ...kept }: StoredMail): StoredMail | undefined {
  if (kept.about === kept.username) return undefined
  // A server's answer often repeats the address.
  return { ...kept, problem: kept.problem && { cause: kept.problem.cause } }
}
