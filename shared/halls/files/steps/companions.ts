import { distance } from '../../seating-blocks'
import { type DraftSeat, sectionsOf } from '../draft'
import { Nearby } from '../geometry'
import type { Reading } from '../reading'

/** The maximum distance from a companion seat to a wheelchair space, in seat widths, unless the file pairs them. */
const reach = 8

/** @returns each companion seat's wheelchair space: the one given in the file, or otherwise the nearest unpaired one */
export function pairCompanions(seats: readonly DraftSeat[], reading: Reading): Map<DraftSeat, DraftSeat> {
  const pairs = new Map(sectionsOf(seats).flatMap(pairsIn))
  const lone = seats.filter(seat => seat.marks?.kind === 'companion' && !pairs.has(seat))
  if (reading.ask('lone-companion', lone.map(reading.seatName)) === 'seat')
    for (const seat of lone) seat.marks = { ...seat.marks, kind: 'seat' }
  return pairs
}

function pairsIn(section: readonly DraftSeat[]): [DraftSeat, DraftSeat][] {
  const places = section.filter(seat => seat.marks?.kind === 'wheelchair')
  const nearby = new Nearby(reach, places)
  const candidates = section
    .filter(seat => seat.marks?.kind === 'companion')
    .flatMap(seat => {
      const isNamed = ({ guid, row, label }: DraftSeat) =>
        guid === seat.companionOf || (row === seat.row && label === seat.companionOf)
      const named = seat.companionOf && places.find(isNamed)
      if (named) return { seat, place: named, cost: -1 }
      return nearby.around(seat).map(place => ({ seat, place, cost: distance(seat, place) }))
    })
    // Break ties from the left, so that no space in a row of pairs takes its neighbour's companion seat.
    .sort((a, b) => Math.round(10 * (a.cost - b.cost)) || a.seat.x + a.place.x - b.seat.x - b.place.x)
  const pairs = new Map<DraftSeat, DraftSeat>()
  const accompanied = new Set<DraftSeat>()
  for (const mayShare of [false, true])
    for (const { seat, place, cost } of candidates) {
      if (pairs.has(seat) || (accompanied.has(place) && !mayShare && cost >= 0)) continue
      pairs.set(seat, place)
      accompanied.add(place)
    }
  return [...pairs]
}
