import { classify } from './classify'
import type { GrpcCallOptions } from './client'
import type { Host } from './host'

/** How long to cache a member's answer about this user's permissions, which may change. */
export const askAgainMs = 60_000

const answers = new WeakMap<Host, { may: boolean; until: number }>()

/**
 * Whether this user may run maintenance and take backups on a member. Never rejects: if the member is unreachable,
 * returns its last answer, or true if there is none.
 *
 * The check requests the hash of a revision that will never exist. etcd denies the request to non-admins, and immediately
 * returns a "no such revision" error to an admin. It reads and writes nothing, and needs no quorum.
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
