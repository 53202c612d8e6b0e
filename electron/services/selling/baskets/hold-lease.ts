import { bulkhead, ConstantBackoff, handleWhen, retry } from 'cockatiel'
import { ClusterFailure } from '../../../cluster/etcd/model'
import { isUnanswered } from '../../../terminal/refusing'
import type { Uses } from '../../../terminal/uses'

/** A basket only opens on a lease that was granted or renewed at most this long ago. */
const freshForMs = 60_000

/** How long a lease outlives its hold, so that the till releases the hold before the cluster does. */
const beyondHoldMs = 120_000

/** How many times an unanswered revocation is retried. */
const revokeTries = 2

/** Provides the leases for baskets. */
export interface HoldLeases {
  /**
   * Returns a lease with its full time left. A lease is reused as long as every request on it has been answered.
   *
   * The lease is marked as in use immediately, because another window's attempt to open a basket may end with an unknown
   * outcome while this attempt is still waiting. The caller must call `closed` when its attempt ends, whatever the
   * outcome.
   */
  forNewBasket(): Promise<string>
  /** Call this when a request on the lease gets no response, so that no new basket uses the lease. */
  distrust(leaseId: string): void
  /** Call this when the cluster reports that the lease has ended, so that no new basket uses the lease. */
  over(leaseId: string): void
  opened(leaseId: string): void
  /**
   * Grants a separate lease for a relocated basket that should last `forMs`. The relocation may commit late, so this
   * terminal does not revoke the lease until a basket has been opened on it.
   */
  forRelocation(forMs: number): Promise<string>
  /**
   * Resets a lease to its full time. A lease with an unanswered request is not renewed, because that would also keep a
   * late write alive.
   * @returns how long a basket on the lease can now last, or undefined if the lease was not renewed
   * @throws ClusterFailure `lease-not-found` if the lease has ended
   */
  renew(leaseId: string): Promise<number | undefined>
  /** How much longer a basket on the lease can last. Zero or less if the lease has ended. */
  leftMs(leaseId: string): Promise<number>
  /** Revokes a lease that no basket needs. */
  revoke(leaseId: string): void
  /**
   * Call this when a basket on the lease has ended, or an attempt to open one has. A distrusted lease is revoked once it
   * has no baskets, which deletes any late writes.
   */
  closed(leaseId: string): void
  /**
   * Resolves once no delayed request can hold a place on the lease, either because every request has been answered or
   * because the lease has been revoked.
   *
   * Resolves immediately if other baskets use the lease, since revoking it would end them. In that case, a late hold is
   * removed when the watch reports it.
   * @throws ClusterFailure if the lease could not be revoked
   */
  harmless(leaseId: string): Promise<void>
}

interface HoldLeasesOptions extends Uses<'connection' | 'clock' | 'log'> {
  holdTtlMs: () => number
  /** Called before a lease is given to a basket. @throws ClusterFailure if it is too early to open baskets */
  requireSettled(): void
}

export function createHoldLeases(options: HoldLeasesOptions): HoldLeases {
  const { connection, clock, holdTtlMs, requireSettled, log } = options
  const oneAtATime = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const again = retry(handleWhen(isUnanswered), {
    maxAttempts: revokeTries,
    backoff: new ConstantBackoff(100),
  })
  const baskets = new Map<string, number>()
  const distrusted = new Set<string>()
  const revocations = new Map<string, Promise<void>>()
  let current: { leaseId: string; renewedAt: number } | undefined

  const grant = async () => {
    const at = clock.monotonic()
    const leaseId = await connection.leases.grant(Math.ceil((holdTtlMs() + beyondHoldMs) / 1000))
    current = { leaseId, renewedAt: at }
    return leaseId
  }

  const revokeUnused = (leaseId: string) => {
    if (leaseId === current?.leaseId || (baskets.get(leaseId) ?? 0) > 0) return
    baskets.delete(leaseId)
    const revoked = revoke(leaseId)
    if (!distrusted.delete(leaseId)) return
    revocations.set(leaseId, revoked)
    revoked.finally(() => revocations.delete(leaseId)).catch(() => undefined)
  }

  const revoke = (leaseId: string): Promise<void> => {
    const revoked = revokeSurely(leaseId)
    revoked.catch((error: unknown) => {
      // The lease will expire anyway; until then its places stay on hold.
      log.warn(
        { 'event.action': 'lease-revoke-failed', err: error },
        'could not revoke a lease; it will expire automatically',
      )
    })
    return revoked
  }

  /** Revoking twice is harmless, so retries are safe. */
  const revokeSurely = (leaseId: string) =>
    again.execute(async () => {
      try {
        await connection.leases.revoke(leaseId)
      } catch (error) {
        if (!(error instanceof ClusterFailure) || error.reason !== 'lease-not-found') throw error
      }
    })

  const inUse = (leaseId: string) => void baskets.set(leaseId, (baskets.get(leaseId) ?? 0) + 1)

  const currentOrNew = async (): Promise<string> => {
    if (!current) return grant()
    if (clock.monotonic() - current.renewedAt < freshForMs) return current.leaseId
    const { leaseId } = current
    const at = clock.monotonic()
    try {
      await connection.leases.renew(leaseId)
      current = { leaseId, renewedAt: at }
      return leaseId
    } catch (error) {
      if (!(error instanceof ClusterFailure)) throw error
      current = undefined
      revokeUnused(leaseId)
      return grant()
    }
  }

  return {
    forNewBasket: () =>
      oneAtATime.execute(async () => {
        requireSettled()
        const leaseId = await currentOrNew()
        inUse(leaseId)
        return leaseId
      }),
    async forRelocation(forMs) {
      requireSettled()
      return connection.leases.grant(Math.ceil((forMs + beyondHoldMs) / 1000))
    },
    async renew(leaseId) {
      if (distrusted.has(leaseId)) return undefined
      const at = clock.monotonic()
      const seconds = await connection.leases.renew(leaseId)
      return seconds * 1000 - beyondHoldMs - (clock.monotonic() - at)
    },
    async leftMs(leaseId) {
      const at = clock.monotonic()
      const seconds = await connection.leases.timeToLive(leaseId)
      return seconds * 1000 - beyondHoldMs - (clock.monotonic() - at)
    },
    revoke: leaseId => void revoke(leaseId),
    distrust(leaseId) {
      distrusted.add(leaseId)
      if (current?.leaseId === leaseId) current = undefined
      revokeUnused(leaseId)
    },
    over(leaseId) {
      if (current?.leaseId === leaseId) current = undefined
    },
    opened: inUse,
    closed(leaseId) {
      baskets.set(leaseId, Math.max(0, (baskets.get(leaseId) ?? 0) - 1))
      revokeUnused(leaseId)
    },
    harmless: async leaseId => revocations.get(leaseId),
  }
}
