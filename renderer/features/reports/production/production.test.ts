import { expect, it } from 'vitest'
import { columnOf } from '../rules/table'
import { pacePoints, paceStatusOn } from './pace'
import { mostAlike, type ProductionRun, runOf, runsBefore, usualRun } from './runs'

const run = (productionId: string, firstNight: string, more?: Partial<ProductionRun>): ProductionRun => ({
  productionId,
  name: productionId,
  type: 'Play',
  currency: 'EUR',
  firstNight,
  lastNight: firstNight,
  sold: 10,
  capacity: 600,
  ...more,
})
const today = '2026-12-30'
const panto = run('panto-26', '2026-12-31', { name: 'Cinderella', lastNight: '2027-01-02', sold: 50 })
const lastPanto = run('panto-25', '2026-01-01', { name: 'Cinderella', sold: 900 })
const spring = run('spring', '2027-03-01')
const tour = run('tour', '2026-11-01', { currency: 'CHF' })
const play = run('play', '2026-06-01')
const runs = [
  run('draft', '2027-09-01', { sold: 0 }),
  spring,
  panto,
  tour,
  run('gig', '2026-10-01', { type: 'Club' }),
  play,
  lastPanto,
]

it('defaults to the best-selling current run, or otherwise the latest with sales', () => {
  expect(usualRun(runs, today)).toBe(panto)
  expect(usualRun(runs, '2027-06-01')).toBe(spring)
})

it('shows a production in its own currency, regardless of the previous page’s', () => {
  expect(runOf(runs, 'tour', 'EUR')).toBe(tour)
})

it('compares with a run of the same name, then the last finished run of its type, and with nothing if it is the first', () => {
  const found = [panto, spring, lastPanto].map(run => mostAlike(runsBefore(runs, run), run, today))
  expect(found).toEqual([lastPanto, play, undefined])
  expect(mostAlike(runs, run('jazz', today, { type: 'Jazz' }), today)).toBeUndefined()
})

it('prefers an earlier run in a room of similar size', () => {
  const inLoft = run('reading', '2026-02-01', { capacity: 90 })
  const alike = (capacity: number) => mostAlike([play, inLoft], { ...spring, capacity }, today)
  expect([80, 500, 5_000].map(alike)).toEqual([inLoft, play, play])
})

const paced = (of: ProductionRun, ...totals: [days: number, sold: number][]) => ({
  run: of,
  rows: totals.map(([days, sold]) => [of.productionId, '', days, sold, 0, 0]),
})

it('aligns two runs on their first nights, across New Year, and ends the line today', () => {
  const points = pacePoints(paced(panto, [2, 50]), paced(lastPanto, [3, 20], [0, 900]), 'sold', today)
  expect(points.map(({ label, value, before }) => [label, value, before])).toEqual([
    ['4 days before', 0, 0],
    ['3 days before', 0, 20],
    ['2 days before', 50, 20],
    ['1 day before', 50, 20],
    ['First night', null, 900],
    ['1 day after', null, 900],
    ['2 days after', null, 900],
  ])
  expect(points[2]?.href).toContain('until=2026-12-29&productionId=panto-26')
})

it('follows a single date until its last refund', () => {
  const points = pacePoints(paced(play, [0, 12], [-2, 10]), undefined, 'sold', today)
  expect(points.map(({ value }) => value)).toEqual([0, 12, 12, 10])
})

it('groups refunds made long after the last night into one final point', () => {
  const points = pacePoints(paced(play, [0, 12], [-1, 11], [-90, 10], [-200, 9]), undefined, 'sold', today)
  expect(points.map(({ label, value }) => [label, value])).toEqual([
    ['1 day before', 0],
    ['First night', 12],
    ['1 day after', 11],
    ['200 days after', 9],
  ])
})

it.each([
  [0.6, 'behind, with 55% sold against 60%'],
  [0.59, 'about the same, with 55% sold against 59%'],
  [0.51, 'about the same, with 55% sold against 51%'],
  [0.5, 'ahead, with 55% sold against 50%'],
])('judges a larger run by its share sold, from a gap of five points: %d', (earlier, verdict) => {
  const rows = (sold: number, full: number) => [
    Object.assign(['', '', 2, sold, sold, sold], { [columnOf('run-pace', 'full').at]: full }),
  ]
  expect(paceStatusOn(2, rows(1_650, 0.55), rows(590, earlier))).toContain(verdict)
})
