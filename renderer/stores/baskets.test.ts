import { expect, it } from 'vitest'
import type { TicketLine } from '#shared/orders/order'
import type { Basket } from '#shared/selling/contract'
import { basketsById } from './baskets'

const line = (slot: number, priceMinor: number) => ({ slot, priceMinor }) as TicketLine
const basket = (...lines: TicketLine[]) => ({ basketId: 'b', deadlineInMs: 0, lines }) as unknown as Basket

it('reuses the objects of a basket’s unchanged tickets, and replaces the changed ones', () => {
  const before = basketsById([basket(line(1, 10), line(2, 10))], 0, new Map())
  const after = basketsById([basket(line(1, 10), line(2, 5), line(3, 10))], 0, before)
  const [first, second, third] = after.get('b')?.lines ?? []
  expect(first).toBe(before.get('b')?.lines[0])
  expect([second, third]).toEqual([line(2, 5), line(3, 10)])
})
