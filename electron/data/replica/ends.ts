import type { KeyValue } from '../../cluster/etcd/model'
import { type Claim, keyspace } from '../keyspace'
import type { ReplicaState } from './state'

type Ends = Pick<ReplicaState, 'timedBlocks' | 'reservations'>

/** Tracks when a claim expires. Records a block's release time, or notes that the claim's order might be a reservation. */
export function noteClaim(state: Ends, kv: KeyValue, claim: Claim | undefined): void {
  if (claim?.state === 'block' && claim.releaseAt)
    state.timedBlocks.set(kv.key, { releaseAt: claim.releaseAt, modRevision: kv.modRevision })
  else if (state.timedBlocks.size > 0) state.timedBlocks.delete(kv.key)
  if (claim?.state !== 'reservation') return
  // The snapshot skips orders, because there are many. The claims show which orders to look up.
  const key = keyspace.order.key(claim.orderId)
  if (!state.reservations.has(key)) state.reservations.set(key, undefined)
}

/** Appears in the text of every reserved order, whichever build wrote it, and in few other orders. */
const reservedText = '"status":"reserved"'

/** Tracks a reservation's expiry. Orders are long and arrive with every sale, so only those with `reservedText` are parsed. */
export function noteOrder(state: Ends, kv: KeyValue): void {
  const decoded = kv.value.includes(reservedText) ? keyspace.order.decode(kv.value) : undefined
  const order = decoded?.ok ? decoded.value : undefined
  if (order?.status === 'reserved') {
    const { reservedUntil: until } = order
    state.reservations.set(kv.key, until ? { until, modRevision: kv.modRevision } : undefined)
  } else if (state.reservations.size > 0) state.reservations.delete(kv.key)
}
