import { expect, it } from 'vitest'
import type { Order } from '#shared/orders/order'
import { savedOn } from './season-saving'

it('reports a season ticket’s saving only until a reduced refund has recovered it', () => {
  const season = { holderId: 'ada', singleMinor: 30_00 }
  const lines = ['a', 'b', 'c'].map(eventId => ({
    eventId,
    areaId: 'stalls',
    slot: 1,
    priceMinor: 20_00,
    season,
  }))
  const after = (amountMinor: number) => {
    const refunds = [
      {
        refundId: 'one.1',
        operationId: 'one',
        method: 'cash',
        amountMinor,
        lines: lines.slice(0, 1),
        at: '2027-01-01T10:00:00.000Z',
      },
    ]
    const order = {
      status: 'sold',
      lines,
      discounts: [],
      fees: [],
      taxes: [],
      totalMinor: 60_00,
      payments: [],
      refunds,
      operations: ['one'],
    } as unknown as Order
    return savedOn(order, order.lines.slice(2))
  }
  expect([after(20_00), after(16_00), after(0)]).toEqual([10_00, 6_00, 0])
})
