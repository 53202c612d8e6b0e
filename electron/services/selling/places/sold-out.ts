import type { Wanted } from '#shared/selling/contract'
import type { Connection } from '../../../cluster/model'
import { keyspace } from '../../../keyspace'
import type { Replica } from '../../../replica'
import type { Clock } from '../../../terminal/clock'

/** How long the replica gets to catch up with the cluster's count. */
const catchUpMs = 250

/**
 * Whether the replica's "sold out" can be trusted: it has as many claims for the events as the cluster counts now. If
 * not, this resolves after the replica's next change, or after a short wait.
 */
export async function isPictureWhole(
  { connection, replica, clock }: { connection: Connection; replica: Replica; clock: Clock },
  wanted: readonly Wanted[],
): Promise<boolean> {
  const changed = nextChange(replica, clock)
  try {
    for (const eventId of new Set(wanted.map(want => want.eventId))) {
      const prefix = keyspace.claim.prefix(eventId)
      // Count the replica's claims first: they may change while the cluster is counting.
      const shown = claimsShown(replica, eventId)
      const { count } = await connection.range(prefix, `${prefix}~`, { countOnly: true })
      if (count === shown) continue
      await changed.happened
      return false
    }
    return true
  } finally {
    changed.stop()
  }
}

function claimsShown(replica: Replica, eventId: string): number {
  const areas = [...(replica.state.houses.get(eventId)?.areas.values() ?? [])]
  return areas.reduce((sum, { claims: { counts } }) => {
    return sum + counts.held + counts.reserved + counts.sold + counts.blocked
  }, 0)
}

function nextChange(replica: Replica, clock: Clock): { happened: Promise<void>; stop(): void } {
  let stop = () => {}
  const happened = new Promise<void>(resolve => {
    const stopListening = replica.onChange(() => resolve())
    const stopWaiting = clock.after(catchUpMs, resolve)
    stop = () => {
      stopListening()
      stopWaiting()
    }
  })
  return { happened, stop }
}
