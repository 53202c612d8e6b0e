import { keyspace } from '../../electron/data/keyspace/index'
import { expectAccessible } from '../drivers/accessible'
import { brokenLine } from '../drivers/broken-line'
import { tillsNow } from '../drivers/clock'
import { connectTo } from '../drivers/cluster'
import { countKeys } from '../drivers/counted-keys'
import { raceForSeat } from '../drivers/seat-race'
import { expect, test } from '../fixtures'
import { inSoak, onlyIn } from '../hosts'
import { type CounterPage, openCounter } from '../pages/counter-page'
import { SignInPage } from '../pages/sign-in-page'

const event = 'The Salt Road'

async function openRow(counter: CounterPage, row: string): Promise<number[]> {
  await counter.openEvent(event)
  await counter.goToRow(row)
  await expect(counter.seat('2')).toBeAttached()
  return counter.freeSeats()
}

test(
  'when another till has just taken a seat, the counter shows which seat and who has it, and one key takes the nearest',
  inSoak,
  async ({ counter: north, till, startTill }) => {
    await using line = await brokenLine(till.endpoints)
    const southTill = await startTill({ endpoints: [line.proxy.address] })
    const south = await openCounter(southTill)
    const row = 'Balcony, row R'
    const free = await openRow(south, row)
    await openRow(north, row)
    const wanted = free.find(seat => free.includes(seat + 1)) ?? 0

    await raceForSeat(line, north, south, wanted)

    await expect(south.notice).toContainText(`Row R, seat ${wanted} is held by T01 (Nora Keane).`)
    await expect(south.notice).toContainText('Nearest available:')
    const alternatives = south.notice.getByRole('button', { name: /^Take [A-Z]+ \d+/ })
    await expect(alternatives).toHaveCount(3)
    await expect(south.basket).toContainText('The basket is empty')
    await expectAccessible(south.page)

    const nearest = /Take ([A-Z]+) (\d+)/.exec((await alternatives.first().textContent()) ?? '')
    const keys = countKeys(south.page)
    await keys.press('Enter')
    await expect(south.basket).toContainText(`Row ${nearest?.[1]}, seat ${nearest?.[2]}`)
    expect(keys.pressed).toBe(1)
    await expect(south.notice).toBeHidden()
    await expect(north.basket).toContainText(`Row R, seat ${wanted}`)
    await north.empty()
  },
)

test(
  'one key renews an expired hold, reporting any seat that has since been taken and holding the rest',
  inSoak,
  async ({ counter, till }) => {
    const keys = connectTo(till.endpoints)
    const endHold = async () => {
      const terminalId = await counter.terminalId()
      // A hold expires when its lease ends: etcd deletes the basket and its claims at one revision.
      const leases = new Set<string>()
      for await (const { kvs } of keys.pages(keyspace.basket.prefix(terminalId)))
        for (const { leaseId } of kvs) if (leaseId) leases.add(leaseId)
      for (const lease of leases) await keys.leases.revoke(lease)
    }
    const row = 'Balcony, row Q'
    const free = await openRow(counter, row)
    const [one = 0, two = 0] = free
    await counter.clickSeat(String(one))
    await counter.clickSeat(String(two))
    await expect(counter.basket).toContainText(`Row Q, seat ${two}`)
    await counter.page.keyboard.press('F10')
    await counter.page.getByLabel('Payment amount').fill('5')
    await counter.page.keyboard.press('Enter')
    await expect(counter.tender).toContainText('€5.00')
    await endHold()
    await expect(counter.notice).toContainText('Return the €5.00 cash.')
    await expect(counter.notice).toContainText('This basket was emptied')
    await expect(counter.basket).toContainText('The basket is empty')
    await counter.page.keyboard.press('Enter')
    await expect.poll(() => counter.seatsHeld()).toEqual([`Row Q, seat ${one}`, `Row Q, seat ${two}`])

    await endHold()
    await expect(counter.notice.getByRole('button', { name: 'Add 2 again' })).toBeVisible()
    const second = await openCounter(till, 'manager')
    await openRow(second, row)
    await second.clickSeat(String(one))
    await expect(second.basket).toContainText(`Row Q, seat ${one}`)
    await counter.page.keyboard.press('Enter')
    await expect(counter.notice).toContainText(`Row Q, seat ${one} is held by T01 (Aoife Sexton).`)
    await counter.notice.getByRole('button', { name: 'Add it again' }).click()
    await expect.poll(() => counter.seatsHeld()).toEqual([`Row Q, seat ${two}`])
    await counter.empty()
    await second.empty()
    await second.page.close()
    keys.close()
  },
)

