import { expect, it } from 'vitest'
import { noNumbers } from './last-numbers'
import { draftOf, hasNews, lineOf, type Settlement } from './settlement'
import type { SettlementTerms } from './terms'

const half = { shareBasisPoints: 50_00 }

function close(closed: Settlement[], eventIds: string[], nets: Record<string, number>, currency = 'EUR') {
  const now = Object.entries(nets).map(([id, net]) => lineOf([id, id, null, null, 1, net, 0, 0, net]))
  return draftOf(closed, { eventIds, currency, now }, half) as Settlement
}
const first = close([], ['a', 'b'], { a: 101, b: 200, c: 400 })

it('creates a supplement for all events in a settlement, and rounds the share on the total', () => {
  expect(first).toMatchObject({ number: 1, supplement: 0, netMinor: 301, dueMinor: 151 })
  expect(close([first], ['b'], { a: 102, b: 200, c: 900 })).toMatchObject({
    number: 1,
    supplement: 1,
    lines: [{ eventId: 'a', tickets: 0, net: 1 }],
    dueMinor: 0,
  })
})

it('reclaims the payment for an event that no longer has any sales', () => {
  expect(close([first], ['a'], { a: 101 })).toMatchObject({ lines: [{ net: -200 }], dueMinor: -100 })
})

it('gives other events and currencies the next number, and does not mix them with settled events', () => {
  expect(close([first], ['c'], { c: 400 })).toMatchObject({ number: 2, supplement: 0, dueMinor: 200 })
  expect(close([first], ['a'], { a: 400 }, 'CHF')).toMatchObject({ number: 2, supplement: 0 })
  expect(close([first], ['a', 'c'], { a: 101, c: 400 })).toBeUndefined()
})

it('skips the numbers lost in a restore', () => {
  const last = { ...noNumbers, lastSettlement: 4, lastSupplements: { 1: 2, 3: 7 } }
  const now = ['a', 'c'].map(id => lineOf([id, id, null, null, 1, 5, 0, 0, 5]))
  const next = (eventId: string) =>
    draftOf([first], { eventIds: [eventId], currency: 'EUR', now, last }, half)
  expect([next('a'), next('c')]).toMatchObject([
    { number: 1, supplement: 3 },
    { number: 5, supplement: 0 },
  ])
})

function settle(closed: Settlement[], agreed: SettlementTerms, net: number, cardMinor = 0): Settlement {
  const now = [lineOf(['a', 'a', null, null, 1, net, 0, 0, net])]
  const made = draftOf(closed, { eventIds: ['a'], currency: 'EUR', now, cardMinor }, agreed) as Settlement
  closed.push(made)
  return made
}

it('pays a guarantee once, then only the share above it, and never reclaims more than that excess', () => {
  const closed: Settlement[] = []
  const agreed = { ...half, guaranteeMinor: 500 }
  expect([0, 900, 1_200, 100].map(net => settle(closed, agreed, net).dueMinor)).toEqual([500, 0, 100, -100])
})

it('deducts commission and royalties before the share, and reflects a payment corrected to cash', () => {
  const closed: Settlement[] = []
  const agreed = { ...half, commissionBasisPoints: 2_00, royaltyBasisPoints: 10_00 }
  expect(settle(closed, agreed, 1_000_00, 500_00).dueMinor).toBe(445_00)
  const rebooked = settle(closed, half, 1_000_00, 400_00)
  expect(rebooked).toMatchObject({ lines: [], cardMinor: -100_00, dueMinor: 1_00 })
  expect([rebooked, settle(closed, half, 1_000_00, 400_00)].map(hasNews)).toEqual([true, false])
})

it('keeps the share of a settlement from an earlier release, and stores the costs as one line for that release', () => {
  const old = { ...settle([], half, 200), costsMinor: 30, costsFor: 'Piano', dueMinor: 70 }
  const costs = ['Light', 'Sound'].map(what => ({ what, amountMinor: 400 }))
  expect(settle([old], { shareBasisPoints: 0, guaranteeMinor: 9_000, costs }, 300)).toMatchObject({
    shareMinor: 50,
    costsMinor: 800,
    costsFor: 'Light, Sound',
    dueMinor: -750,
  })
})
