import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { PrinterSettings } from '#shared/paper/printer'
import { type PrintingTill, seatMinor, startPrintingTill, until } from '../../tools/testing/printing-till'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const step = () => ({ operationId: newId() })
const textsOf = ({ printer }: PrintingTill) => printer.sheets.map(({ lines }) => lines.join('\n'))

async function startRaised(printing: Partial<PrinterSettings> = {}) {
  const till = await startPrintingTill(printing)
  await till.page.settings.raiseFormatVersion({})
  await expect.poll(async () => (await till.page.system.welcome()).goods?.isRaised).toBe(true)
  return till
}

it('prints a sold gift card with its code, and a receipt that shows tax by rate but not the code', async () => {
  await using till = await startRaised({ printsReceipt: true })
  const { page, printer } = till
  const articleOf = async (articleId: string, priceMinor: number, basisPoints: number) => {
    const article = {
      articleId,
      name: articleId,
      priceMinor,
      currency: 'EUR',
      tax: { name: 'VAT', basisPoints },
    }
    await page.codes.setArticle({ ...step(), article })
    return { kind: 'article' as const, articleId, priceMinor }
  }
  const [book, bag] = [await articleOf('Programme', 5_35, 700), await articleOf('Bag', 11_90, 1_900)]
  await expect.poll(async () => (await page.system.welcome()).goods?.articles).toHaveLength(2)
  const gift = { kind: 'gift' as const, code: 'K7M4-92XP-AB3D', priceMinor: 50_00 }
  const goods = [book, book, bag, gift, { ...gift, code: 'PLASTIC-1', isPreprinted: true }]
  const { order } = await page.selling.sellGoods({
    orderId: newId(),
    goods,
    currency: 'EUR',
    payments: cash(122_60),
  })
  await printer.printed(2)

  const [card, receipt] = textsOf(till)
  expect(card).toMatch(/Gift card.*€50\.00/s)
  expect(printer.sheets[0]).toMatchObject({ code: gift.code, fits: true })
  expect(receipt).toMatch(
    /2 × Programme +€10\.70.*VAT 7% +€0\.70\nNet +€10\.00.*VAT 19% +€1\.90\nNet +€10\.00/s,
  )
  expect(receipt).toMatch(/Gift card +€50\.00\n···· AB3D/)
  expect(receipt).not.toContain('K7M4')
  const pdf = await page.paper.pdf({ orderId: order.orderId, what: 'tickets' })
  expect(pdf.fileName).toBe(`tickets-${order.number}.pdf`)
})

it('prints a deposit receipt with the balance due, and keeps the drawer shut when the balance is not paid in cash', async () => {
  await using till = await startRaised()
  const { page, printer } = till
  const sale = newSale()
  const { orderId } = sale
  await page.selling.hold({ ...sale, wanted: seats(0) })
  await page.selling.reserve({ ...sale, until: new Date(Date.now() + 3_600_000).toISOString() })
  await page.orders.deposit({
    ...step(),
    orderId,
    payments: [{ method: 'cash', amountMinor: 15_00, tenderedMinor: 20_00 }],
  })
  await page.orders.collect({
    ...step(),
    orderId,
    payments: [{ method: 'transfer', amountMinor: seatMinor - 15_00 }],
  })
  await until(page, ({ jobs }) => jobs.filter(({ state }) => state === 'printed').length === 2)
  await printer.hungUp()
  expect(textsOf(till)[0]).toMatch(/Deposit +T01-R000001.*Deposit, Cash +€15\.00\nBalance due +€25\.00/s)
  expect(printer.kicks).toBe(1)
})

it('prints a separate refund receipt, with the seat, the amount and a signature line', async () => {
  await using till = await startRaised({ printsReceipt: true })
  const { page, printer } = till
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(0, 1) })
  const { order } = await page.selling.commit({ ...sale, payments: cash(2 * seatMinor) })
  await printer.printed(3)
  const places = order.lines.slice(1).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  await page.orders.refund({ ...step(), orderId: order.orderId, places, amountMinor: 35_00 })
  await printer.printed(4)
  expect(textsOf(till)[3]).toMatch(/Refund receipt.*and deductions +−?-?€5\.00.*Refund +€35\.00.*signature/s)
})

it('prints the card that replaces a blocked gift card', async () => {
  await using till = await startRaised()
  const { page, printer } = till
  await page.codes.issueGift({ ...step(), code: 'LOST', amountMinor: 80_00, currency: 'EUR' })
  await page.codes.blockGift({ ...step(), code: 'LOST', moveTo: 'K7M4-92XP-AB3D' })
  await page.paper.giftCard({ code: 'K7M4-92XP-AB3D' })
  await printer.printed(1)
  expect(textsOf(till)[0]).toMatch(/Gift card.*€80\.00.*No expiry date/s)
  expect(printer.sheets[0]).toMatchObject({ code: 'K7M4-92XP-AB3D' })
})

it('prints the gift card that a customer accepts for a cancelled performance', async () => {
  await using till = await startRaised()
  const { page, printer } = till
  const orderId = newId()
  const payments = cash(seatMinor)
  await page.selling.sellAtOnce({ orderId, wanted: seats(0), expectedMinor: seatMinor, payments })
  await printer.printed(1)
  await page.events.cancel({ eventId: smallVenue.eventId })
  await expect.poll(async () => (await page.orders.get({ orderId })).refunds).toHaveLength(1)
  const { number } = await page.cancelling.toGiftCard({ ...step(), orderId, code: 'K7M4-92XP-AB3D' })
  await printer.printed(2)
  expect(textsOf(till)[1]).toMatch(/Gift card.*€40\.00/s)
  expect(printer.sheets[1]).toMatchObject({ code: 'K7M4-92XP-AB3D' })
  expect((await page.paper.pdf({ orderId, what: 'tickets' })).fileName).toBe(`tickets-${number}.pdf`)
})
