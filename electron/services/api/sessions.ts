import { randomBytes } from 'node:crypto'
import type { ApiKey } from '#shared/api/api-keys'
import { Refusal } from '#shared/contract/refusals'
import { put, remove } from '../../cluster/etcd/txn'
import { keyspace, passwordMark, rememberedForMs } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import type { DayLease } from './day-lease'

/** Customers who are signed in through an API client. A session works at every till, but only with the API key that opened it. */
export interface ApiSessions {
  open(key: ApiKey, username: string): Promise<{ customerId: string; session: string; until: string }>
  /** @throws Refusal `NOT_SIGNED_IN`, including after the customer is erased or merged, or their password changes */
  whose(key: ApiKey, session: string): Promise<string>
  end(key: ApiKey, session: string): Promise<void>
}

export function createSessions({
  connection,
  clock,
  lease,
}: Uses<'connection' | 'clock'> & { lease: DayLease }): ApiSessions {
  const kind = keyspace.apiSession
  const markOf = async (username: string) => {
    const kv = await connection.get(keyspace.user.key(username))
    const user = kv && keyspace.user.read(kv)
    if (user?.state !== 'active' || !user.passwordHash || user.mergedInto !== undefined)
      throw new Refusal('NOT_SIGNED_IN', {})
    return passwordMark(user.passwordHash)
  }
  return {
    async open({ keyId }, username) {
      const session = randomBytes(24).toString('hex')
      const until = new Date(clock.now() + rememberedForMs).toISOString()
      const text = kind.encode({ username, until, passwordMark: await markOf(username) })
      await lease.with(leaseId =>
        connection.txn({ compare: [], success: [put(kind.key(keyId, session), text, { leaseId })] }),
      )
      return { customerId: username, session, until }
    },
    async whose({ keyId }, session) {
      const kv = await connection.get(kind.key(keyId, session))
      const stored = kv && kind.read(kv)
      const isOpen = stored && Date.parse(stored.until) > clock.now()
      if (!isOpen || stored.passwordMark !== (await markOf(stored.username)))
        throw new Refusal('NOT_SIGNED_IN', {})
      return stored.username
    },
    async end({ keyId }, session) {
      await connection.txn({ compare: [], success: [remove(kind.key(keyId, session))] })
    },
  }
}
