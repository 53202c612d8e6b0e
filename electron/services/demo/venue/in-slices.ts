import { setImmediate as immediate } from 'node:timers/promises'

const sliceMs = 50

/** Maps a long list, yielding often enough for the till to keep its leases alive and its window responsive. */
export async function mapInSlices<T, Result>(
  items: Iterable<T>,
  map: (item: T) => Result,
): Promise<Result[]> {
  const results: Result[] = []
  let pauseAt = performance.now() + sliceMs
  for (const item of items) {
    results.push(map(item))
    if (performance.now() < pauseAt) continue
    await immediate()
    pauseAt = performance.now() + sliceMs
  }
  return results
}
