import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { scannedTicket } from '#shared/codes/ticket-code'
import { jobIs, sellSeats, startPrintingTill, until } from '../../tools/testing/printing-till'

it('picks the correct reading of a scan, even when the wrong one looks equally valid', async () => {
  await using till = await startPrintingTill()
  const { page, printer } = till
  const known = async (...readings: string[]) => (await page.codes.recognise({ readings })).known
  await sellSeats(page, 3)
  await until(page, jobIs('printed'))
  const ticket = printer.sheets[0]?.code ?? ''
  // The eighth character ends the slot number, so this is the same order with a different seat.
  const misread = `${ticket.slice(0, 7)}Z${ticket.slice(8)}`
  expect(scannedTicket(misread)?.orderId).toBe(scannedTicket(ticket)?.orderId)
  expect(await known(misread, ticket)).toEqual({ kind: 'ticket', reading: ticket, code: ticket })
  expect(await known(misread)).toBeUndefined()

  await page.codes.issueGift({ operationId: newId(), code: 'XY-12', amountMinor: 5_00, currency: 'EUR' })
  const wanted = { name: 'Half', discount: { kind: 'percentage', basisPoints: 5_000 } } as const
  await page.codes.setVoucher({ operationId: newId(), code: 'Jazz', wanted })
  expect(await known('XZß12', 'xy-12')).toEqual({ kind: 'gift', reading: 'xy-12', code: 'XY-12' })
  expect(await known('JAYY', 'JAZZ')).toEqual({ kind: 'voucher', reading: 'JAZZ', code: 'Jazz' })
  expect(await known('', '\u001d', '4006381333931')).toBeUndefined()
})