test(
  'a window whose terminal has stopped shows how old its seat data is, and sells nothing',
  onlyIn('browser', 'a window of the desktop ends with its till', inSoak),
  async ({ till, startTill }) => {
    const other = await startTill({ endpoints: till.endpoints })
    const counter = await openCounter(other)
    const { page } = counter
    await counter.openEvent('Night Freight')
    await page.keyboard.press('F1')
    await expect(counter.pay).toBeEnabled()
    await other.kill()
    await expect(page.getByText('Not connected to the till').first()).toBeVisible()
    await expect(page.getByText(/Last updated \d+ s ago/)).toBeVisible()
    await expect(counter.pay).toBeDisabled()
    await expect(counter.pay).toContainText(/Not connected\s*since \d\d:\d\d/)
    // The page can still be read.
    await expect(page.getByRole('heading', { level: 1, name: 'Night Freight' })).toBeVisible()
    await expectAccessible(page)
    // A screen whose script has not loaded waits for the till.
    const askedAgain = page.waitForEvent('requestfailed', request => request.resourceType() === 'fetch')
    await page.getByRole('link', { name: 'Front of house' }).click()
    await askedAgain
    await expect(page.getByText('This screen has stopped working')).toBeHidden()
  },
)

test(
  'a URL with an old token or another till’s token immediately shows what to do',
  onlyIn('browser', 'a window of the desktop has no key', inSoak),
  async ({ till }) => {
    const page = await till.openWindow()
    const { origin } = new URL(page.url())
    await page.goto(`${origin}/?token=of-another-till`)
    await expect(page.getByRole('heading', { name: 'This address is not valid for this till' })).toBeVisible()
    await expect(page.getByText('Use the window that the application opened')).toBeVisible()
    await expectAccessible(page)
    await page.close()
  },
)

test(
  'a cashier is warned when two tills’ clocks differ, and told which till was closed when sales stop',
  inSoak,
  async ({ startTill }) => {
    const first = await startTill({ demo: true, nodes: 1 })
    await new SignInPage(await first.openWindow()).ready()
    const now = new Date(tillsNow() + 3_600_000).toISOString()
    const second = await openCounter(await startTill({ endpoints: first.endpoints, now }))
    await expect(second.page.getByText('The clocks on this till and T01 differ by 60 min')).toBeVisible()
    await expectAccessible(second.page)
    await first.stop()
    await expect(second.page.getByText('Sales have stopped: T01 was closed')).toBeVisible()
    await expectAccessible(second.page)
    await second.page.close()
  },
)

test(
  'another sale’s pending card cannot be resolved in the middle of a split payment',
  inSoak,
  async ({ counter }) => {
    const { tender, basket } = counter
    const { press } = countKeys(counter.page)
    const answer = basket.getByRole('button', { name: 'Resolve', exact: true })
    await counter.openEvent('Night Freight')
    await press('F1', 'F9')
    await expect(tender).toContainText('into the card terminal')
    await press('Alt+u')
    await tender.getByRole('button', { name: 'Ask me later' }).click()
    await press('F1', '5', 'F10')
    await answer.click()
    await expect(counter.notice).toContainText('A split payment is in progress')
    await tender.getByRole('button', { name: 'Remove Cash' }).click()
    await counter.empty()
    await answer.click()
    await press('Alt+y')
    await counter.orderNumber()
  },
)
