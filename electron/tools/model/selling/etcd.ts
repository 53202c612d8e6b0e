import type { ModelMessage, ModelTxn, SellingModelState } from './state'

/* The parts of etcd that the model needs: transactions, and leases that delete their keys when they end. */

/** Executes a transaction, or refuses it if a compare fails or a lease has ended. */
export function carryOut(
  state: SellingModelState,
  txn: ModelTxn,
): { state: SellingModelState; succeeded: boolean } {
  if (!holds(state, txn)) return { state, succeeded: false }
  const revision = state.revision + 1
  const keys = { ...state.keys }
  for (const name of txn.remove) delete keys[name]
  for (const { key, value, lease } of txn.put) keys[key] = { value, revision, lease }
  return { state: { ...state, keys, revision }, succeeded: true }
}

function holds(state: SellingModelState, txn: ModelTxn): boolean {
  const compared = txn.compare.every(({ key, revision }) => {
    const now = state.keys[key]?.revision ?? 0
    return revision === 'present' ? now > 0 : now === revision
  })
  return compared && txn.put.every(({ lease }) => lease === 0 || state.leases.includes(lease))
}

export function grantLease(state: SellingModelState): { state: SellingModelState; lease: number } {
  const lease = state.lastLease + 1
  return { state: { ...state, lastLease: lease, leases: [...state.leases, lease] }, lease }
}

/** Ends a lease by expiry or revocation. Its keys are deleted in a single revision. */
export function endLease(state: SellingModelState, ended: number): SellingModelState {
  return {
    ...state,
    revision: state.revision + 1,
    leases: state.leases.filter(lease => lease !== ended),
    keys: Object.fromEntries(Object.entries(state.keys).filter(([, entry]) => entry.lease !== ended)),
  }
}

/** Whether a late copy can no longer succeed, because revisions and leases are never reused. */
export function isDead(state: SellingModelState, { txn }: ModelMessage): boolean {
  return (
    txn.put.some(({ lease }) => lease !== 0 && !state.leases.includes(lease)) ||
    txn.compare.some(
      ({ key, revision }) =>
        typeof revision === 'number' && revision > 0 && state.keys[key]?.revision !== revision,
    )
  )
}
