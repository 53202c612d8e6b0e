import type { Language } from '#shared/base/language'
import type { Inbox, Notification } from '#shared/notifications/contract'
import { news as newsShape } from '#shared/notifications/news'
import type { KeyValue, Op } from '../../cluster/etcd/model'
import { maxOps, nested, put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace, noEvent } from '../../data/keyspace'
import { toldState } from '../../data/replica'
import { trustedNowMs } from '../../terminal/trusted-date'
import type { Uses } from '../../terminal/uses'
import { linkedUsernames } from './linked'
import { isShutOut, type RevocationSource } from './shut-out'
import { wordingIn } from './wording'

/** How many notifications a person sees. */
const shownAtMost = 100
/** Notifications beyond `shownAtMost` are deleted at this age. Until then, their keys prevent duplicates. */
const keptForMs = 30 * 86_400_000

/** A person's notifications include those of their merged duplicates. */
export interface Inboxes {
  /** @param language if omitted, each text is returned as delivered, in the person's language */
  list(username: string, language?: Language): Promise<Inbox>
  /** Yields the list immediately and after each change at any till, until `signal` aborts. */
  follow(
    username: string,
    signal: AbortSignal | undefined,
    language?: Language,
  ): AsyncGenerator<Inbox, void, void>
  /** @param notificationIds default: all. Unknown ids are ignored. */
  markRead(username: string, notificationIds?: readonly string[]): Promise<void>
  /** Registers the lookup for revoked computers. The information is local to this computer, and is unavailable in training mode. */
  askForShutOut(shutOut: NonNullable<RevocationSource['shutOut']>): void
  close(): void
}

export function createInboxes({
  connection,
  replica,
  clock,
}: Uses<'connection' | 'replica' | 'clock'>): Inboxes {
  const known: RevocationSource = { replica }
  const isSettled = (till: string) => replica.state.presences.has(till) || isShutOut(known, till)
  const followers = new Set<{ usernames: string[]; offLine: string[]; wake(): void }>()
  const close = replica.onChange(({ anew, inboxes, presences }) => {
    if (!anew && inboxes.size + presences.size === 0) return
    for (const { usernames, offLine, wake } of followers)
      if (anew || usernames.some(one => inboxes.has(one)) || offLine.some(isSettled)) wake()
  })

  /** Newest first. */
  const entriesOf = async (usernames: readonly string[]) => {
    const found: InboxEntry[] = []
    for (const username of usernames)
      for await (const { kvs } of connection.pages(keyspace.inbox.prefix(username)))
        found.push(...kvs.flatMap(entryOf))
    return found.sort((a, b) => b.kv.createRevision - a.kv.createRevision)
  }

  const inboxOf = (all: readonly InboxEntry[], language: Language | undefined): Inbox => {
    // Two records may have received the same notification before they were merged.
    const byId = new Map(all.map(entry => [entry.notificationId, entry]))
    const entries = [...byId.values()].slice(0, shownAtMost)
    const wording = language && wordingIn(replica.state, language)
    const shown = ({
      notificationId,
      value: { at, text, read, eventId, ...value },
    }: InboxEntry): Notification => {
      const news = newsShape.safeParse(value.news).data
      return {
        notificationId,
        at,
        text: news && wording ? wording.sentence(news) : text,
        ...(wording && { title: news ? wording.subject(news) : text }),
        isRead: read,
        ...(news && { kind: news.is }),
        ...(eventId !== noEvent && { eventId }),
        ...(typeof news?.orderId === 'string' && { orderId: news.orderId }),
      }
    }
    return { notifications: entries.map(shown) }
  }

  const inboxes: Inboxes = {
    list: async (username, language) =>
      inboxOf(await entriesOf(await linkedUsernames(connection, username)), language),
    async *follow(username, signal, language) {
      const changes = toldState(0)
      const follower = {
        usernames: [username],
        offLine: [] as string[],
        wake: () => changes.set(changes.state() + 1),
      }
      followers.add(follower)
      try {
        while (!signal?.aborted) {
          const seen = changes.state()
          follower.usernames = await linkedUsernames(connection, username)
          const entries = await entriesOf(follower.usernames)
          const offLine = entries.flatMap(unreadOffLine)
          follower.offLine = offLine.map(({ till }) => till)
          // The notice is obsolete once the till is back or its access has been revoked. A failed write is retried on the
          // next heartbeat.
          const back = offLine.flatMap(({ till, id }) => (isSettled(till) ? id : []))
          if (back.length > 0) await inboxes.markRead(username, back).catch(() => {})
          for (const { notificationId, value } of entries) value.read ||= back.includes(notificationId)
          yield inboxOf(entries, language)
          await changes.changed(seen, signal)
        }
      } finally {
        followers.delete(follower)
      }
    },
    async markRead(username, notificationIds) {
      const oldMs = (trustedNowMs({ replica, clock }) ?? 0) - keptForMs
      const writes = (await entriesOf(await linkedUsernames(connection, username))).flatMap(
        ({ kv, value, notificationId, readOnly }, rank): Op[] => {
          if (rank >= shownAtMost && Date.parse(value.at) < oldMs) return [remove(kv.key)]
          if (value.read || readOnly || notificationIds?.includes(notificationId) === false) return []
          // The comparison prevents an erased person's entry from being recreated.
          const success = [put(kv.key, keyspace.inbox.encode({ ...value, read: true }))]
          return [nested({ compare: [unchanged(kv.key, kv.modRevision)], success })]
        },
      )
      while (writes.length > 0) await connection.txn({ compare: [], success: writes.splice(0, maxOps - 1) })
    },
    askForShutOut(shutOut) {
      known.shutOut = shutOut
    },
    close,
  }
  return inboxes
}

type InboxEntry = ReturnType<typeof entryOf>[number]

function entryOf(kv: KeyValue) {
  const decoded = keyspace.inbox.decode(kv.value)
  const [, notificationId = ''] = keyspace.inbox.parts(kv.key) ?? []
  return decoded.ok ? [{ kv, notificationId, ...decoded }] : []
}

function unreadOffLine({ notificationId: id, value }: InboxEntry) {
  const news = value.read ? undefined : newsShape.safeParse(value.news).data
  return news?.is === 'till-offline' ? [{ id, till: news.terminalId }] : []
}
