import type { ReplicaState } from '../../../data/replica'

const beforeShowMs = 3 * 3_600_000

/**
 * Why a till must not restart for an update now; undefined if it may.
 * @param terminalId the till that would restart; undefined if it runs the nodes, so that all tills would stop
 */
export function whyNotNow(
  { baskets, inventories }: ReplicaState,
  terminalId: string | undefined,
  nowMs: number,
): 'baskets' | 'show' | undefined {
  for (const basket of baskets.values())
    if (terminalId === undefined || basket.value.terminalId === terminalId) return 'baskets'
  for (const { event } of inventories.values()) {
    if (!event || ['draft', 'cancelled', 'archived'].includes(event.value.status)) continue
    const beginsInMs = Date.parse(event.value.start) - nowMs
    if (beginsInMs >= 0 && beginsInMs <= beforeShowMs) return 'show'
  }
  return undefined
}
