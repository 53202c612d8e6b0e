import type { Connection } from '../../cluster/etcd/model'

/** The pause between two writes, so that measuring adds no load. */
const everyMs = 50
/** The probe's leases have no keys, and simply expire. */
const leaseTtlSeconds = 5

/**
 * Writes through the whole cluster again and again, as a till does that has sales waiting, until `signal` aborts.
 * @returns the longest time without a confirmation, in milliseconds
 */
export async function longestPause(
  connection: Pick<Connection, 'leases'>,
  signal: AbortSignal,
): Promise<number> {
  let longestMs = 0
  let confirmedAt = performance.now()
  while (!signal.aborted) {
    // Granting a lease needs a quorum and its disks, and leaves no key behind.
    const confirmed = await connection.leases.grant(leaseTtlSeconds).then(
      () => true,
      () => false,
    )
    const now = performance.now()
    longestMs = Math.max(longestMs, now - confirmedAt)
    if (confirmed) confirmedAt = now
    await new Promise(resolve => setTimeout(resolve, everyMs))
  }
  return longestMs
}
