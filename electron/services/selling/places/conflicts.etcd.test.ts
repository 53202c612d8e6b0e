import { expect, it } from 'vitest'
import { at, grid, movingVenue, refund, sell, withoutRows } from '../../../tools/testing/moving-venue'
import { holdExpired } from './conflicts'

const { open, orderOf } = movingVenue()

it('does not offer a seat again after a new plan has removed it', async () => {
  const { cashier, move } = await open(grid(withoutRows(1)))
  const orderId = await sell(cashier, 0, 10)
  const { lines } = await orderOf(orderId)
  for (const { slot } of lines) await refund(cashier, orderId, slot)
  await move()
  expect(holdExpired(cashier.replica.state, lines, 'ran-out').data).toMatchObject({
    stillFree: [at(10)],
    gone: [at(0)],
  })
})
