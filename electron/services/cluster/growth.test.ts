import { expect, it } from 'vitest'
import { growthOf, withFilling } from './space'

const hour = 3_600_000
const at = (hours: number, usedBytes: number) => ({ at: hours * hour, usedBytes })

it('reports no growth during the first hour', () => {
  expect(growthOf([at(0, 100)], at(0.9, 500))).toEqual({ seenMs: 0.9 * hour })
  expect(growthOf([], at(5, 100))).toEqual({ seenMs: 0 })
})

it('extrapolates daily growth from the observed rate', () => {
  expect(growthOf([at(0, 100), at(1, 150)], at(2, 200))).toMatchObject({ growthPerDayBytes: 1_200 })
  expect(growthOf([at(0, 300)], at(24, 250))).toMatchObject({ growthPerDayBytes: -50 })
})

it('measures from when space was last reclaimed, so that freed space does not offset later sales', () => {
  const before = [at(0, 100), at(10, 1_000)]
  expect(growthOf(before, at(10.1, 200))).toEqual({ seenMs: 0 })
  expect(growthOf([...before, at(10.25, 200)], at(12.25, 210))).toMatchObject({ growthPerDayBytes: 120 })
})

it('keeps one sample every fifteen minutes for a week', () => {
  const kept = Array.from({ length: 24 * 8 * 60 }, (_, minute) => at(minute / 60, minute)).reduce(
    withFilling,
    [],
  )
  expect(kept).toHaveLength(24 * 7 * 4)
})

it('starts again when the clock is set back', () => {
  expect(withFilling([at(10, 1), at(11, 2)], at(5, 3))).toEqual([at(5, 3)])
})
