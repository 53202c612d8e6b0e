import type { Stop, Topology } from '#shared/computers/topology'
import { useComputers } from '../../../stores/computers'
import { useLasting } from '../../../ui/use-lasting'

/** Long enough for a leader election or a normal start-up to finish. */
const quietMs = 8_000

export interface StandstillState {
  topology: Topology
  stop: Stop
}

/** Why the venue's computers cannot sell. Undefined until the outage is worth reporting. */
export function useStandstill(): StandstillState | undefined {
  const topology = useComputers(({ topology }) => (topology?.stop ? topology : undefined))
  const isStarting = topology?.stop?.is === 'starting'
  const isSlow = useLasting(isStarting, quietMs)
  return topology?.stop && (isSlow || !isStarting) ? { topology, stop: topology.stop } : undefined
}
