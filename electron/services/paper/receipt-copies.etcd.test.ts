import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { seatMinor, sellSeats, startPrintingTill, until } from '../../tools/testing/printing-till'

it('issues each receipt once as the original, on the roll or as a document, and then as a copy', async () => {
  await using till = await startPrintingTill({ printsTickets: false })
  const { page, printer } = till
  const markOfNext = (orderId: string) => markAfter(() => page.paper.printReceipt({ orderId }))
  async function markAfter(act: () => Promise<unknown>) {
    const before = printer.sheets.length
    await act()
    await printer.printed(before + 1)
    return /COPY|KOPIE/.exec(printer.sheets[before]?.lines.join() ?? '')?.[0]
  }
  const { orderId, lines } = (await sellSeats(page, 0, 1)).order
  expect([await markOfNext(orderId), await markOfNext(orderId)]).toEqual([undefined, 'COPY'])

  const places = lines.slice(1).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  // A refund prints its receipt automatically.
  const refund = () =>
    page.orders.refund({
      orderId,
      operationId: newId(),
      places,
      amountMinor: seatMinor,
      to: { method: 'cash' },
    })
  expect([await markAfter(refund), await markOfNext(orderId)]).toEqual([undefined, 'COPY'])

  const { order } = await sellSeats(page, 2)
  await page.paper.pdf({ orderId: order.orderId, what: 'receipt' })
  expect(await markOfNext(order.orderId)).toBe('COPY')
})

it.skipIf(spawnSync('pdftotext', ['-v']).error)(
  'shows on the order’s receipt that a refund has changed it (needs pdftotext)',
  async () => {
    await using till = await startPrintingTill({ printsTickets: false })
    const { page } = till
    await page.paper.setPrinter({ operationId: newId(), printer: null })
    const { orderId, lines } = (await sellSeats(page, 0, 1)).order
    await page.paper.pdf({ orderId, what: 'receipt' })
    const places = lines.slice(1).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
    await page.orders.refund({
      orderId,
      operationId: newId(),
      places,
      amountMinor: seatMinor,
      to: { method: 'cash' },
    })
    const input = Buffer.from((await page.paper.pdf({ orderId, what: 'receipt' })).base64, 'base64')
    expect(spawnSync('pdftotext', ['-', '-'], { input, encoding: 'utf8' }).stdout).toMatch(
      /Updated receipt.*Last updated/is,
    )
  },
)

it.skipIf(spawnSync('pdftotext', ['-v']).error)(
  'keeps the original refund receipt available when the order’s receipt is opened (needs pdftotext)',
  async () => {
    await using till = await startPrintingTill({ printsTickets: false })
    const { page } = till
    // With a printer, the refund receipt would be printed automatically.
    await page.paper.setPrinter({ operationId: newId(), printer: null })
    const { orderId, lines } = (await sellSeats(page, 0, 1)).order
    const places = lines.slice(1).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
    await page.orders.refund({
      orderId,
      operationId: newId(),
      places,
      amountMinor: seatMinor,
      to: { method: 'cash' },
    })
    async function isCopy(what: 'receipt' | 'refund') {
      const input = Buffer.from((await page.paper.pdf({ orderId, what })).base64, 'base64')
      return spawnSync('pdftotext', ['-', '-'], { input, encoding: 'utf8' }).stdout.includes('COPY')
    }
    await isCopy('receipt')
    expect([await isCopy('refund'), await isCopy('refund')]).toEqual([false, true])

    const first = (await page.orders.get({ orderId })).refunds[0]?.receipt ?? ''
    const rest = lines.slice(0, 1).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
    await page.orders.refund({
      orderId,
      operationId: newId(),
      places: rest,
      amountMinor: seatMinor,
      to: { method: 'cash' },
    })
    const earlier = await page.paper.pdf({ orderId, what: 'refund', receipt: first })
    expect(earlier.fileName).toBe(`refund-${first}.pdf`)
    expect(await isCopy('refund')).toBe(false)
  },
)

it('keeps the date of a refunded ticket after a postponement, and marks the copy for a valid ticket as updated', async () => {
  await using till = await startPrintingTill({ printsReceipt: true, printsTickets: false })
  const { page, printer } = till
  const { order: kept } = await sellSeats(page, 1)
  const { order: voided } = await sellSeats(page, 2)
  await printer.printed(2)
  await page.orders.void({ orderId: voided.orderId, operationId: newId() })
  const [{ eventId = '', eventStart = '' } = {}] = kept.lines
  const start = '2099-05-03T18:30:00.000Z'
  await page.cancelling.postpone({ eventId, seenStart: eventStart, start })

  async function copyOf({ orderId }: typeof kept): Promise<string> {
    await until(page, desk => desk.jobs.every(({ state }) => state === 'printed'))
    const before = printer.sheets.length
    await page.paper.printReceipt({ orderId })
    await printer.printed(before + 1)
    return printer.sheets[before]?.lines.join('\n') ?? ''
  }
  await expect.poll(() => copyOf(kept)).toMatch(/Updated receipt.*3 May 2099/is)
  expect(await copyOf(voided)).not.toContain('May 2099')
  expect(await page.orders.get({ orderId: voided.orderId })).toMatchObject({ lines: [{ eventStart }] })
})
