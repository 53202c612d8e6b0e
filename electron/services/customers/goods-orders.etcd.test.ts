import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { booksOf, step } from '../../tools/testing/restored-trade'
import { startRestoringVenue } from '../../tools/testing/restoring-venue'
import { cash } from '../../tools/testing/terminal'

it('finds an order without tickets under its buyer, even after a void, and erases its note along with the buyer', async () => {
  await using venue = await startRestoringVenue()
  const { page } = await venue.start('north')
  const [username, orderId] = [newId(), newId()]
  await page.customers.create({ username, name: 'Wilma Zorn' })
  const goods = [{ kind: 'gift' as const, code: 'PLASTIC-1', priceMinor: 40_00 }]
  await page.selling.sellGoods({ orderId, goods, currency: 'EUR', buyer: username, payments: cash(40_00) })
  const found = async () => (await page.orders.find({ of: { by: 'buyer', username } })).rows
  expect(await found()).toMatchObject([{ orderId, status: 'sold', goods: 1, giftCards: 1 }])

  await page.orders.setNote({ ...step(), orderId, note: 'For Mrs Zorn’s niece', seen: '' })
  await page.orders.void({ ...step(), orderId, reason: 'The wrong sum' })
  expect(await found()).toMatchObject([{ orderId, status: 'void' }])
  await page.customerRecords.erase({ ...step(), username })
  expect(JSON.stringify(await booksOf(venue))).not.toContain('Zorn')
})
