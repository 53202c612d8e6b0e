import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { taxesIn } from '#shared/orders/taxes'
import { makeKey, programAt, serveApi } from '../../tools/testing/api-venue'
import { startDrawerVenue } from '../../tools/testing/drawer-venue'
import { startPrintingTill } from '../../tools/testing/printing-till'
import { cash, newSale, standing } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const { eventId } = smallVenue
const none = { tax: null, fee: null }
const own = {
  tax: { name: 'VAT', basisPoints: 500 },
  fee: { name: 'Levy', perTicketMinor: 75, currency: 'EUR' },
}
const change = { productionId: eventId, seen: none, wanted: own }
const card = (amountMinor: number) => [{ method: 'card' as const, amountMinor }]

it('charges a production’s own tax and fee, keeps them when it gets more dates, and leaves sold tickets alone', async () => {
  await using venue = await startDrawerVenue()
  const { manager: page } = await venue.start()
  const { selling } = await page.settings.read()
  const ofVenue = {
    tax: { name: 'VAT', basisPoints: 2_000 },
    fee: { ...own.fee, name: 'Fee', perTicketMinor: 3_00 },
  }
  await page.settings.setSelling({ seen: selling, wanted: { ...selling, ...ofVenue } })
  await page.settings.setCharges(change)
  await expect(page.settings.setCharges({ ...change, wanted: ofVenue })).rejects.toMatchObject({
    code: 'EDITED_MEANWHILE',
  })
  await expect(page.settings.setCharges({ ...change, productionId: 'none' })).rejects.toMatchObject({
    code: 'NOT_FOUND',
  })
  await page.events.joinProduction({ productionId: 'run', eventIds: [eventId] })
  await expect.poll(async () => (await page.system.welcome()).charges.productions).toEqual({ run: own })
  const { orderId } = newSale()
  const { order } = await page.selling.sellAtOnce({
    orderId,
    wanted: standing(2),
    expectedMinor: 31_50,
    payments: card(31_50),
  })
  expect(taxesIn(order)).toMatchObject([{ basisPoints: 500, amountMinor: 1_50 }])

  await page.settings.setCharges({ productionId: 'run', seen: own, wanted: none })
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: standing(1) })
  const from = order.lines.slice(0, 1).map(({ areaId, slot }) => ({ eventId, areaId, slot }))
  await page.orders.exchange({
    orderId,
    operationId: newId(),
    from,
    basketId: sale.basketId,
    payments: card(2_25),
  })
  const mixed = await page.orders.get({ orderId })
  expect(mixed.fees).toMatchObject([
    { name: 'Fee', amountMinor: 3_00 },
    { name: 'Levy', amountMinor: 75 },
  ])
  expect(taxesIn(mixed)).toMatchObject([
    { basisPoints: 2_000, amountMinor: 3_00 },
    { basisPoints: 500, amountMinor: 75 },
  ])
})

it('charges them to a web shop too, and lists them on a refund receipt', async () => {
  await using till = await startPrintingTill({ printsTickets: false, printsReceipt: true })
  const { page, printer } = till
  await page.settings.setCharges(change)
  const shop = programAt(await serveApi(page), await makeKey(page, 'sell'))
  await expect.poll(async () => (await shop(`GET /events/${eventId}`)).body.feeMinor).toBe(75)
  const tickets = [{ eventId, ticketType: smallVenue.floor.ticketType, priceType: 'adult', count: 2 }]
  const { body } = await shop('POST /orders', { tickets })
  expect(body).toMatchObject({ totalMinor: 31_50 })

  const step = () => ({ orderId: body.orderId, operationId: newId() })
  await page.settings.setCharges({ ...change, seen: own, wanted: none })
  await page.orders.collect({ ...step(), payments: cash(31_50) })
  await page.orders.void({ ...step(), reason: 'Ill' })
  await printer.printed(2)
  expect(printer.sheets[1]?.lines.join('\n')).toMatch(/Levy +€1\.50.*€31\.50.*VAT.*€1\.50/s)
})
