const hourMs = 3_600_000

/** The times that people usually ask for, if they extend a reservation that ends at `endMs`. All are epoch milliseconds. */
export function laterEnds(endMs: number, startMs: number) {
  const ends = [
    { value: 'hour', atMs: endMs + hourMs },
    { value: 'day', atMs: endMs + 24 * hourMs },
    { value: 'tonight', atMs: startMs - hourMs },
  ] as const
  return ends.filter(({ value, atMs }) => atMs > endMs && (value !== 'day' || atMs <= startMs))
}
