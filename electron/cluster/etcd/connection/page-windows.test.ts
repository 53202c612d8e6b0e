import fc from 'fast-check'
import { v4, v7 } from 'uuid'
import { describe, expect, it } from 'vitest'
import { type KeyWindow, pageWindows } from './page-windows'

/** Reads all keys in pages, as etcd would return them. `counted` is the total number of keys that etcd would count. */
function readAll(keys: readonly string[], prefix: string, pageSize: number) {
  const sorted = keys.filter(key => key.startsWith(prefix)).sort()
  const next = pageWindows(prefix, pageSize)
  const read: string[] = []
  let counted = 0
  for (let window: KeyWindow | undefined = { from: prefix }; window; ) {
    const { from, to }: KeyWindow = window
    const within = sorted.slice(placeOf(sorted, from), to === undefined ? undefined : placeOf(sorted, to))
    const kvs = within.slice(0, pageSize).map(key => ({ key }))
    read.push(...kvs.map(({ key }) => key))
    counted += within.length
    window = next({ kvs, more: within.length > pageSize, count: within.length })
  }
  return { read, sorted, counted }
}

/** The index of `key` in the sorted list, or the index at which it would be inserted. */
function placeOf(sorted: readonly string[], key: string): number {
  let [low, high] = [0, sorted.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((sorted[middle] ?? '') < key) low = middle + 1
    else high = middle
  }
  return low
}

it('reads every key once, in order, however they are named', () => {
  const part = fc.string({
    unit: fc.constantFrom('0', '1', '9', 'a', 'f', 'Z', '-', '.', '%', '~'),
    maxLength: 6,
  })
  const key = fc.array(part, { minLength: 1, maxLength: 3 }).map(parts => `claim:${parts.join(':')}`)
  fc.assert(
    fc.property(
      fc.uniqueArray(key, { maxLength: 300 }),
      fc.integer({ min: 1, max: 20 }),
      (keys, pageSize) => {
        const { read, sorted } = readAll([...keys, 'claim', 'area:1', 'event:1'], 'claim:', pageSize)
        expect(read).toEqual(sorted)
      },
    ),
    { numRuns: 2_000 },
  )
})

describe('makes etcd count each key about a dozen times, regardless of the number of pages', () => {
  const pageSize = 100
  const kinds: Record<string, (count: number) => string[]> = {
    'orders, named by time': count =>
      Array.from({ length: count }, (_, n) => `order:${v7({ msecs: 1_760_000_000_000 + n * 30_000 })}`),
    'places, event by event': count =>
      Array.from({ length: count / 250 }, () => v4()).flatMap(event =>
        Array.from({ length: 250 }, (_, n) => `claim:${event}:floor:${String(n).padStart(5, '0')}`),
      ),
    numbers: count => Array.from({ length: count }, (_, n) => `ledger:T01:${String(n).padStart(9, '0')}`),
  }
  it.each(Object.entries(kinds))('%s', (_, keysOf) => {
    const prefix = `${keysOf(250)[0]?.split(':')[0]}:`
    for (const count of [10_000, 40_000]) {
      const { read, sorted, counted } = readAll(keysOf(count), prefix, pageSize)
      expect(read).toEqual(sorted)
      expect(counted / count).toBeLessThan(15)
    }
  })
})
