import { classify } from './classify'
import type { GrpcCallOptions } from './client'
import type { Host } from './host'

/** How long a member's answer about this user's permissions holds: they may change. */
export const askAgainMs = 60_000

const answers = new WeakMap<Host, { may: boolean; until: number }>()

/**
 * Whether this user may do maintenance and take backups at a member. Never rejects: the last answer holds while the
 * member gives none, and before the first the user may try.
 *
 * It asks for the hash of a revision that will never come. etcd refuses everybody but an admin, and tells an admin at
 * once that there is no such revision: it reads and writes nothing, and needs no quorum.
 */
export async function mayMaintainAt(host: Host, call: GrpcCallOptions): Promise<boolean> {
  const known = answers.get(host)
  if (known && performance.now() < known.until) return known.may
  const failure = await host.calls.hashKeysAt(Number.MAX_SAFE_INTEGER, call).then(
    () => undefined,
    (error: unknown) => classify(error, 'read').failure,
  )
  if (failure?.kind === 'unavailable') return known?.may ?? true
  const may = failure?.reason !== 'permission-denied'
  answers.set(host, { may, until: performance.now() + askAgainMs })
  return may
}
