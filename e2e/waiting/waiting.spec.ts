import { newId } from '#shared/base/ids'
import { secondLine } from '../drivers/second-line'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { demoPassword } from '../pages/sign-in-page'

const eventId = 'declan-roche'

test(
  'a cashier adds a waiting-list entry, passes on an unanswered offer, and bypasses the list with a PIN',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till)
    const { page } = counter
    const { keyboard } = page
    const row = (name: RegExp) => page.getByRole('radio', { name })
    await counter.openEvent('Declan Roche: Mostly Fine')
    await expect(page.getByRole('button', { name: 'Add to the waiting list' })).toBeVisible()
    await keyboard.press('Control+ArrowRight')
    await expect(page.getByLabel('Name', { exact: true })).toBeFocused()
    for (const typed of ['Zoltan Quist', '020 919 0001', '3']) {
      await keyboard.type(typed)
      await keyboard.press(typed === '3' ? 'Enter' : 'Tab')
    }
    await expect(row(/Zoltan Quist 3 tickets/)).toBeChecked()
    for (const key of ['Alt+w', '1', 'Enter']) await keyboard.press(key)
    await expect(row(/^4 Zoltan Quist 1 ticket · 020 919 0001 Waiting/)).toBeChecked()

    // A single returned seat suits only Zoltan and the third person on the list.
    const { terminal, close } = await secondLine(till, page)
    await terminal.session.signIn({ username: 'aoife', password: demoPassword.manager })
    const { rows } = await terminal.orders.find({ of: { by: 'event', eventId } })
    const { orderId, lines } = await terminal.orders.get({
      orderId: rows.find(row => row.status === 'sold' && row.returnedMinor === 0)?.orderId ?? '',
    })
    const places = lines.slice(0, 1).map(({ areaId, slot }) => ({ eventId, areaId, slot }))
    await terminal.orders.refund({ orderId, operationId: newId(), places, amountMinor: 0 })
    await close()
    await page.getByRole('link', { name: 'Counter' }).click()
    await page.getByRole('link', { name: 'Waiting list: 1 to call' }).click()
    await expect(row(/Call now/)).toBeChecked()
    await keyboard.press('Alt+w')
    await expect(page.getByText('This customer already has an offer.')).toBeVisible()
    for (const key of ['Alt+u', 'Alt+o']) await keyboard.press(key)
    await expect(page.getByRole('main')).toContainText('Waiting list at T01')
    await page.goBack()
    await expect(row(/No answer/)).toBeChecked()
    await expect(page.getByRole('button', { name: 'Offer to next' })).toBeEnabled()
    await keyboard.press('Alt+x')
    await keyboard.press('Alt+y')
    await expect(row(/Expired, no answer/)).toBeChecked()
    await keyboard.press('Alt+o')
    await expect(page.getByRole('main')).toContainText('Waiting list at T01')
    await keyboard.press('Escape')
    await expect(row(/Expired, no answer/)).toBeChecked()
    await keyboard.press('ArrowDown')
    await expect(row(/Zoltan Quist.*Call now/)).toBeChecked()

    await keyboard.press('Alt+s')
    await expect(page.getByRole('combobox')).toHaveValue('aoife')
    await keyboard.type('1234')
    for (const key of ['Tab', 'Space', 'Enter']) await keyboard.press(key)
    const bypass = page.getByRole('link', { name: 'can bypass the waiting list' })
    await expect(bypass).toBeVisible()
    await expect.poll(() => counter.placesLeft()).toBe(1)
    for (const key of ['PageDown', 'F1', 'Enter']) await keyboard.press(key)
    await counter.orderNumber()
    await expect(bypass).toBeHidden()
    await keyboard.press('Control+ArrowRight')
    await expect(row(/^3 Zoltan Quist.*Waiting/)).toBeVisible()

    await page.evaluate(`location.hash = '/tonight/${eventId}/pick-ups'`)
    await page.getByRole('combobox').fill('Mr Quist')
    await page.getByRole('link', { name: 'Zoltan Quist · Waiting' }).click()
    await expect(row(/Zoltan Quist/)).toBeChecked()
    await keyboard.type('zol')
    await expect(page.getByRole('radio')).toHaveCount(1)
  },
)
