const hourMs = 3_600_000

/** Commonly requested new expiry times for a reservation that expires at `endMs`. Times are in epoch milliseconds. */
export function laterEnds(endMs: number, startMs: number) {
  const ends = [
    { value: 'hour', atMs: endMs + hourMs },
    { value: 'day', atMs: endMs + 24 * hourMs },
    { value: 'tonight', atMs: startMs - hourMs },
  ] as const
  return ends.filter(({ value, atMs }) => atMs > endMs && (value !== 'day' || atMs <= startMs))
}
