import { z } from 'zod'
import { id } from '../base/ids'
import type { TerminalStatus } from '../base/system-contract'
import type { Topology } from '../computers/topology'

export const packRules = z.strictObject({
  /** How long before a performance the tills save its pack. */
  minutesBefore: z.number().int().min(15).max(1_440),
  /** How many manual tickets each sales till gets. */
  blanks: z.number().int().min(1).max(99),
  prints: z.boolean(),
  /** Tills that get no seats, such as those in the office and at the door. */
  notWindows: z.array(id).max(200),
})
export type OfflinePackRules = z.infer<typeof packRules>

export const usualPackRules: OfflinePackRules = {
  minutesBefore: 90,
  blanks: 20,
  prints: false,
  notWindows: [],
}

/** Whether the till is cut off from its cluster. Nobody can sign in then, so its packs can be opened without signing in. */
export function isDown(status: TerminalStatus | undefined, topology: Topology | undefined): boolean {
  const { phase, starting, notStarted, nodes = [] } = status ?? {}
  const causes = nodes.flatMap(({ cause }) => cause?.code ?? [])
  // A till whose access was revoked may be in the wrong hands.
  if (causes.includes('shut-out')) return false
  const isWaiting = phase === 'starting' && typeof starting === 'object' && starting.code === 'start.waiting'
  const reachesNoNode = phase === 'kept-out' && causes.length > 0
  return isWaiting || reachesNoNode || phase === 'no-quorum' || Boolean(topology?.stop ?? notStarted)
}
