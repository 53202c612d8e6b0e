import { expect, it } from 'vitest'
import { stepOn } from '../../../testing/goods-house'
import type { Importing } from '../../../testing/importing'
import { holdSingle } from '../../../testing/season-house'
import { cash } from '../../../testing/terminal'
import { ticketImportsForEachTest } from '../../../testing/ticket-imports'
import { answerOf } from '../../testing'

/* Imports beside what the house does itself. */

let house: Importing
const { orderWith } = ticketImportsForEachTest(answerOf, own => {
  house = own
})

const imported = (name: string, ...rows: string[]) =>
  house.imported(name, ['Order,Barcode,Event,Row,Seat,Price,Name,Status', ...rows])

it('owes an exchanged ticket’s extra payment the way it came, when its new date is cancelled', async () => {
  const { staff } = house.foyer
  await imported('a.csv', 'K1,770001,play,1,1,20,Ida Varga,paid', 'K1,770002,play,1,2,20,Ida Varga,paid')
  const { basketId } = await holdSingle(staff, 'gala', 0)
  const from = [{ eventId: 'play', areaId: 'stalls', slot: 0 }]
  await staff.orders.exchange({ ...stepOn(await orderWith('K1')), from, basketId, payments: cash(10_00) })
  await staff.events.cancel({ eventId: 'gala' })
  await expect
    .poll(async () => (await orderWith('K1')).refunds, { timeout: 20_000 })
    .toMatchObject([
      { amountMinor: 20_00, cameBefore: true },
      { amountMinor: 10_00, method: 'cash' },
    ])
})

it('says that a seat is only in a basket', async () => {
  await holdSingle(house.foyer.staff, 'play', 0)
  expect((await imported('a.csv', 'K1,770001,play,1,1,20,Ida Varga,paid')).said).toContain(
    'but in the basket of',
  )
})

it('says that a new customer does not get the address that another has', async () => {
  await house.imported('a.csv', ['Name,Email', 'Ken Lowe,ken@example.org'])
  const { said } = await house.imported('b.csv', ['Name,Email', 'Pippa Stone,ken@example.org'], '--trial')
  expect(said).toMatch(/somebody else has the e-mail address.*Ken Lowe/s)
})

it('takes a corrected name on the same seats for the same booking, and another name for a clash', async () => {
  const sheet = (name: string) =>
    house.imported(`${name}.csv`, ['Name,Event,Row,Seats,Total', `${name},play,1,1-2,40`])
  await sheet('Una Sim')
  expect(await sheet('Una Simm')).toMatchObject({ written: 1, rejected: 0 })
  expect(await sheet('Una Simm')).toMatchObject({ written: 0, unchanged: 1 })
  expect((await orderWith('Simm')).lines).toHaveLength(2)
  expect(await sheet('Ole Brandt')).toMatchObject({ rejected: 1 })
})
