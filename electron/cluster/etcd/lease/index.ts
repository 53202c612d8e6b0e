import type { Log } from '../../../platform/logging/log'
import { ClusterFailure, type Connection } from '../model'

export interface KeepLeaseOptions {
  ttlSeconds: number
  log: Log
  /** Called at most once, when the lease has ended or has gone a full TTL without renewal (measured on our monotonic clock). */
  onLost(failure: ClusterFailure): void
}

export interface KeptLease {
  readonly leaseId: string
  /** Revokes the lease, which deletes all keys attached to it. */
  close(): Promise<void>
}

/**
 * Grants a lease and renews it every third of its TTL until it is closed or lost. The caller decides which keys to attach
 * and whether to replace a lost lease.
 * @throws ClusterFailure if the lease is not granted.
 */
export async function keepLease(connection: Connection, options: KeepLeaseOptions): Promise<KeptLease> {
  const { ttlSeconds, log, onLost } = options
  const ttlMs = ttlSeconds * 1_000
  // Start counting before the request is sent. etcd starts its timer later, so we never overestimate the time left.
  let endsAt = performance.now() + ttlMs
  const leaseId = await connection.leases.grant(ttlSeconds)
  let timer: NodeJS.Timeout | undefined
  let kept = true

  const lose = (failure: ClusterFailure) => {
    if (!kept) return
    kept = false
    clearTimeout(timer)
    clearTimeout(expiry)
    log.warn({ 'event.action': 'lease-lost', err: failure }, failure.message)
    onLost(failure)
  }
  const expire = () =>
    lose(new ClusterFailure('unavailable', `Lease ${leaseId} was not renewed for ${ttlSeconds} s`))
  let expiry = setTimeout(expire, Math.max(0, endsAt - performance.now()))

  const renew = async () => {
    const asked = performance.now()
    try {
      await connection.leases.renew(leaseId)
      endsAt = asked + ttlMs
      clearTimeout(expiry)
      if (kept) expiry = setTimeout(expire, Math.max(0, endsAt - performance.now()))
    } catch (error) {
      if (!(error instanceof ClusterFailure)) throw error
      if (error.kind === 'refused') return lose(error)
      log.warn({ 'event.action': 'lease-renewal-failed', err: error }, error.message)
    }
    if (kept) timer = setTimeout(renew, ttlMs / 3)
  }
  timer = setTimeout(renew, ttlMs / 3)

  return {
    leaseId,
    async close() {
      if (!kept) return
      kept = false
      clearTimeout(timer)
      clearTimeout(expiry)
      try {
        await connection.leases.revoke(leaseId)
      } catch (error) {
        log.debug(
          { 'event.action': 'lease-not-revoked', err: error },
          'could not revoke a lease; it will expire automatically',
        )
      }
    },
  }
}
