import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import {
  jobIs,
  seatOn,
  sellSeats,
  settingsFor,
  startPrintingTill,
  until,
} from '../../../tools/testing/printing-till'

const systemPrinter = {
  tickets: { name: 'Lemur', paper: { kind: 'stock', widthMm: 50.8, heightMm: 139.7 } },
  printsTickets: true,
  printsReceipt: true,
} as const

it('a host without system printers reports this, keeps the tickets, and continues with the roll printer', async () => {
  await using till = await startPrintingTill()
  const { page, printer } = till
  vi.stubEnv('CUPS_SERVER', join(till.dataDir, 'no-server'))
  onTestFinished(() => void vi.unstubAllEnvs())
  expect((await page.paper.systemPrinters({})).printers).toBeUndefined()

  // Tickets on stock, and no printer for receipts.
  const view = await page.paper.setPrinter({ operationId: newId(), printer: null, systemPrinter })
  expect(view).toMatchObject({ state: 'needs-desktop', name: 'Lemur', systemPrinter })
  const { order } = await sellSeats(page, 3)
  const [job] = (await until(page, jobIs('failed'))).jobs
  expect(job).toMatchObject({ problem: 'needs-desktop', tickets: 1, receipt: false, sent: 0 })
  const receipt = { orderId: order.orderId }
  await expect(page.paper.printReceipt(receipt)).rejects.toMatchObject({ code: 'NO_PRINTER' })

  // The additional roll printer prints the receipts.
  await page.paper.setPrinter({ operationId: newId(), printer: settingsFor(printer.port), systemPrinter })
  await page.paper.printReceipt(receipt)
  await printer.printed(1)

  await page.paper.setPrinter({ operationId: newId(), printer: settingsFor(printer.port) })
  await page.paper.retry({ jobId: job?.jobId ?? '' })
  await printer.printed(2)
  expect(printer.sheets.map(seatOn)).toEqual([undefined, 'A 4'])
})
