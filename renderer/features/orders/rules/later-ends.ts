const hourMs = 3_600_000

/** The commonly requested times that would extend a reservation expiring at `endMs`. All times are epoch milliseconds. */
export function laterEnds(endMs: number, startMs: number) {
  const ends = [
    { value: 'hour', atMs: endMs + hourMs },
    { value: 'day', atMs: endMs + 24 * hourMs },
    { value: 'tonight', atMs: startMs - hourMs },
  ] as const
  return ends.filter(({ value, atMs }) => atMs > endMs && (value !== 'day' || atMs <= startMs))
}
