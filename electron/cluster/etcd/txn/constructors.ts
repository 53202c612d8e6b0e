import type { Compare, Op, Txn } from '../model'

/** The key does not exist. */
export const absent = (key: string): Compare => ({ key, target: 'create', is: '=', revision: 0 })

/** The key exists. */
export const present = (key: string): Compare => ({ key, target: 'create', is: '>', revision: 0 })

/** The key has not been written since it was read at `modRevision`. Use 0 for a key that did not exist. */
export const unchanged = (key: string, modRevision: number): Compare => ({
  key,
  target: 'mod',
  is: '=',
  revision: modRevision,
})

export interface PutOptions {
  leaseId?: string | undefined
  /** The key keeps its current lease. etcd rejects the transaction if the key does not exist. */
  ignoreLease?: boolean
}

/** If `options` has no lease, the key is detached from its current lease. */
export const put = (key: string, value: string, options: PutOptions = {}): Op => ({
  op: 'put',
  key,
  value,
  ...options,
})

export const remove = (key: string): Op => ({ op: 'delete', key })

export const removePrefix = (prefix: string): Op => ({ op: 'delete-prefix', prefix })

export const get = (key: string): Op => ({ op: 'get', key })

export const getPrefix = (prefix: string, options: { limit?: number; countOnly?: boolean } = {}): Op => ({
  op: 'get-prefix',
  prefix,
  ...options,
})

/** A nested transaction. Its operations see earlier writes, but its comparisons see the state before the outer transaction. */
export const nested = (txn: Txn): Op => ({ op: 'txn', txn })
