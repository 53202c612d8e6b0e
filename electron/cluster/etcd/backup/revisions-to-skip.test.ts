import { expect, it } from 'vitest'
import { revisionsToSkip } from './revisions-to-skip'

const opening = Date.parse('2026-11-20T18:00:00Z')
const second = 1_000
const year = 365 * 24 * 60 * 60 * second

/** @returns the restored cluster's starting revision */
const restored = (revision: number, at: number, seen?: number) =>
  revision + revisionsToSkip(new Date(at), { revision, seen })

it('starts each restore at a higher revision than all earlier ones, whichever backup is used', () => {
  const old = 5_000
  let last = old
  for (let n = 0; n < 100; n++) {
    const at = opening + n * second
    // Alternate between the very first backup and a backup taken a moment ago.
    const begun = restored(n % 2 ? last : old, at)
    expect(begun).toBeGreaterThan(last)
    last = begun + 20_000
  }
})

it('exceeds the highest revision seen, even if the clock was set back', () => {
  const seen = restored(5_000, opening) + 300
  expect(restored(5_000, opening - 20 * year, seen)).toBeGreaterThan(seen + 1_000_000)
  expect(restored(seen, 0)).toBeGreaterThan(seen + 1_000_000)
})

it('has enough revisions for thousands of years and thousands of restores', () => {
  let last = 5_000
  for (let n = 0; n < 10_000; n++) last = restored(last, opening, last)
  expect(Number.isSafeInteger(last)).toBe(true)
  expect(Number.isSafeInteger(restored(last, opening + 2_000 * year))).toBe(true)
})
