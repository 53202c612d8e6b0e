import { packTicket, signatureBytes, textOf } from '#shared/codes/ticket-code'
import type { PlanSeat } from '#shared/halls/plan'
import { gridPlan } from '#shared/testing/grid-plan'
import { defaultNamespace } from '../../electron/data/keyspace/index'
import { publishPlan } from '../../electron/tools/testing/halls'
import { putOnSale, saleOf } from '../../electron/tools/testing/moving'
import { startTerminal } from '../../electron/tools/testing/terminal'
import { tillsClock, tillsNow } from '../drivers/clock'
import { connectTo } from '../drivers/cluster'
import { countKeys } from '../drivers/counted-keys'
import { shownDocument } from '../drivers/document-tab'
import { scan } from '../drivers/scanner'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { SignInPage } from '../pages/sign-in-page'

const hall = { rows: 6, seats: 20 }
const withoutTwoRows = ({ seatId }: PlanSeat) => (/^s1-[12]-/.test(seatId) ? null : undefined)

test(
  'a manager moves a run to a plan with a pit, forty customers get new seats, and their old tickets stay valid',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('manager')
    const connection = () => connectTo(till.endpoints)
    await using other = await startTerminal(
      { connection },
      { id: 'T09', namespace: defaultNamespace, clock: tillsClock },
    )
    const usual = await publishPlan(other.halls, gridPlan(hall))
    for (const eventId of ['first', 'second', 'third']) await putOnSale(other, eventId, usual)
    await other.caughtUp()
    const sell = (...slots: number[]) => other.selling.sellAtOnce(other.seller, saleOf('first', slots))
    const { order } = await sell(0, 1)
    for (let slot = 2; slot < 40; slot += 2) await sell(slot, slot + 1)
    await publishPlan(other.halls, gridPlan({ ...hall, change: withoutTwoRows }))
    const hands = countKeys(page)
    const issuedAt = new Date(tillsNow()).toISOString()
    const atHome = {
      eventId: 'first',
      areaId: 's1',
      slot: 0,
      orderId: order.orderId,
      issue: 1,
      issuedAt,
      terminalId: 'T09',
    }
    const code = textOf(Uint8Array.from([...packTicket(atHome), ...new Uint8Array(signatureBytes)]))

    await test.step('performances in which no customer loses a seat are moved with one key', async () => {
      await hands.click(page.getByRole('link', { name: 'Manage', exact: true }))
      await hands.click(page.getByRole('link', { name: 'Halls', exact: true }))
      await hands.click(page.getByText('Move performances…'))
      await expect(page.getByRole('button', { name: 'Move 2 performances' })).toBeVisible()
      await hands.press('Enter')
      await expect(page.getByText('2 performances moved.')).toBeVisible()
    })

    await test.step('a seat sold during the move is not allocated twice, and one party gets its second suggestion', async () => {
      await hands.click(page.getByRole('link', { name: 'Reseat…' }))
      const proposals = page.getByRole('radiogroup').first().getByRole('radio')
      await expect(proposals.first()).toHaveAccessibleName(/^Row 3, seats 1, 2/)
      await sell(43)
      await hands.press('Enter')
      await expect(page.getByRole('alert')).toContainText('Nothing was moved')
      await expect(page.getByRole('radio', { name: /^Row 3, seats 3, 4/ })).toHaveCount(0)
      await expect(proposals.nth(1)).toHaveAccessibleName(/^Row 5, seats 1, 2/)
      await hands.press('2')
      await expect(proposals.nth(1)).toBeChecked()
      await hands.press('Enter')
      await expect(page.getByText('40 tickets still show the old seats')).toBeVisible()
      expect(hands.pressed).toBe(8)
    })

    await test.step('scanning an old ticket shows the new seat, until the replacement tickets are printed from the list', async () => {
      await scan(page, code)
      await expect(
        page.getByText('The scanned ticket is valid. The seat is now Section 1, Row 5, seat 1.'),
      ).toBeVisible()
      await page.evaluate(() => {
        location.hash = '/manage/halls/move/to/main/usual'
      })
      await page.getByRole('link', { name: '40 tickets to print' }).click()
      await expect(page.getByRole('row', { name: order.number })).toContainText('Row 1, seats 1, 2')
      const { name } = await shownDocument(page, () => hands.press('Alt+p', 'Enter'))
      expect(name).toMatch(/^tickets-.*\.pdf$/)
      await expect(page.getByText('No tickets need reprinting.')).toBeVisible()
      await scan(page, code)
      await expect(page.getByRole('alert')).toContainText('The scanned ticket has been replaced')
    })

    await test.step('the same code gives the same warning when pasted into Search', async () => {
      await page.evaluate(() => location.assign('#/orders'))
      await expect(page.getByText('The scanned ticket has been replaced')).toBeHidden()
      await page.keyboard.press('Control+k')
      await page.getByRole('combobox', { name: /^Search events, orders/ }).fill(code)
      await page.getByRole('option', { name: order.number }).click()
      await expect(page.getByRole('alert')).toContainText('The scanned ticket has been replaced')
    })
  },
)
