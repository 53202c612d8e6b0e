import PostalMime from 'postal-mime'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { allEnglish } from '#shared/base/venue-languages'
import { startFoyer } from '../../tools/testing/foyer'
import { stepOn } from '../../tools/testing/goods-venue'
import { account } from '../../tools/testing/mail-server'
import { startProvider } from '../../tools/testing/mail-server/provider'
import { datesOf, holdSingle, openDates, openPackage } from '../../tools/testing/season-venue'
import { cash } from '../../tools/testing/terminal'
import { invoicePaper, receiptPaper } from './documents/bill'

const dates = datesOf('autumn')
const venue = {
  name: 'The House',
  region: undefined,
  timeZone: 'UTC',
  accent: '#1f4fd6',
  language: 'en' as const,
  languages: allEnglish,
}

it('corrects an invoice when one of its dates is cancelled, and emails it with the new total', async () => {
  using provider = await startProvider()
  await using foyer = await startFoyer(keys => openDates(keys, dates))
  const { staff } = foyer
  await staff.mail.setServer({ operationId: newId(), server: provider.settings, password: account.password })
  await staff.customers.create({ username: 'otto', name: 'Otto', email: 'otto@example.test' })
  const pack = await openPackage(staff, 'autumn', dates)
  const { orderId, invoice } = await pack.invoice(pack.requestOf(0), 'otto')
  await staff.events.cancel({ eventId: 'autumn-3' })

  const letters = () =>
    Promise.all(
      provider.taken.map(async ({ source }) => {
        const { text = '', attachments } = await PostalMime.parse(source)
        return `${text.replace(/\s+/g, ' ')} ${attachments.filter(({ related }) => !related).map(attachment => attachment.filename)}`
      }),
    )
  const told = new RegExp(
    `The amount due on invoice ${invoice?.number} is now €46.67.*invoice-${invoice?.number}.pdf`,
  )
  await expect.poll(letters, { timeout: 60_000 }).toContainEqual(expect.stringMatching(told))
  expect(invoicePaper(await staff.orders.get({ orderId }), venue)).toMatchObject({
    title: 'Invoice (corrected)',
    items: [
      { amount: '€23.34' },
      { amount: '€23.33' },
      { detail: expect.stringMatching(/^Cancelled on/), amount: '–' },
    ],
    closing: expect.stringContaining('This replaces the invoice'),
  })
}, 90_000)

it('marks a refunded donation on the receipt', async () => {
  await using foyer = await startFoyer(keys => openDates(keys, dates))
  const { staff } = foyer
  const goods = [5_00, 5_00].map(priceMinor => ({ kind: 'donation' as const, priceMinor }))
  const { order } = await staff.selling.commit({
    ...(await holdSingle(staff, 'autumn-1', 0)),
    goods,
    payments: cash(40_00),
  })
  const after = await staff.orders.refund({ ...stepOn(order), places: [], goods: [0], amountMinor: 0 })
  expect(receiptPaper(after, venue).items.slice(1)).toMatchObject([
    { name: 'Donation', quantity: 1, detail: '' },
    { name: 'Donation', quantity: 1, detail: 'returned' },
  ])
})
