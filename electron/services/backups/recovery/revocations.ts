import type { KeyValue } from '../../../cluster/etcd/model'
import { keyspace, type StoredTerminal } from '../../../data/keyspace'
import { type JournalledWrite, valuesOf } from '../changes/change'

const { terminal } = keyspace

function withKeysRevoked(till: StoredTerminal, { ticketKeys = [] }: StoredTerminal): StoredTerminal {
  const revoked = new Map(ticketKeys.filter(key => key.revokedAt).map(key => [key.publicKey, key]))
  return { ...till, ticketKeys: till.ticketKeys?.map(key => revoked.get(key.publicKey) ?? key) }
}

/**
 * Replays a write to a key whose newest value wins, without losing a revocation in either version of a till's record.
 * Every restore changes that record, so a revocation in a journal that arrives late is never the newest value.
 */
export function keepingRevocations(
  write: JournalledWrite,
  stored: KeyValue | undefined,
  isNewest: boolean,
): JournalledWrite[] {
  const [journalled] = valuesOf({ writes: [write] }, terminal)
  const current = journalled && stored && terminal.decode(stored.value)
  const usual = isNewest ? [write] : []
  if (!journalled || !current?.ok || current.readOnly) return usual
  const [winner, loser] = isNewest ? [journalled, current.value] : [current.value, journalled]
  // Release 0.11.0 leaves `revokedAt` in place when it rejoins.
  const revokedAt = journalled.comparedWith === undefined && journalled.revokedAt
  const value = terminal.encode({
    ...withKeysRevoked(winner, loser),
    ...(revokedAt && { revokedAt, comparedWith: undefined }),
  })
  return value === terminal.encode(winner) ? usual : [{ ...write, value }]
}
