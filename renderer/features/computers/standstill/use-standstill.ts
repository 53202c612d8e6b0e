import type { House, Stop } from '#shared/computers/house'
import { useComputers } from '../../../stores/computers'
import { useLasting } from '../../../ui/use-lasting'

/** An election, or an ordinary start, is over by then. */
const quietMs = 8_000

export interface Standstill {
  house: House
  stop: Stop
}

/** Why the house's computers cannot sell, once that is worth telling. */
export function useStandstill(): Standstill | undefined {
  const house = useComputers(({ house }) => (house?.stop ? house : undefined))
  const isStarting = house?.stop?.is === 'starting'
  const isSlow = useLasting(isStarting, quietMs)
  return house?.stop && (isSlow || !isStarting) ? { house, stop: house.stop } : undefined
}
