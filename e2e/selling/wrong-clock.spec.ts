import { eveningShiftMs } from '../drivers/clock'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { AudiencePage } from '../pages/audience-page'
import { openCounter } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

const fiveYearsMs = 1_826 * 86_400_000

test(
  'a counter and a kiosk whose computer is five years fast offer tonight’s performances',
  inSoak,
  async ({ startTill }) => {
    const first = await startTill({ demo: true, nodes: 1 })
    await new SignInPage(await first.openWindow()).ready()
    const wrong = { endpoints: first.endpoints, clockShiftMs: eveningShiftMs + fiveYearsMs }

    const kioskTill = await startTill({ ...wrong, isWindow: true })
    const kiosk = new AudiencePage(await kioskTill.openWindow())
    await expect(kiosk.cards.filter({ hasText: 'Night Freight' }).first()).toBeVisible({ timeout: 60_000 })
    await expect(kiosk.page.getByRole('heading', { name: 'Today' })).toBeVisible()
    await kioskTill.stop()

    const counter = await openCounter(await startTill(wrong), 'manager')
    const { page } = counter
    await expect(page.getByText('The clocks on this till and T01 differ by')).toBeVisible()
    await expect(page.getByRole('listbox').getByText(/^Today/)).toBeVisible()
    await counter.openEvent('Night Freight')
    await page.keyboard.press('F1')
    await page.keyboard.press('Enter')
    await counter.orderNumber()
  },
)
