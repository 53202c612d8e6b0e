import type { VenueComputer } from '#shared/computers/topology'

/** Whether a computer has a node or is due to get one. */
export const holdsData = ({ role, node }: VenueComputer): boolean => role !== 'till' || node !== undefined

/** One direction is enough, since connections are bidirectional. */
export const areLinked = (one: VenueComputer, other: VenueComputer): boolean =>
  one.isOn && other.isOn && (one.reaches.includes(other.id) || other.reaches.includes(one.id))

/** A line in the diagram, in a 100 × 100 box. `feeds` means that the leader replicates changes over this link. */
export interface TopologyLink {
  id: string
  path: string
  state: 'feeds' | 'up' | 'down'
}

const middleOf = (computer: VenueComputer, row: readonly VenueComputer[]) =>
  ((row.indexOf(computer) + 0.5) * 100) / row.length

/** An arc between each pair of computers in a row. Replication arcs start at the leader. */
export const archesOver = (row: readonly VenueComputer[]): TopologyLink[] =>
  row.flatMap((one, at) =>
    row.slice(at + 1).map((other, between): TopologyLink => {
      const [from, to] = other.node === 'leads' ? [other, one] : [one, other]
      const [start, end, top] = [
        middleOf(from, row),
        middleOf(to, row),
        between > 0 || row.length === 2 ? -24 : 30,
      ]
      const feeds = from.node === 'leads' && (to.node === 'follows' || to.node === 'copying')
      return {
        id: `${one.id} ${other.id}`,
        path: `M${start} 100C${start} ${top} ${end} ${top} ${end} 100`,
        state: !areLinked(one, other) ? 'down' : feeds ? 'feeds' : 'up',
      }
    }),
  )

/** A line from each online till to each computer that stores data. */
export const wiresBetween = (
  holders: readonly VenueComputer[],
  tills: readonly VenueComputer[],
): TopologyLink[] =>
  tills
    .filter(({ isOn }) => isOn)
    .flatMap(till =>
      holders
        .filter(holder => !till.isThroughFirst || holders.length === 1 || areLinked(holder, till))

        .map((holder): TopologyLink => {
          const [start, end] = [middleOf(holder, holders), middleOf(till, tills)]
          return {
            id: `${holder.id} ${till.id}`,
            path: `M${start} 0C${start} 70 ${end} 30 ${end} 100`,
            state: areLinked(holder, till) ? 'up' : 'down',
          }
        }),
    )
