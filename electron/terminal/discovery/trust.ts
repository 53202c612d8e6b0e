import type { StoredTerminal } from '../../data/keyspace'
import { isSigned, type Statement } from './messages'

/** What a cluster or a backup knows about keys. */
export interface KnownKeys {
  tills: readonly StoredTerminal[]
  /** The tills that the roster has revoked. Their records say so only once the cluster has a quorum. */
  revokedTills?: readonly string[]
  /** The public keys that belong to the current passwords of active staff. */
  userKeys?: ReadonlyMap<string, unknown>
}

/** A key counts if it is listed for a till, or if a user has vouched for it. A revoked key or till never counts. */
export function isTrusted(
  { key, vouches }: Pick<Statement, 'key' | 'vouches'>,
  { tills, revokedTills = [], userKeys }: KnownKeys,
): boolean {
  const verdicts = tills.flatMap(({ terminalId, hostedBy = terminalId, ticketKeys = [], revokedAt }) =>
    ticketKeys
      .filter(({ publicKey }) => publicKey === key)
      .map(listed => (listed.revokedAt ?? revokedAt) === undefined && !revokedTills.includes(hostedBy)),
  )
  if (verdicts.length > 0) return !verdicts.includes(false)
  return vouches.some(
    ({ userKey, signature }) => userKeys?.has(userKey) && isSigned('vouch', key, userKey, signature),
  )
}
