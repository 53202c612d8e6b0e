import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { holdSeats, startGoodsVenue, stepOn } from '../../tools/testing/goods-venue'
import { cash } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const { eventId, hall } = smallVenue
const seat = (slot: number) => ({ eventId, areaId: hall.areaId, slot })

it('names the buyer of a sold seat until they are erased, and nobody for a walk-up or a seat without an order', async () => {
  await using venue = await startGoodsVenue()
  const { manager, cashier } = venue
  const orderOf = async (slot: number) => (await cashier.orders.ofSeat(seat(slot))).order
  const payments = cash(hall.adultMinor)
  await manager.customers.create({ username: 'c-1', name: 'María Okafor' })
  const { order } = await manager.selling.commit({ ...(await holdSeats(manager, 0)), payments, buyer: 'c-1' })
  const walkUp = await manager.selling.commit({ ...(await holdSeats(manager, 1)), payments })
  await holdSeats(manager, 2)

  const sold = { orderId: order.orderId, number: order.number, status: 'sold', priceName: 'Adult' }
  await expect.poll(() => orderOf(0)).toMatchObject({ ...sold, buyer: { name: 'María Okafor' } })
  expect(await orderOf(1)).toMatchObject({ number: walkUp.order.number })
  expect(await orderOf(1)).not.toHaveProperty('buyer')
  expect([await orderOf(2), await orderOf(3)]).toEqual([undefined, undefined])

  await manager.customerRecords.erase({ username: 'c-1', operationId: newId() })
  await expect.poll(async () => JSON.stringify(await orderOf(0))).not.toContain('Okafor')
  expect(await orderOf(0)).toMatchObject({ ...sold, isErased: true })
  expect(await orderOf(0)).not.toHaveProperty('buyer')
})

it('gives the amount due and the expiry of a reserved seat, as a deposit and then the rest are paid', async () => {
  await using venue = await startGoodsVenue()
  const { manager, cashier } = venue
  const facts = async () => {
    const { order } = await cashier.orders.ofSeat(seat(1))
    return [order?.customerName, order?.toPayMinor, order?.expiresAt]
  }
  const until = new Date(Date.now() + 86_400_000).toISOString()
  const asked = { ...(await holdSeats(manager, 0, 1)), until, customerName: 'Zoë' }
  const { order } = await manager.selling.reserve(asked)
  expect(await facts()).toEqual(['Zoë', 80_00, until])
  await manager.orders.deposit({ ...stepOn(order), payments: cash(30_00) })
  expect(await facts()).toEqual(['Zoë', 50_00, undefined])
  await manager.orders.collect({ ...stepOn(order), payments: cash(50_00) })
  expect(await facts()).toEqual(['Zoë', undefined, undefined])
})
