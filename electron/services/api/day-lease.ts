import { rememberedForMs } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'

/** Only keys written within this interval share a lease, so that a day's keys do not all expire together. */
const sharedForMs = 5 * 60_000

export interface DayLease {
  /** Runs `write` with a lease that lasts at least `rememberedForMs`. */
  with<T>(write: (leaseId: string) => Promise<T>): Promise<T>
}

export function createDayLease({ connection, clock }: Uses<'connection' | 'clock'>): DayLease {
  let current: { leaseId: Promise<string>; at: number } | undefined
  return {
    async with(write) {
      const at = clock.monotonic()
      if (!current || at - current.at > sharedForMs)
        current = { leaseId: connection.leases.grant((rememberedForMs + sharedForMs) / 1_000), at }
      try {
        return await write(await current.leaseId)
      } catch (error) {
        // The lease may not exist: its grant failed, or the cluster was restored.
        current = undefined
        throw error
      }
    },
  }
}
