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

it('makes a supplement for all events of a settlement, and rounds the share of the whole', () => {
  expect(first).toMatchObject({ number: 1, supplement: 0, netMinor: 301, dueMinor: 151 })
  expect(close([first], ['b'], { a: 102, b: 200, c: 900 })).toMatchObject({
    number: 1,
    supplement: 1,
    lines: [{ eventId: 'a', tickets: 0, net: 1 }],
    dueMinor: 0,
  })
})

it('takes back what was paid for an event that has no sales any more', () => {
  expect(close([first], ['a'], { a: 101 })).toMatchObject({ lines: [{ net: -200 }], dueMinor: -100 })
})

it('gives other events and other currencies the next number, and mixes no settled event with them', () => {
  expect(close([first], ['c'], { c: 400 })).toMatchObject({ number: 2, supplement: 0, dueMinor: 200 })
  expect(close([first], ['a'], { a: 400 }, 'CHF')).toMatchObject({ number: 2, supplement: 0 })
  expect(close([first], ['a', 'c'], { a: 101, c: 400 })).toBeUndefined()
})

it('goes on after the numbers that a restore has lost', () => {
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

it('pays a guarantee once, then what the share exceeds it by, and never takes back more than that', () => {
  const closed: Settlement[] = []
  const agreed = { ...half, guaranteeMinor: 500 }
  expect([0, 900, 1_200, 100].map(net => settle(closed, agreed, net).dueMinor)).toEqual([500, 0, 100, -100])
})

it('takes commission and royalties off before the share, and follows a payment that was rebooked to cash', () => {
  const closed: Settlement[] = []
  const agreed = { ...half, commissionBasisPoints: 2_00, royaltyBasisPoints: 10_00 }
  expect(settle(closed, agreed, 1_000_00, 500_00).dueMinor).toBe(445_00)
  const rebooked = settle(closed, half, 1_000_00, 400_00)
  expect(rebooked).toMatchObject({ lines: [], cardMinor: -100_00, dueMinor: 1_00 })
  expect([rebooked, settle(closed, half, 1_000_00, 400_00)].map(hasNews)).toEqual([true, false])
})

it('keeps the share of an earlier release’s settlement, and gives that release the costs as one line', () => {
  const old = { ...settle([], half, 200), costsMinor: 30, costsFor: 'Piano', dueMinor: 70 }
  const costs = ['Light', 'Sound'].map(what => ({ what, amountMinor: 400 }))
  expect(settle([old], { shareBasisPoints: 0, guaranteeMinor: 9_000, costs }, 300)).toMatchObject({
    shareMinor: 50,
    costsMinor: 800,
    costsFor: 'Light, Sound',
    dueMinor: -750,
  })
})
