import { put, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { type ReplicaState, settingOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { firstNames } from './first-names'
import { holdLimits } from './hold-limits'

/** The default price types whose free tickets go to everybody who qualifies. */
const usually = ['Carer', 'Child', 'Infant']

/** Names of the price types whose free tickets are not comps: from `config:selling`, or the defaults. */
export function freeToAll({ settings }: Pick<ReplicaState, 'settings'>): string[] {
  const { carer, child, infant } = firstNames({ settings }).priceTypes
  return settingOf({ settings }, 'selling')?.freeToAll ?? [...new Set([carer, child, infant, ...usually])]
}

/** The defaults follow the accounting language but existing prices do not, so the defaults are stored when it changes. */
export async function keepingFreeToAll({ connection, replica }: Uses<'connection' | 'replica'>) {
  const { state } = replica
  const { selling } = keyspace.config
  const kv = await connection.get(selling.key())
  const rules = kv && selling.edit(kv)
  const { holdTtlMs } = holdLimits(replica)
  if (rules?.freeToAll || state.inventories.size === 0) return undefined
  return {
    compare: [unchanged(selling.key(), kv?.modRevision ?? 0)],
    also: [put(selling.key(), selling.encode({ holdTtlMs, ...rules, freeToAll: freeToAll(state) }))],
  }
}
