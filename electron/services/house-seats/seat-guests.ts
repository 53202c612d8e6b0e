/**
 * Distributes runs of adjacent places among parties. The largest party goes first, into the shortest run that fits it. A
 * party that fits nowhere is seated last in the leftover places, so that it does not split another party.
 * @returns each party's places, in the order of `sizes`
 */
export function seatParties<Place>(
  stretches: readonly (readonly Place[])[],
  sizes: readonly number[],
): { places: Place[]; isApart: boolean }[] {
  const left = stretches.map(stretch => [...stretch])
  const parties = sizes.map(size => ({ size, places: [] as Place[], isApart: false }))
  for (const party of parties.toSorted((a, b) => b.size - a.size)) {
    const [shortest] = left.filter(({ length }) => length >= party.size).sort((a, b) => a.length - b.length)
    party.places = shortest?.splice(0, party.size) ?? []
    party.isApart = !shortest
  }
  const rest = left.sort((a, b) => b.length - a.length).flat()
  return parties.map(({ size, places, isApart }) => ({
    places: isApart ? rest.splice(0, size) : places,
    isApart,
  }))
}

/** Like `seatParties`, but guests who already have places are first given the end of a run next to those places. */
export function seatGuests<Place extends Own, Own>(
  stretches: readonly (readonly Place[])[],
  guests: readonly { count: number; beside: readonly Own[] }[],
  areNeighbours: (one: Own, other: Own) => boolean,
): { places: Place[]; isApart: boolean }[] {
  const left = stretches.map(stretch => [...stretch])
  const joined = guests.map(({ count, beside }) => {
    const touches = (place: Place | undefined) => place && beside.some(other => areNeighbours(other, place))
    const stretch = left.find(run => run.length >= count && (touches(run[0]) || touches(run.at(-1))))
    return stretch?.splice(touches(stretch[0]) ? 0 : -count, count)
  })
  const others = seatParties(
    left,
    guests.flatMap(({ count }, n) => (joined[n] ? [] : count)),
  )
  return guests.map(({ beside }, n) => {
    const { places = [], isApart = false } = joined[n] ? { places: joined[n] } : (others.shift() ?? {})
    return { places, isApart: isApart || (!joined[n] && beside.length > 0) }
  })
}
