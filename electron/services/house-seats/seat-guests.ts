/**
 * Shares stretches of neighbouring places out among parties. The largest party goes first, into the shortest stretch that
 * takes it. One that fits nowhere gets what is left at the end, so that it splits no other party.
 * @returns the places of each party, in the order of `sizes`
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

/** As `seatParties`, but a guest who has places already first gets the end of a stretch that lies beside them. */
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
