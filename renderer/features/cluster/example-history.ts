import type { ClusterHealth, HistoryPoint } from '#shared/cluster/contract'
import { slotMs } from '#shared/cluster/history'

/** A busy hour with one election and a short outage. */
export function exampleHistory({ at, nodes, standby }: ClusterHealth): { points: HistoryPoint[] } {
  const measured = [...nodes, standby ?? []].flat().filter(({ fsyncMs }) => fsyncMs !== undefined)
  const points = Array.from({ length: 360 }, (_, slot): HistoryPoint => {
    const wave = 2 + Math.sin(slot / 9) + Math.sin(slot / 23) / 2
    const [isElection, isOutage] = [slot === 200, slot >= 276 && slot < 288]
    const latencies = isOutage ? {} : { roundTripMs: 1 + wave, fsyncMs: 8 - wave }
    return {
      slot,
      at: new Date(Date.parse(at) - (359 - slot) * slotMs).toISOString(),
      writeMs: isOutage ? undefined : isElection ? 180 : 8 * wave,
      sales: isOutage ? 0 : Math.round((wave * slot) / 400),
      newLeader: isElection ? nodes[0]?.name : undefined,
      isOutage,
      nodes: Object.fromEntries(measured.map(({ name }) => [name, latencies])),
    }
  })
  return { points }
}
