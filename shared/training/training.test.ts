import { expect, it } from 'vitest'
import type { Order } from '../orders/order'
import { type Exercise, exercisesFor, judge } from './exercises'
import { afterOrder, emptySheet } from './sheet'

const tickets = (...kinds: object[]) =>
  kinds.map((kind, slot) => ({ eventId: 'e', areaId: 'a', slot, priceType: 'adult', ...kind }))
const cash = { method: 'cash', status: 'captured', amountMinor: 20_00, tenderedMinor: 20_00 }
const card = { method: 'card', status: 'captured', amountMinor: 20_00 }
const declined = { ...card, status: 'declined' }
const child = { priceType: 'child' }
const wheelchair = { seatKind: 'wheelchair' }
const firstBack = [{ lines: tickets({}) }]

/** One ticket, sold for exact cash, unless `other` says otherwise. */
const order = (other: object) =>
  ({ status: 'sold', lines: tickets({}), payments: [cash], refunds: [], ...other }) as unknown as Order

it.each<[Exercise, ReturnType<typeof judge>, object]>([
  ['change', 'right', { payments: [{ ...cash, tenderedMinor: 50_00 }] }],
  ['change', 'noChange', {}],
  ['change', 'notCash', { payments: [card] }],
  ['change', 'notOne', { lines: tickets({}, {}) }],
  ['family', 'right', { lines: tickets({}, {}, child, child) }],
  ['family', 'right', { lines: tickets(...Array(4).fill({ party: 4 })) }],
  ['family', 'samePrice', { lines: tickets({}, {}, {}, {}) }],
  ['family', 'notFour', { lines: tickets({}, child) }],
  ['family', undefined, { status: 'reserved', lines: tickets({}, {}, child, child) }],
  ['wheelchair', 'right', { lines: tickets(wheelchair, {}) }],
  ['wheelchair', 'noCompanion', { lines: tickets(wheelchair) }],
  ['wheelchair', 'noWheelchair', { lines: tickets({}, { seatKind: 'companion' }) }],
  ['declined', 'right', { payments: [declined, cash] }],
  ['declined', 'notCash', { payments: [declined, card] }],
  ['declined', 'notDeclined', { payments: [card] }],
  ['declined', 'gaveUp', { status: 'released', payments: [declined] }],
  ['split', 'right', { payments: [cash, card] }],
  ['split', 'oneMethod', { payments: [declined, cash] }],
  ['reservation', 'right', { customerName: 'Miller' }],
  ['reservation', 'notCollected', { status: 'reserved', customerName: 'Miller' }],
  ['reservation', 'noName', { status: 'reserved' }],
  ['reservation', 'notReserved', {}],
  ['exchange', 'right', { exchanges: [{}] }],
  ['exchange', 'notExchanged', { refunds: firstBack }],
  ['refund', 'right', { lines: tickets({}, {}), refunds: firstBack }],
  ['refund', 'allBack', { refunds: firstBack }],
  ['refund', 'notRefunded', { status: 'void' }],
  ['refund', undefined, { exchanges: [{}], refunds: [{ lines: [] }] }],
  ['gift', 'right', { goods: [{ kind: 'gift' }] }],
  ['gift', 'noGift', { goods: [{ kind: 'article' }] }],
  ['card', 'right', { payments: [card] }],
  ['card', 'notCard', { payments: [cash, card] }],
  ['undo', 'right', { status: 'void' }],
  ['undo', 'notUndone', { refunds: firstBack }],
])('judges an attempt at “%s” as %s', (exercise, verdict, other) => {
  expect(judge(exercise, order(other))).toBe(verdict)
})

it('offers ten exercises even in a venue with one price and no wheelchair spaces', () => {
  const offered = exercisesFor({ hasTwoPrices: false, hasWheelchairPlace: false })
  expect(offered).toHaveLength(10)
  expect(offered).not.toContain('family')
  expect(offered).not.toContain('wheelchair')
})

it('keeps an exercise ticked, and does not count a correct sale as a miss for another exercise', () => {
  const right = afterOrder(emptySheet(['card', 'family']), order({ payments: [card] }))
  expect(right.rows).toEqual([
    { exercise: 'card', isDone: true },
    { exercise: 'family', isDone: false },
  ])
  expect(afterOrder(right, order({})).rows).toEqual([
    { exercise: 'card', isDone: true },
    { exercise: 'family', isDone: false, miss: 'notFour' },
  ])
})
