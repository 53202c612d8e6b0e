import { dsvFormat } from 'd3-dsv'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { gridPlan } from '../../../testing/grid-plan'
import { askedIn, rowsIn, tried } from '../../../testing/plan-files'
import { rounded } from '../../coordinate'
import type { HallPlan } from '../../plan'
import { holdKinds } from '../../venue'
import { csvOf } from './write-csv'

const awkward = [
  '=1+1',
  '-',
  "'",
  ' A ',
  '007',
  '1-2',
  'a;b,"c"',
  'two\r\nlines',
  '@x',
  'Total',
  '1',
  'A',
  'Süd 🎭',
]
const text = fc.oneof(fc.constantFrom(...awkward), fc.string({ minLength: 1, maxLength: 12 }))
const id = fc.uuid()
const figure = fc.double({ min: -10_000, max: 10_000, noNaN: true }).map(rounded)
const points = fc.array(fc.tuple(figure, figure), { minLength: 1, maxLength: 3 })
const some = <T>(item: fc.Arbitrary<T>) => fc.array(item, { maxLength: 3 })
const record = <T extends object, More extends object>(
  always: { [K in keyof T]: fc.Arbitrary<T[K]> },
  maybe: More,
) =>
  fc.record({ ...always, ...maybe }, { requiredKeys: Object.keys(always) as never[], noNullPrototype: true })

const whereabouts = { level: fc.oneof(text, fc.constant('')), door: text }
const seat = record(
  {
    seatId: id,
    label: text,
    x: figure,
    y: figure,
    kind: fc.constantFrom('seat', 'wheelchair', 'companion', 'restricted-view'),
  },
  {
    zone: fc.constantFrom('zone-a', 'zone-b'),
    companionOf: id,
    insteadOf: fc.array(id, { minLength: 1, maxLength: 4 }),
    door: text,
    viewNote: text,
    grade: fc.integer({ min: 1, max: 5 }),
    heldFor: fc.constantFrom(...holdKinds),
    isRemovable: fc.boolean(),
  },
)
const zone = (zoneId: string) =>
  record({ zoneId: fc.constant(zoneId), name: text }, { colour: fc.constant('#1f4FD6') })
const row = record({ label: text, seats: some(seat) }, { isTable: fc.boolean() })
const dataUrl = fc.constant(`data:image/png;base64,${'+/A='.repeat(9_000)}`)
const anyPlan = record(
  {
    zones: fc.tuple(zone('zone-a'), zone('zone-b')),
    sections: fc.uniqueArray(record({ areaId: id, name: text, rows: some(row) }, whereabouts), {
      maxLength: 3,
      selector: one => one.areaId,
    }),
    standing: some(
      record({ areaId: id, name: text, capacity: fc.integer({ min: 1, max: 1e6 }), points }, whereabouts),
    ),
    fixtures: some(
      record(
        { fixtureId: id, kind: fc.constantFrom('stage', 'door', 'other'), label: whereabouts.level, points },
        {},
      ),
    ),
  },
  { picture: record({ dataUrl, x: figure, y: figure, width: fc.constant(12.5) }, {}) },
) as fc.Arbitrary<HallPlan>

it('round-trips any plan with either decimal mark', () => {
  fc.assert(
    fc.property(anyPlan, fc.constantFrom('.', ','), (plan, mark) => {
      const back = tried(csvOf(plan, mark))
      expect(back.plan).toEqual(plan)
      expect([...back.questions, ...back.rejected]).toEqual([])
    }),
    { seed: 22 },
  )
})

it('has no cell that a spreadsheet would run or truncate', () => {
  fc.assert(
    fc.property(anyPlan, plan => {
      const cells = dsvFormat(',').parseRows(csvOf(plan, '.')).flat()
      expect(cells.filter(cell => cell.length > 32_767 || /^([=+@\t\r]|-(?![\d.]+$))/.test(cell))).toEqual([])
    }),
    { seed: 22 },
  )
})

it('uses semicolons and decimal commas for a German venue', () => {
  expect(csvOf(gridPlan({ rows: 1, seats: 1 }), ',')).toContain(
    '\r\nseat;Section 1;1;1;Front;1;1,25;seat;s1-1-1;',
  )
})

it('accepts lines added by hand, and reports the invalid one', () => {
  const added = [
    'seat,Section 1,1,2,Box,2,1.25',
    'seat,Section 1,1,3,Front,three,1.25',
    'seat,Elsewhere,1,1,Front,9,9',
  ]
  const trial = tried(csvOf(gridPlan({ rows: 1, seats: 1 }), '.') + added.join('\n'))
  expect(rowsIn(trial)).toEqual(['Section 1 1: 1 2'])
  expect(askedIn(trial)).toEqual(['unknown-zone=add×1'])
  expect(trial.rejected).toEqual([
    { line: 8, reason: 'bad-value', value: 'x: three' },
    { line: 9, reason: 'no-section', value: 'Elsewhere' },
  ])
})
