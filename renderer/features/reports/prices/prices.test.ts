import { expect, it } from 'vitest'
import { sheetOf } from '#shared/reports/report-sheet'
import { catalogueOf } from '../../../ui/text/language'
import { csvOf } from '../export/csv'
import { demandIn } from './prices-page'

const zone = (name: string, places: number, sold: number) => [
  name,
  0,
  places,
  sold,
  0,
  sold / places,
  0,
  0,
  0,
]

it.each([
  [90, 10, /Front is well ahead at 90%.*Back lags at 10%/],
  [55, 45, /fairly even/],
  [100, 100, /91% sold. With so few seats left, you could raise all its prices.$/],
  [24, 6, /sold. Back lags at 6%/],
  [9, 0, /Too few/],
  [19, 0, /Too few/],
])('assesses zones that sold %i and %i of 100, and ignores a two-seat box', (front, back, words) => {
  const rows = [zone('Box', 2, 2), zone('Front', 100, front), zone('Back', 100, back), zone('no-zone', 20, 0)]
  expect(demandIn('run-zones', rows, ([name]) => String(name))).toMatch(words)
})

it('names all zones in a tie', () => {
  const rows = [zone('Front', 100, 60), zone('Side', 100, 0), zone('Back', 100, 0)]
  expect(demandIn('run-zones', rows, ([name]) => String(name))).toContain('Side and Back lag at 0%')
})

it('gives advice for next time when a run is over', () => {
  const rows = [zone('Front', 100, 60), zone('Back', 100, 0)]
  expect(demandIn('run-zones', rows, ([name]) => String(name), true)).toMatch(
    /^The run has ended and was 30% sold. For next/,
  )
})

it.each(['run-zones', 'run-prices'] as const)('exports a name with = in %s as text', async name => {
  const rows = [zone('=1+1', 10, 5)]
  const told = { currency: 'EUR', timeZone: 'UTC', books: await catalogueOf('en') }
  expect(csvOf(name, rows, told)).toContain("'=1+1")
  const { data } = sheetOf({ ...told, name, rows, when: '', revision: 1, at: '2026-01-01T00:00:00Z' })
  expect(data.flat()).toContainEqual({ value: '=1+1', type: String, format: '@' })
})
