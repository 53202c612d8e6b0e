import { expect, it } from 'vitest'
import { noRow } from '#shared/halls/place-label'
import { planOf } from '../../../seat-plan/plan'
import { hallSection } from '../../../testing/hall'
import { rowOfTyped, typedRows, typedSeats } from './seat-list'

const section = { ...hallSection({ sectionId: 'stalls', rows: [6, 6], at: [0, 0] }), name: 'Stalls left' }
const plan = planOf([{ areaId: 'stalls', section }], [])

it.each([
  ['B 2', [7]],
  ['2b', [7]],
  ['Stalls a2-4', [1, 2, 3]],
  ['A2-A4', [1, 2, 3]],
  ['a 2 to 4', [1, 2, 3]],
  ['B 1,2', [6, 7]],
  ['B1 B2', [6, 7]],
  ['B 1,2 & 3', [6, 7, 8]],
  ['row B seat 3', [8]],
  ['Reihe B, Platz 1 und 3', [6, 8]],
  ['A 1-2, 2, B 6', [0, 1, 11]],
])('parses %s', (text, seats) => expect(typedSeats(plan, text)).toEqual([seats]))

it.each(['', 'Burke', '12', 'B 1,7', 'B1 Z2', 'B 1-', 'B 1 x', 'balcony B 1'])(
  'finds no seat for “%s”',
  text => expect(typedSeats(plan, text)).toEqual([]),
)

it('reads the first number as the row if rows are numbered, but ignores amounts', () => {
  const numbered = { ...plan, rows: plan.rows.map((row, n) => ({ ...row, label: `${n + 1}` })) }
  expect(typedSeats(numbered, 'row 2 seats 1, 2')).toEqual([[6, 7]])
  expect(typedSeats(numbered, '2,1')).toEqual([])
})

it('does not confuse a box with the row of the same letter', () => {
  const box = hallSection({ sectionId: 'box', rows: [4], at: [20, 0] })
  const rows = box.rows.map(row => ({ ...row, label: noRow }))
  const inventory = planOf(
    [
      { areaId: 'stalls', section },
      { areaId: 'box', section: { ...box, name: 'Box A', rows } },
    ],
    [],
  )
  expect(typedSeats(inventory, 'box a 2-3')).toEqual([[13, 14]])
  expect(typedSeats(inventory, 'Box A, seat 5')).toEqual([])
})

it.each([
  ['right B 1-2', [[18, 19]]],
  ['Stalls right: row B, 1–2', [[18, 19]]],
  ['b1 right', [[18]]],
  ['ground left 1B', [[6]]],
  ['stalls B 1', [[6], [18]]],
  ['centre B 1', []],
])('picks the section named in %s', (text, seats) => {
  const right = { ...hallSection({ sectionId: 'right', rows: [6, 6], at: [20, 0] }), name: 'Stalls right' }
  const sections = [
    { areaId: 'stalls', section: { ...section, level: 'Ground floor' } },
    { areaId: 'right', section: right },
  ]
  expect(typedSeats(planOf(sections, []), text)).toEqual(seats)
})

it.each([
  ['row b', 6],
  ['left A', 6],
  ['rows A-B', 12],
  ['right A', 0],
  ['row Z', 0],
])('parses %s as whole rows', (text, count) => expect(typedRows(plan, text).flat()).toHaveLength(count))

it('finds the row of a range that is too long, even after a section name', () => {
  expect(['B 3-14', 'left B 3-14', 'Z 3-14'].map(text => rowOfTyped(plan, text).flat().length)).toEqual([
    6, 6, 0,
  ])
})
