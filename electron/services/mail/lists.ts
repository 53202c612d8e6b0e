import { setTimeout as sleep } from 'node:timers/promises'
import type { MailList, MailRow } from '#shared/mail/contract'
import { getPrefix, rangeAt } from '../../cluster/etcd/txn'
import { keyspace, type StoredMail } from '../../data/keyspace'
import { settingOf, toldState } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { carriesLink, mailedOrder } from './order-mail'
import { type OutlookSources, readStop } from './outlook'
import { readerOf } from './readers'
import { indexed, mailAbout, readMail } from './store'

type MailListDependencies = Uses<'connection' | 'replica'>

/** The maximum number of messages that the outbox lists for each `MailFolder`. */
const listedAtMost = 50
/** Each row costs two reads, and in an on-sale rush the outbox never stops changing. */
const longList = { messages: 10, pauseMs: 3_000 }

export const newestFirst = async (
  { connection }: MailListDependencies,
  orderId: string,
): Promise<StoredMail[]> =>
  (await mailAbout(connection, orderId))
    .map(({ value }) => value)
    .sort((a, b) => b.queuedAt.localeCompare(a.queuedAt))

/** The order page has nowhere else to show that sending is paused, so the reason appears on its pending messages. */
export async function orderList(sources: OutlookSources, orderId: string): Promise<MailList> {
  const messages = await newestFirst(sources, orderId)
  const stop = messages.some(({ state }) => state === 'waiting') ? await readStop(sources) : undefined
  const list = await listOf(sources, messages)
  const stopped = (row: MailRow, n: number): MailRow =>
    stop && row.state === 'waiting' && (!stop.isOnlyForNews || messages[n]?.neededBy)
      ? { ...row, problem: row.problem ?? stop, nextTryAt: row.nextTryAt ?? stop.tryAt }
      : row
  return { ...list, messages: list.messages.map(stopped) }
}

export async function outboxList(sources: OutlookSources): Promise<MailList> {
  const { connection } = sources
  const shelves = ['trouble', 'sending', 'waiting'].map(shelf => keyspace.outbox.prefix(shelf))
  const { results } = await connection.txn({
    compare: [],
    success: shelves.map(prefix => getPrefix(prefix, { limit: listedAtMost })),
  })
  const ranges = shelves.map((_, n) => rangeAt(results, n))
  const found = await Promise.all(
    ranges.flatMap(({ kvs }) => kvs.map(kv => readMail(connection, indexed(kv).key))),
  )
  const list = await listOf(
    sources,
    found.flatMap(one => one?.value ?? []),
  )
  return { ...list, stop: await readStop(sources), count: ranges.reduce((sum, { count }) => sum + count, 0) }
}

async function listOf(sources: MailListDependencies, messages: readonly StoredMail[]): Promise<MailList> {
  return {
    hasServer: settingOf(sources.replica.state, 'mail') !== undefined,
    messages: await Promise.all(messages.map(message => rowOf(sources, message))),
    count: messages.length,
  }
}

/** A message does not store the customer's address. After a merge, the current address may not be the one that it was sent to. */
async function mayHaveGoneElsewhere(
  { connection }: MailListDependencies,
  { state, address, username }: StoredMail,
) {
  if (address || !username || state === 'waiting') return false
  const kv = await connection.get(keyspace.user.key(username))
  const decoded = kv && keyspace.user.decode(kv.value)
  return decoded?.ok === true && decoded.value.mergedInto !== undefined
}

async function rowOf(sources: MailListDependencies, message: StoredMail): Promise<MailRow> {
  const { about, mailId, kind, state, queuedAt, changedAt, tries, problem, isSettled, dueAt } = message
  const { address, name } = await readerOf(sources, message)
  return {
    about,
    mailId,
    kind: carriesLink(message) ? 'payment-link' : kind,
    state,
    queuedAt,
    changedAt,
    tries,
    problem,
    isSettled,
    name,
    address: (await mayHaveGoneElsewhere(sources, message)) ? undefined : dueAt && address,
    nextTryAt: state === 'waiting' && problem ? dueAt : undefined,
    order: mailedOrder.safeParse(message.data).data,
  }
}

/** Yields a list immediately, and again whenever a setting, the set of running tills or a message matching `isAbout` changes. */
export async function* follow(
  { replica }: MailListDependencies,
  read: () => Promise<MailList>,
  isAbout: (changed: ReadonlySet<string>) => boolean,
  signal: AbortSignal | undefined,
): AsyncGenerator<MailList, void, void> {
  const changes = toldState(0)
  const running = () => [...replica.state.presences.keys()].join()
  let tills = running()
  const stop = replica.onChange(({ anew, kinds, mail, presences }) => {
    const before = tills
    if (anew || presences.size > 0) tills = running()
    if (anew || kinds.has('config') || tills !== before || isAbout(mail)) changes.set(changes.state() + 1)
  })
  try {
    while (!signal?.aborted) {
      const known = changes.state()
      const list = await read()
      yield list
      if (list.messages.length > longList.messages) await sleep(longList.pauseMs, undefined, { ref: false })
      await changes.changed(known, signal)
    }
  } finally {
    stop()
  }
}
