/** A party of at least this size is assumed to be a school class or a tour group, so its adults should be spread out. */
const partyFrom = 10

/** Spreads each price type of a large party evenly along the rows, so that three teachers sit among forty children. */
export function sharedOut(priceTypes: readonly string[]): string[] {
  if (priceTypes.length < partyFrom) return [...priceTypes]
  const counts = new Map<string, number>()
  for (const own of priceTypes) counts.set(own, (counts.get(own) ?? 0) + 1)
  return [...counts]
    .flatMap(([priceType, count]) =>
      Array.from({ length: count }, (_, n) => ({ priceType, at: (n + 0.5) / count })),
    )
    .sort((a, b) => a.at - b.at)
    .map(({ priceType }) => priceType)
}
