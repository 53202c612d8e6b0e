import { expect, it } from 'vitest'
import { changedSettlements, draftOf, lineOf, type Settlement } from '#shared/drawers/settlement'
import type { SettlementTerms } from '#shared/drawers/terms'
import { isGuaranteePaid, placesIn, stepsToDue } from './calculation'
import { dealOf, guaranteedBeside, runInWords, runsOf } from './runs'
import { blankTerms, readTerms, type TypedTerms } from './typed-terms'

const read = (typed: Partial<TypedTerms>) => readTerms({ ...blankTerms, ...typed }, 'EUR')
const line = (eventId: string, net = 0) => lineOf([eventId, 'Cinderella', null, null, 1, net, 0, 0, net])

function draft(typed: Partial<TypedTerms>, net: number, closed: Settlement[] = []) {
  const choice = { eventIds: ['a'], currency: 'EUR', now: [line('a', net)], cardMinor: 500_00 }
  return draftOf(closed, choice, read(typed) as SettlementTerms) as Settlement
}
const said = (of: Settlement, before: Settlement[] = []) =>
  stepsToDue(of, before).map(([name, minor]) => `${name} = ${minor / 100}`)

it('does not assume a default share', () => {
  expect(read({ royalties: '10' })).toBe('missing')
  expect(read({ guarantee: '500' })).toMatchObject({ shareBasisPoints: 0, guaranteeMinor: 500_00 })
})

it.each<Partial<TypedTerms>>([
  { share: '101' },
  { guarantee: 'lots' },
  { commission: '-2' },
  { costs: [{ what: 'Piano', amount: '' }] },
  { costs: [{ what: ' ', amount: '5' }] },
])('does not silently drop invalid input: %j', typed => {
  expect(read({ share: '70', ...typed })).toBe('unreadable')
})

it('shows each term and cost, even when the costs exceed the takings', () => {
  const costs = [
    { what: '=1+1', amount: '900' },
    { what: '', amount: '' },
    { what: 'Piano', amount: '200' },
  ]
  expect(
    said(draft({ share: '50', guarantee: '600', commission: '2', royalties: '10', costs }, 1_000_00)),
  ).toEqual([
    'Card commission, 2 % of €500.00 paid by card = -10',
    'Royalties, 10 % of ticket sales excl. tax = -100',
    'Subtotal after deductions = 890',
    'Promoter’s share, 50 % = 445',
    'Guarantee = 600',
    'The greater of the two = 600',
    'Costs: =1+1 = -900',
    'Costs: Piano = -200',
    'The promoter owes the venue = 500',
  ])
})

it('shows a settlement from an earlier release and deducts it from its supplement', () => {
  const costs = { costs: undefined, costsMinor: 5_00, costsFor: '', dueMinor: 45_00 }
  const old = { ...draft({ share: '50' }, 100_00), ...costs }
  expect(said(old)).toEqual(['Promoter’s share, 50 % = 50', 'Costs = -5', 'To pay out = 45'])
  expect(said(draft({ share: '90' }, 120_00, [old]), [old])).toEqual([
    'Promoter’s share, 50 % = 60',
    'Settled in #1, before costs = -50',
    'To pay out = 10',
  ])
})

it('detects whether a supplement is based on the guarantee', () => {
  const first = draft({ share: '50', guarantee: '40' }, 100_00)
  const paid = [90_00, 70_00].map(net => isGuaranteePaid(draft({ share: '50' }, net, [first]), [first]))
  expect(paid).toEqual([false, true])
})

it('selects the unsettled dates out of 400, and keeps productions with the same name separate', () => {
  const events = Array.from({ length: 402 }, (_, n) => ({
    eventId: `e${n}`,
    productionId: n < 2 ? 'old' : 'new',
  }))
  const settled = new Map(['e0', 'e1', 'e2'].map((eventId, n) => [eventId, { number: n + 1 }]))
  const lines = events.map(event => line(event.eventId))
  const [open, done] = runsOf(lines, events, settled, 0, new Set())
  expect([open?.lines.length, open?.due.length, done?.due]).toEqual([400, 399, ['e1']])
  expect(runsOf(lines, events, settled, 0, new Set([1]))[0]?.due).toEqual(['e0'])
})

it('shares entered terms only between unsettled dates of the same production and promoter', () => {
  const lines = [
    ...['a', 'b', 'settled', 'other'].map(id => line(id)),
    { ...line('hired'), presenter: 'Guest' },
  ]
  const events = ['a', 'b', 'settled', 'hired'].map(eventId => ({ eventId, productionId: 'run' }))
  const settled = new Map([['settled', { number: 1 }]])
  const runs = runsOf(lines, events, settled, 0, new Set())
  const deals = lines.map(({ eventId }) => dealOf([eventId], runs, settled))
  expect(deals.map(deal => deal === deals[0])).toEqual([true, true, false, false, false])
})

it('flags a settlement as changed after a refund, until it has a supplement', () => {
  const first = draft({ share: '50' }, 100_00)
  const changed = (closed: Settlement[], net: number, currency = 'EUR') => [
    ...changedSettlements(closed, [line('a', net)], currency),
  ]
  expect(changed([first], 100_00)).toEqual([])
  expect(changed([first], 80_00)).toEqual([1])
  expect(changed([first], 80_00, 'GBP')).toEqual([])
  expect(changed([first, draft({ share: '50' }, 80_00, [first])], 80_00)).toEqual([])
})

it('counts a carer’s ticket as free', () => {
  const prices = [
    { ticket: 'Stalls', price: 'Adult', each: 10_00, sold: 5, comps: 1, takings: 50_00 },
    { ticket: 'Stalls', price: 'Carer', each: 0, sold: 2, comps: 0, takings: 0 },
  ]
  expect(placesIn({ prices, holds: [], capacity: 10 })).toMatchObject({
    paid: 5,
    free: 3,
    comps: 1,
    unsold: 2,
  })
})

it('names a production once, even if a cancelled date still has an old name', () => {
  const [tale, gala] = [{ name: 'A Tale' }, { name: 'Gala' }]
  const productionOf = new Map(Object.entries({ a: tale, b: tale, c: gala }))
  const words = (...names: string[]) =>
    runInWords(
      names.map((event, n) => ({ eventId: 'abc'.charAt(n), event, starts: null })),
      productionOf,
      'UTC',
    )
  expect([words('A Tale', 'The Tale', 'Gala'), words('Tale', 'The Tale')]).toEqual([
    'A Tale, Gala',
    'The Tale',
  ])
})

it('finds a guarantee that was settled for other dates of the chosen production', () => {
  const settled = new Map([['a', { number: 3, guaranteeMinor: 500_00 }]])
  const runs = [
    { productionId: 'run', lines: [line('a'), line('b')], due: ['b'] },
    { productionId: 'other', lines: [line('c')], due: ['c'] },
  ]
  expect(['b', 'c'].map(id => guaranteedBeside([id], runs, settled)?.number)).toEqual([3, undefined])
})
