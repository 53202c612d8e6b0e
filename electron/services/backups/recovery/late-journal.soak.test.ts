import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { makeKey, programAt, serveApi } from '../../../tools/testing/api-venue'
import { stepOn } from '../../../tools/testing/goods-venue'
import { sellSeat, shopOrder, step } from '../../../tools/testing/restored-trade'
import {
  missingAt,
  type RestoringTill,
  startRestoringVenue,
  untilRecovered,
} from '../../../tools/testing/restoring-venue'
import { cash, standing } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'

const missing = (till: RestoringTill) => expect.poll(() => missingAt(till), untilRecovered)

it('confirms no order or step that the venue does not have when an API client retries', async () => {
  await using venue = await startRestoringVenue()
  let away = await venue.start('away')
  const key = await makeKey(away.page, 'sell')
  let shop = programAt(await serveApi(away.page), key)
  const cancel = `POST /orders/${(await shop('POST /orders', shopOrder)).body.orderId}/cancel`
  const backup = await venue.backUp()
  const seatOrder = {
    tickets: [
      {
        eventId: 'recital',
        areaId: 'hall',
        slot: 1,
        ticketType: smallVenue.hall.ticketType,
        priceType: 'adult',
      },
    ],
    payments: [{ method: 'card', amountMinor: 40_00, reference: 'ch_2' }],
  }
  const calls = async () => [
    await shop('POST /orders', seatOrder, 'clashing'),
    await shop(cancel, {}, 'cancelling'),
    await shop('POST /orders', shopOrder, 'harmless'),
  ]
  const outcomes = async () => (await calls()).map(({ status, body }) => body.code ?? status)
  expect(await outcomes()).toEqual([200, 200, 200])
  await away.stop()

  await venue.replaceBy(backup)
  const south = await venue.start('south')
  shop = programAt(await serveApi(south.page), key)
  await sellSeat(south, 1)
  expect(await shop(cancel, {})).toMatchObject({ status: 200 })
  away = await venue.start('away')
  await missing(south).toMatchObject({ sales: [{ action: 'void' }, { tickets: 1 }], tills: [] })
  expect(await outcomes()).toEqual(['LOCKED_AFTER_RESTORE', 'LOCKED_AFTER_RESTORE', 200])

  for (const { terminalId, lostId } of (await missingAt(south)).sales)
    await south.page.backups.settleLost({ ...step(), terminalId, lostId })
  const orders = await venue.stored('order:')
  expect(await outcomes()).toEqual(['DISCARDED_AFTER_RESTORE', 'DISCARDED_AFTER_RESTORE', 200])
  expect(await venue.stored('order:')).toEqual(orders)
})

it('keeps each returned ticket of an oversold standing area for the lost sale, until it can be recovered', async () => {
  await using venue = await startRestoringVenue(3)
  const sell = async ({ page }: RestoringTill, count: number) => {
    const expectedMinor = count * smallVenue.floor.adultMinor
    const sale = { orderId: newId(), wanted: standing(count), expectedMinor, payments: cash(expectedMinor) }
    return (await page.selling.sellAtOnce(sale)).order
  }
  const away = await venue.start('away')
  const backup = await venue.backUp()
  const late = await sell(away, 2)
  await away.stop()
  await venue.replaceBy(backup)
  const south = await venue.start('south')
  const since = [await sell(south, 1), await sell(south, 1), await sell(south, 1)]
  await venue.start('away')
  await missing(south).toMatchObject({ sales: [{ orderId: late.orderId }], tills: [] })

  const hasLostSlot = ({ lines }: typeof late) =>
    Number(late.lines.some(({ slot }) => slot === lines[0]?.slot))
  const [other, rival] = since.toSorted((a, b) => hasLostSlot(a) - hasLostSlot(b))
  if (!other || !rival) throw new Error('three tickets were sold')
  await south.page.orders.void({ ...stepOn(other), reason: 'Ill' })
  await expect.poll(async () => JSON.stringify(await venue.stored('claim:'))).toContain(late.number)
  await expect(sell(south, 1)).rejects.toMatchObject({ code: 'SOLD_OUT' })
  await south.page.orders.void({ ...stepOn(rival), reason: 'Ill' })
  await missing(south).toMatchObject({ sales: [] })
  await expect(sell(south, 1)).rejects.toMatchObject({ code: 'SOLD_OUT' })
})
