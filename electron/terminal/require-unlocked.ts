import type { Lock } from '#shared/backups/recovery'
import { joined } from '#shared/base/folded'
import { Refusal } from '#shared/contract/refusals'
import { locksIn, type ReplicaState } from '../data/replica'

/** @param typed an order's id, or a code in any spelling. A gift card may be locked although the cluster lacks it. */
export const isLocked = (state: ReplicaState, kind: Lock['kind'], typed: string): boolean =>
  [...locksIn(state).values()].some(lock => lock.kind === kind && joined(lock.id) === joined(typed))

/**
 * For a look-up before money is taken. The connection refuses the write anyway, but that is too late for the cashier.
 * @throws Refusal `LOCKED_AFTER_RESTORE`
 */
export function requireUnlocked(state: ReplicaState, kind: Lock['kind'], typed: string): void {
  if (isLocked(state, kind, typed)) throw new Refusal('LOCKED_AFTER_RESTORE', { kind })
}
