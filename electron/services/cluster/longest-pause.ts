import type { Connection } from '../../cluster/etcd/model'

/** The pause between two writes, so that measuring adds no load. */
const everyMs = 50
/** The probe's leases have no keys, and simply expire. */
const leaseTtlSeconds = 5

/**
 * Writes to the cluster repeatedly, like a till with pending sales, until `signal` aborts.
 * @param onPause called as soon as a successful write ends the longest pause so far
 * @returns the longest time without a successful write, in milliseconds
 */
export async function longestPause(
  connection: Pick<Connection, 'leases'>,
  signal: AbortSignal,
  onPause?: (ms: number) => void,
): Promise<number> {
  let longestMs = 0
  let confirmedAt = performance.now()
  while (!signal.aborted) {
    // Granting a lease requires a quorum and a disk write, but leaves no key behind.
    const confirmed = await connection.leases.grant(leaseTtlSeconds).then(
      () => true,
      () => false,
    )
    const now = performance.now()
    if (confirmed && now - confirmedAt > longestMs) onPause?.(now - confirmedAt)
    longestMs = Math.max(longestMs, now - confirmedAt)
    if (confirmed) confirmedAt = now
    await new Promise(resolve => setTimeout(resolve, everyMs))
  }
  return longestMs
}
