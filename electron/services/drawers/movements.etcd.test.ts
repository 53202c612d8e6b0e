import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { drawersWhen, sellFor } from '../../tools/testing/drawer-venue'
import { startGoodsVenue, stepOn } from '../../tools/testing/goods-venue'

const refused = (work: Promise<unknown>, code: string) => expect(work).rejects.toMatchObject({ code })
const milk = { kind: 'petty-cash', currency: 'EUR', reason: 'Milk' } as const

it('asks before removing more than a drawer holds, and records a retry only once', async () => {
  await using venue = await startGoodsVenue()
  const pay = (amountMinor: number, operationId = newId()) =>
    venue.manager.drawers.move({ ...milk, shift: venue.shift, unlessShort: true, operationId, amountMinor })
  await expect(pay(100_01)).rejects.toMatchObject({ code: 'HOLDS_LESS', data: { isSafe: false } })
  const operationId = newId()
  expect(await pay(100_00, operationId)).toEqual(await pay(100_00, operationId))
  expect(await venue.figures()).toMatchObject({ expectedMinor: 0 })
})

it('reverses a movement once, and a spot check reports its discrepancy without ending the shift', async () => {
  await using venue = await startGoodsVenue()
  const { cashier, shift } = venue
  const moved = await cashier.drawers.move({ ...milk, shift, operationId: newId(), amountMinor: 45_00 })
  const spot = (cashMinor: number) => cashier.drawers.spotCount({ operationId: newId(), shift, cashMinor })
  expect(await spot(100_00)).toMatchObject({ differenceMinor: 45_00 })

  await cashier.drawers.reverse({ ...moved, operationId: newId() })
  await refused(cashier.drawers.reverse({ ...moved, operationId: newId() }), 'EDITED_MEANWHILE')
  await sellFor(cashier, 'cash')
  expect(await spot(114_00)).toMatchObject({ differenceMinor: -1_00 })
  expect(await venue.figures()).toMatchObject({ expectedMinor: 115_00 })
  expect(await cashier.drawers.activity({ shift })).toMatchObject({
    sales: 1,
    lastSales: [{ action: 'sale', methods: ['cash'] }],
    movements: [{}, { reverses: moved.number }],
  })
})

it('requires a supervisor for a large cash out or a refund, unless the venue lets a cashier proceed alone', async () => {
  await using venue = await startGoodsVenue()
  const { cashier, manager, shift } = venue
  const order = await sellFor(cashier, 'cash')
  const cashOut = (amountMinor: number) =>
    cashier.drawers.move({ ...milk, shift, operationId: newId(), amountMinor, isAlone: true })
  const goOn = () => cashier.approvals.goOnAlone({ reason: 'Ill', for: 'refund', about: order.orderId })
  await cashOut(50_00)
  await refused(cashOut(50_01), 'APPROVAL_NEEDED')
  await refused(goOn(), 'APPROVAL_NEEDED')

  const { rules } = await drawersWhen(manager, () => true)
  await manager.drawers.setRules({ seen: rules, wanted: { ...rules, goesOnAlone: true } })
  await drawersWhen(cashier, state => state.rules.goesOnAlone)
  await cashOut(50_01)
  const places = order.lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  const refund = { ...stepOn(order), places, amountMinor: 15_00, ...(await goOn()) }
  await cashier.orders.refund(refund)

  const day = venue.day()
  await manager.drawers.approveAlone({ day, operationId: refund.operationId })
  const { alone = [] } = await manager.drawers.days({ from: day, until: day })
  expect(
    alone.map(done => [done.amountMinor, done.reason, done.by, done.approved !== undefined]).sort(),
  ).toEqual([
    [15_00, 'Ill', 'cas', true],
    [50_01, 'Milk', 'cas', false],
  ])
})
