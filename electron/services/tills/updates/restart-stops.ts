import type { House } from '#shared/computers/house'

/** Whom a restart of this computer stops. `majority`: all tills, but only because another of the three voters is away. */
export function restartStops(runsNodes: boolean, house: House | undefined): 'itself' | 'all' | 'majority' {
  const own = house?.computers.find(({ isThis }) => isThis)
  if (!house || own?.role !== 'voter') return runsNodes ? 'all' : 'itself'
  if (house.way !== 'three') return 'all'
  return house.mayFail === 0 && (own.node === 'leads' || own.node === 'follows') ? 'majority' : 'itself'
}
