import type { Lock } from '#shared/backups/recovery'
import { joined } from '#shared/base/folded'
import { Refusal } from '#shared/contract/refusals'
import { locksIn, type ReplicaState } from '../data/replica'

/** @param typed an order's id, or a code in any format. A gift card may be locked even if it is missing from the cluster. */
export const isLocked = (state: ReplicaState, kind: Lock['kind'], typed: string): boolean =>
  [...locksIn(state).values()].some(lock => lock.kind === kind && joined(lock.id) === joined(typed))

/**
 * An early check before money is taken. The connection would refuse the write anyway, but too late for the cashier.
 * @throws Refusal `LOCKED_AFTER_RESTORE`
 */
export function requireUnlocked(state: ReplicaState, kind: Lock['kind'], typed: string): void {
  if (isLocked(state, kind, typed)) throw new Refusal('LOCKED_AFTER_RESTORE', { kind })
}
