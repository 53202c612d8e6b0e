import type { Language } from '#shared/base/language'
import type { Service } from '#shared/contract/service'
import type { Mailing } from '#shared/notifications/news'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace, presenterIn, type User } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import { editRecord, found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { linkedRecords } from './linked'
import { readToken } from './stop-token'
import type { Subscriptions } from './subscriptions'
import { languageOf } from './wording'

/** Manages opting in to and out of emails that are not about an order. */
export interface Stopping extends Service<'notifications', 'setAddress' | 'setSalesMail'> {
  /**
   * The mailing that a token refers to, and the recipient's language. For an invalid token, `kind` is undefined and the
   * venue's language is used.
   */
  aboutToken(token: string): Promise<{ kind: Mailing | undefined; language: Language }>
  /** Unsubscribes from the mailing named in an email's token. An invalid token is ignored. */
  stop(token: string): Promise<void>
  /**
   * Like `stop`, but only once per token. Every till reads the mailbox, and an old reply must not cancel a newer
   * subscription.
   */
  stopByReply(token: string): Promise<void>
}

/** Whether a promoter receives sales reports by email. Undefined for other users. */
export async function getsSalesMail(connection: Connection, username: string): Promise<boolean | undefined> {
  const [person] = await linkedRecords(connection, username)
  return person && presenterIn(person.user) !== undefined ? !person.user.stopsSalesMail : undefined
}

export function createStopping(
  options: Uses<'connection' | 'replica' | 'auditLog' | 'clock'>,
  { unsubscribeAll }: Subscriptions,
): Stopping {
  const { connection, replica, clock } = options

  async function change(by: Actor, username: string, fields: Pick<User, 'email' | 'stopsSalesMail'>) {
    const edit = { kind: keyspace.user, key: keyspace.user.key(username), by, what: username }
    await editRecord(options, edit, user => ({
      value: { ...found(user, 'user', username), ...fields },
      unrecorded: true,
    }))
  }

  async function read(token: string) {
    const { kind, username } = readToken(replica.state, token) ?? {}
    const [person] = username ? await linkedRecords(connection, username) : []
    return { kind, user: person?.user }
  }

  async function stop(token: string) {
    const { kind, user } = await read(token)
    if (!user || user.erasedAt) return
    if (kind === 'subscriptions') await unsubscribeAll(user.username)
    if (kind === 'sales') await change(user, user.username, { stopsSalesMail: true })
    if (kind === 'staff' && user.role !== 'customer') await change(user, user.username, { email: undefined })
  }

  return {
    setAddress: (by, { email }) => change(by, by.username, { email }),
    setSalesMail: (by, { username, isWanted }) =>
      change(by, username, { stopsSalesMail: !isWanted || undefined }),
    async aboutToken(token) {
      // Fall back to the venue's language if the cluster is unreachable.
      const person = await read(token).catch(() => undefined)
      return {
        kind: readToken(replica.state, token)?.kind,
        language: languageOf(replica.state, person?.user?.language),
      }
    },
    stop,
    async stopByReply(token) {
      const { signature } = readToken(replica.state, token) ?? {}
      const key = signature && keyspace.told.key(`stopped.${signature}`)
      if (!key || (await connection.get(key))) return
      await stop(token)
      await connection.txn({
        compare: [],
        success: [put(key, keyspace.told.encode({ at: instantOf(clock), people: 1 }))],
      })
    },
  }
}
