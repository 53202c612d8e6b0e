import type { Topology, VenueComputer } from '#shared/computers/topology'

const names = ['Weighroom', 'Foyer', 'Studio', 'Bar', 'Kiosk']

/** A working venue with one computer per entry. By default, the computers are online voting nodes that can reach each other. */
export function topologyOf(
  way: Topology['way'],
  computers: Partial<VenueComputer>[],
  rest: Partial<Topology> = {},
): Topology {
  return {
    way,
    isShared: way !== 'one',
    canSell: !rest.stop,
    mayFail: way === 'three' && computers.slice(0, 3).every(({ isOn = true }) => isOn) ? 1 : 0,
    votes: way === 'three' ? 3 : 1,
    isChanging: false,
    asksForVotes: false,
    computers: names.slice(0, computers.length).map((name, at) => ({
      id: name,
      name,
      till: `T0${at + 1}`,
      address: `192.0.2.${at + 11}`,
      isThis: false,
      role: 'voter',
      keepsData: true,
      isOn: true,
      reaches: names,
      ...computers[at],
    })),
    ...rest,
  }
}

export const leader = { node: 'leads', isThis: true } as const
export const follower = { node: 'follows' } as const
export const copy = { node: 'follows', role: 'copy' } as const
export const onlyTill = { role: 'till', keepsData: false } as const
