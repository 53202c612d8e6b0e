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
