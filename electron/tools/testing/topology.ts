import type { Topology, VenueComputer } from '#shared/computers/topology'

/** A venue that is selling, with these computers. Each is a running voter unless its entry says otherwise. */
export const topologyOf = (
  computers: Record<string, Partial<VenueComputer>>,
  rest: Partial<Topology> = {},
): Topology => ({
  way: 'copy',
  isShared: true,
  canSell: true,
  mayFail: 0,
  votes: 1,
  isChanging: false,
  asksForVotes: false,
  computers: Object.entries(computers).map(([name, own]) => ({
    id: name,
    name,
    till: name,
    isThis: false,
    role: 'voter',
    keepsData: true,
    isOn: true,
    node: 'follows',
    reaches: [],
    ...own,
  })),
  ...rest,
})
