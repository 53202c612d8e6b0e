import { expect, it } from 'vitest'
import { noNumbers } from './last-numbers'
import { draftOf, lineOf, type Settlement } from './settlement'

const half = { shareBasisPoints: 50_00, costsMinor: 0, costsFor: '' }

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
