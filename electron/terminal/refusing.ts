import { isRefusal, Refusal } from '#shared/contract/refusals'
import { ClusterFailure, isFull } from '../cluster/etcd/model'
import { keyspace } from '../data/keyspace'

/** Turns a failed cluster call into a refusal that a page understands. */
export function refusalOf(failure: ClusterFailure): Refusal {
  const because = { cause: failure }
  // A supervisor took the basket on this lease, or the basket expired.
  if (failure.reason === 'lease-not-found') return new Refusal('BASKET_CHANGED', {}, because)
  // Even "no space" may be returned after the write was applied, so an unknown outcome must stay unknown.
  if (failure.kind === 'outcome-unknown')
    return new Refusal(
      'OUTCOME_UNKNOWN',
      [failure, failure.cause].some(isFull) ? { isFull: true } : {},
      because,
    )
  if (failure.reason === 'no-space') return new Refusal('STORAGE_FULL', {}, because)
  if (failure.reason === 'house-newer')
    return new Refusal('UPDATE_NEEDED', { key: keyspace.config.level.key() }, because)
  if (failure.reason === 'house-older') return new Refusal('HOUSE_NOT_RAISED', {}, because)
  if (failure.reason === 'recovering') return new Refusal('NO_QUORUM', { isRecovering: true }, because)
  if (failure.reason === 'locked' && isRefusal(failure.cause)) return failure.cause
  if (failure.kind === 'unavailable') return new Refusal('NO_QUORUM', {}, because)
  const mayNot = failure.reason === 'permission-denied'
  return new Refusal('CLUSTER_REFUSED', { why: mayNot ? 'not-allowed' : 'not-accepted' }, because)
}

/** Whether `error` means that a request may have been applied, or may still be applied later. */
export function isUnanswered(error: unknown): error is ClusterFailure {
  return error instanceof ClusterFailure && error.kind === 'outcome-unknown'
}

/**
 * Turns a cluster failure into `outcome-unknown`. Use this when an earlier attempt may still arrive, because that attempt
 * can take effect even though this one changed nothing.
 */
export function unknownAfter(error: unknown): unknown {
  if (!(error instanceof ClusterFailure) || error.kind === 'outcome-unknown') return error
  return new ClusterFailure('outcome-unknown', error.message, undefined, { cause: error })
}
