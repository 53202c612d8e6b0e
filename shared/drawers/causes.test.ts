import { expect, it } from 'vitest'
import { causesOf } from './causes'
import { totalOf } from './figures'
import type { Movement } from './movement'
import { piecesOf } from './pieces'
import type { PostingFigures } from './posting'
import type { OrderPosting } from './report'

const shift = { number: 7, drawer: 1, day: '2026-11-20' }

const paid = (orderNumber: string, row: Omit<PostingFigures['money'][number], 'count'>, currency = 'EUR') =>
  ({
    orderId: orderNumber,
    orderNumber,
    posting: { ...totalOf([{ money: [{ count: 1, ...row }] as PostingFigures['money'] }]), currency },
  }) as OrderPosting

/** A ticket that was returned but not yet refunded. A negative amount represents the later payment of the refund. */
const owed = (orderNumber: string, heldMinor: number) => {
  const tickets =
    heldMinor > 0
      ? [{ eventId: 'e', priceType: 'adult', way: 'back' as const, count: 1, amountMinor: -heldMinor }]
      : []
  return {
    orderId: orderNumber,
    orderNumber,
    posting: { ...totalOf([{ tickets, heldMinor }]), currency: 'EUR' },
  } as OrderPosting
}

const records = {
  posted: [
    paid('cash', { method: 'cash', way: 'in', amountMinor: 34_00 }),
    paid('francs', { method: 'cash', way: 'in', amountMinor: 34_00 }, 'CHF'),
    paid('card', { method: 'card', way: 'in', amountMinor: 34_00 }),
    paid('back', { method: 'cash', way: 'out', amountMinor: -17_00 }),
    owed('due', 38_00),
    owed('settled', 38_00),
    owed('settled', -38_00),
  ],
  movements: [{ number: 3, currency: 'EUR', amountMinor: 50_00, from: shift } as Movement],
  openings: 0,
}

it.each([
  [-34_00, [{ is: 'cash-sale', orderNumber: 'cash' }]],
  [34_00, [{ is: 'card-sale', orderNumber: 'card' }]],
  [17_00, [{ is: 'refund', orderNumber: 'back' }]],
  [50_00, [{ is: 'movement', number: 3 }, { is: 'piece' }]],
  [-50_00, [{ is: 'piece', valueMinor: 50_00 }]],
  [-38_00, [{ is: 'refund-due', orderNumber: 'due' }]],
  [38_00, []],
  [-33_99, []],
  [0, []],
])('explains a difference of %i', (differenceMinor, causes) => {
  expect(causesOf({ differenceMinor, currency: 'EUR', shift: 7 }, records, [])).toMatchObject(causes)
})

it('recognises notes and coins in each currency’s own unit', () => {
  expect(piecesOf('EUR').slice(-6)).toEqual([50, 20, 10, 5, 2, 1])
  expect([piecesOf('JPY')[0], piecesOf('HUF').at(-1)]).toEqual([10_000, 5])
})

it('suggests that the cash of a reversed movement was not moved back', () => {
  const reversal = { number: 4, reverses: 3, currency: 'EUR', amountMinor: 50_00, to: shift } as Movement
  const reversed = { ...records, movements: [...records.movements, reversal] }
  const [first] = causesOf({ differenceMinor: -50_00, currency: 'EUR', shift: 7 }, reversed, [])
  expect(first).toMatchObject({ is: 'reversal', number: 3 })
})
