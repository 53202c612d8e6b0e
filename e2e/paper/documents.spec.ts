import type { Page } from '@playwright/test'
import { expectDocumentTab, shownDocument } from '../drivers/document-tab'
import { expect, test } from '../fixtures'
import { OrdersPage } from '../pages/orders-page'

/** The name and page count of the document that `act` shows. */
async function shownBy(page: Page, act: () => Promise<unknown>) {
  const { name, bytes } = await shownDocument(page, act)
  return { name, pages: bytes.toString('latin1').match(/\/Type \/Page\b/g)?.length }
}

test('one key opens the tickets as a document for a customer who wants them by email', async ({
  counter,
}) => {
  const { page } = counter
  await counter.openEvent('Night Freight')
  for (const key of ['F1', 'F1', 'Enter']) await page.keyboard.press(key)
  const number = await counter.orderNumber()
  await expect(page.getByRole('status', { name: 'Printing' })).toContainText('No printer at this till')
  await expectDocumentTab(page, () => page.keyboard.press('Alt+t'))

  expect(await shownBy(page, () => page.keyboard.press('Alt+t'))).toEqual({
    name: `tickets-${number}.pdf`,
    pages: 2,
  })
  const receipt = await shownBy(page, () => page.keyboard.press('Alt+r'))
  expect(receipt).toMatchObject({ name: expect.stringMatching(/^receipt-T\d\d-R\d{6}\.pdf$/), pages: 1 })
})

test('the order page opens a group’s tickets as one document, three to a page, or a single ticket on its own', async ({
  counter,
}) => {
  const { page } = counter
  await counter.openEvent('Night Freight')
  for (const key of ['7', 'F1', 'Enter']) await page.keyboard.press(key)
  const number = await counter.orderNumber()
  const orders = new OrdersPage(page)
  await orders.open()
  await orders.openOrder(number)
  const documents = page.getByRole('region', { name: 'Open as PDF' })
  const press = (name: string) => () => documents.getByRole('button', { name }).click()
  expect(await shownBy(page, press('7 tickets as PDF'))).toEqual({
    name: `tickets-${number}.pdf`,
    pages: 7,
  })
  expect(await shownBy(page, press('Tickets, three per page'))).toMatchObject({ pages: 3 })
  expect(await shownBy(page, press('Receipt as PDF'))).toMatchObject({ pages: 1 })
  await page
    .getByRole('checkbox', { name: /^Select Floor standing/ })
    .first()
    .check()
  expect(await shownBy(page, press('Ticket as PDF'))).toMatchObject({ pages: 1 })
})
