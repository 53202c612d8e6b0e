import { sellAllButAccessSeats } from '../../electron/tools/testing/access-seats'
import { startTerminal } from '../../electron/tools/testing/terminal'
import { tillsClock, tillsNow } from '../drivers/clock'
import { connectTo } from '../drivers/cluster'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { AudiencePage } from '../pages/audience-page'
import { openCounter } from '../pages/counter-page'
import { firstReport } from '../pages/reports-page'

test('every screen counts access seats beside the available seats', inSoak, async ({ startTill }) => {
  const till = await startTill({ demo: true, nodes: 1 })
  const counter = await openCounter(till, 'manager')
  const { page } = counter
  const keys = connectTo(till.endpoints)
  await using office = await startTerminal(
    { connection: () => keys },
    { id: 'T90', namespace: keys.namespace, clock: tillsClock },
  )
  await sellAllButAccessSeats(office, 'gala', new Date(tillsNow() + 3_600_000).toISOString())
  const [inAll, inFront, atBack] = ['4 left + 3 access', '0 left + 2 access', '4 left + 1 access']
  const open = (path: string) => page.evaluate(hash => Object.assign(location, { hash }) && true, path)
  const main = page.getByRole('main')

  await test.step('Front of house', async () => {
    await open('/tonight/gala')
    await expect(main).toContainText(`of 18 · ${inAll}`)
  })

  await test.step('the event’s page', async () => {
    await open('/manage/events/gala')
    await expect(main).toContainText(/Available\s*4\s*Access seats\s*3/)
  })

  await test.step('the report', async () => {
    await open('/reports/occupancy')
    const row = page.getByRole('row').filter({ hasText: 'Hamlet' })
    await expect(row.getByRole('cell').nth(-2)).toHaveText('4', firstReport)
    await expect(row.getByRole('cell').last()).toHaveText('3')
  })

  await test.step('the kiosk', async () => {
    const kioskTill = await startTill({ endpoints: till.endpoints, isWindow: true })
    const kiosk = new AudiencePage(await kioskTill.openWindow())
    const card = kiosk.cards.filter({ hasText: 'Hamlet' })
    await expect(card).toContainText(inAll)
    await card.click()
    for (const zone of [inFront, atBack]) await expect(kiosk.page.getByText(zone)).toBeVisible()
  })

  await test.step('the counter, where a price key sells exactly what the zone says', async () => {
    await page.getByRole('link', { name: 'Counter', exact: true }).click()
    await expect(counter.eventRow('Hamlet')).toContainText(inAll)
    await counter.openEvent('Hamlet')
    await expect(page.getByRole('region', { name: 'Hamlet' }).locator('header')).toContainText(inAll)
    const zones = page.getByRole('group', { name: 'Price zones' })
    await expect(zones.getByRole('button', { name: /^Front/ })).toContainText(inFront)
    await expect(zones.getByRole('button', { name: /^Back/ })).toContainText(atBack)
    for (const key of ['4', 'F1']) await page.keyboard.press(key)
    await expect(counter.eventRow('Hamlet')).toContainText('0 left + 3 access')
  })
})
