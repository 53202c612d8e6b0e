import { expect, it } from 'vitest'
import { listedOrder } from '#shared/door/listed-order'
import type { Order, TicketLine } from '#shared/orders/order'
import { anOrder } from '../testing/order'

const repriced = { listedMinor: 20_00, reason: 'Press', approvedBy: 'mira' }

it.each<[string, Partial<Order>, Partial<TicketLine>, true | undefined]>([
  ['a guest’s free ticket', { guestOf: '' }, { priceMinor: 0 }, true],
  ['a ticket repriced to zero', {}, { priceMinor: 0, repriced }, true],
  ['a guest’s paid ticket', { guestOf: '' }, { priceMinor: 5_00, repriced }, undefined],
  ['a carer’s ticket, which is always free', {}, { priceMinor: 0 }, undefined],
])('knows whether %s is complimentary', (_, ofOrder, ofLine, expected) => {
  const order = anOrder({ ...ofOrder, lines: anOrder().lines.map(line => ({ ...line, ...ofLine })) })
  expect(listedOrder(order, undefined).tickets[0]?.isGivenAway).toBe(expected)
})
