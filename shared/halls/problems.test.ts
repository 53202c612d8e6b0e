import { expect, it } from 'vitest'
import { gridPlan } from '../testing/grid-plan'
import { emptyPlan, type HallPlan, type PlanSeat } from './plan'
import { problemsOf } from './problems'

/** One row of four seats, with `part` applied to the second seat. */
const withSecond = (part: Partial<PlanSeat>) =>
  gridPlan({ rows: 1, seats: 4, change: ({ label }) => (label === '2' ? part : {}) })
const found = (plan: HallPlan, licensed?: number) =>
  problemsOf(plan, licensed).map(({ kind, count }) => `${kind} ${count}`)

it.each<[string, Partial<PlanSeat>, string[]]>([
  ['nothing', {}, []],
  ['the same seat twice', { label: '1' }, ['doubled-label 2']],
  ['the same id twice', { seatId: 's1-1-1' }, ['doubled-id 2']],
  ['two seats on one spot', { x: 2.9 }, ['same-spot 2']],
  ['a seat without a zone', { zone: undefined }, ['no-zone 1']],
  ['a zone that nobody named', { zone: 'z' }, ['no-zone 1']],
  ['a wheelchair place without a companion', { kind: 'wheelchair' }, ['no-companion 1']],
  ['the companion of an ordinary seat', { kind: 'companion', companionOf: 's1-1-1' }, ['no-wheelchair 1']],
  [
    'no seat under a wheelchair place that replaces it',
    { kind: 'wheelchair', x: 1, insteadOf: ['s1-1-1'] },
    ['no-companion 1'],
  ],
])('finds %s', (_, part, problems) => {
  expect(found(withSecond(part))).toEqual(problems)
})

it('counts standing places against the licensed capacity, and allows equal labels in two sections', () => {
  const standing = [{ areaId: 'floor', name: 'Floor', capacity: 80, points: [[0, 9] as [number, number]] }]
  const plan = { ...gridPlan({ sections: 2, rows: 2, seats: 5 }), standing }
  expect([found(plan, 100), found(plan, 99), found(emptyPlan)]).toEqual([
    [],
    ['over-capacity 100'],
    ['empty 0'],
  ])
})

it('finds a section that is too large to store, and more held seats than a new performance can block', () => {
  const plan = gridPlan({ rows: 51, seats: 100, change: () => ({ heldFor: 'house' }) })
  expect(found(plan)).toEqual(['section-too-large 5100', 'too-many-held 5100'])
})

it('refuses to hold both a wheelchair space and a seat that it replaces', () => {
  const holding = (heldFor: 'press' | undefined) =>
    problemsOf(
      gridPlan({
        rows: 1,
        seats: 2,
        change: ({ label }) =>
          label === '1' ? { kind: 'wheelchair', insteadOf: ['s1-1-2'], heldFor: 'access' } : { heldFor },
      }),
    ).map(({ kind }) => kind)
  expect(holding('press')).toContain('held-twice')
  expect(holding(undefined)).not.toContain('held-twice')
})
