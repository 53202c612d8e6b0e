import type { PlanSeat } from '#shared/halls/plan'
import { gridPlan } from '#shared/testing/grid-plan'
import { publishPlan } from '../../electron/tools/testing/halls'
import { adultPrice, frontTicket, newPerformance } from '../../electron/tools/testing/performances'
import { startTerminal } from '../../electron/tools/testing/terminal'
import { tillsClock, tillsNow } from '../drivers/clock'
import { connectTo } from '../drivers/cluster'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { ExchangePage } from '../pages/exchange-page'
import { OrdersPage } from '../pages/orders-page'

/** The hall's only wheelchair space is outside the default zone, and comes after its companion seat. */
const marks: Record<string, Partial<PlanSeat>> = {
  's1-3-1': { kind: 'companion', companionOf: 's1-3-2' },
  's1-3-2': { kind: 'wheelchair' },
}
const change = ({ seatId }: PlanSeat) => ({ zone: seatId.startsWith('s1-1-') ? 'a' : 'b', ...marks[seatId] })
const front = frontTicket([adultPrice, { priceType: 'carer', name: 'Carer', priceMinor: 5_00 }])
const ticketTypes = [
  front,
  { ...front, type: 'back', name: 'Back', sells: { by: 'zones' as const, zones: ['b'] } },
]

test(
  'a wheelchair party keeps its space in an exchange, is shown with it, and loses it only after a question',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const keys = connectTo(till.endpoints)
    await using office = await startTerminal(
      { connection: () => keys },
      { id: 'T90', namespace: keys.namespace, clock: tillsClock },
    )
    const plan = await publishPlan(office.halls, gridPlan({ rows: 3, seats: 8, change }))
    for (const name of ['Hamlet', 'Othello']) {
      const slug = name.toLowerCase()
      const start = new Date(tillsNow() + 3_600_000).toISOString()
      const event = newPerformance(slug, { slug, plan, ticketTypes }, start)
      await office.events.create(office.seller, { ...event, details: { ...event.details, name } })
    }
    const counter = await openCounter(till, 'manager')
    const { page, basket, tender, notice } = counter
    const [orders, exchange, screen] = [
      new OrdersPage(page),
      new ExchangePage(counter),
      page.getByRole('main'),
    ]
    const press = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key)
    }
    const go = (path: string) => page.evaluate(hash => location.assign(hash), `#${path}`)
    const held = (name: string) => expect(basket.getByRole('button', { name }).first()).toBeVisible()
    async function exchangeFor(number: string, event: string) {
      await orders.open()
      await orders.openOrder(number)
      await orders.choose(/^(Exchange|Change seats)/)
      await expect(exchange.old).toContainText(/Row 3, seat 2.*Wheelchair space/)
      await counter.openEvent(event)
    }

    await counter.openEvent('Hamlet')
    await press('PageDown', 'Alt+w', 'F7', 'F1')
    await counter.expectTotal('€45.00')
    await press('Control+Enter', ...'Xanthe', 'Alt+p', 'Enter')
    const party = await counter.orderNumber()

    await test.step('best available gives each person the same kind of seat', async () => {
      await exchangeFor(party, 'Othello')
      await press('Alt+b')
      await held('Row 3, seat 2, Adult')
      await held('Row 3, seat 1, Carer')
      await press('Enter')
      await exchange.done(3).getByRole('link', { name: party }).click()
      await expect(screen).toContainText('Row 3, seat 1 · Companion seat')
      await go('/tonight/othello/pick-ups')
      await expect(page.getByRole('option', { name: 'Xanthe' })).toContainText(
        'Row 3, seats 1–3 · Wheelchair space · Companion seat',
      )
    })

    await test.step('a reservation is told that no space is left, and Enter does not give up its own', async () => {
      await go('/counter/hamlet')
      await expect(page.getByRole('heading', { level: 1, name: 'Hamlet' })).toBeVisible()
      await press('PageDown', 'Alt+w', 'Control+Enter', ...'Yorick', 'Enter')
      await expect(counter.lastSale).toContainText('Reserved')
      await exchangeFor(await counter.orderNumber(party), 'Othello')
      await press('F1')
      await expect(notice).toContainText('has no wheelchair spaces left')
      await press('Alt+b')
      await expect(notice).toHaveText('These are standard seats, not wheelchair spaces.')
      await press('Enter')
      await expect(tender).toContainText('The customer would lose 1 wheelchair space')
      // A quick second Enter is ignored, so repeat it until the question reacts.
      await expect.poll(() => press('Enter').then(() => tender.getByRole('alert').isVisible())).toBe(true)
      await press('Alt+y')
      await expect(orders.timeline).toBeVisible()
    })

    await test.step('a swap asks before it takes the other order’s space', async () => {
      await go('/counter/othello')
      await expect(page.getByRole('heading', { level: 1, name: 'Othello' })).toBeVisible()
      await press('PageDown', 'F1', 'Enter')
      const other = await counter.orderNumber()
      await orders.open()
      await orders.openOrder(other)
      await orders.choose(/^Swap/)
      await orders.acts.getByLabel('The other order').fill(party)
      await press('Enter')
      await orders.acts.getByRole('radio', { name: /Wheelchair space/ }).check()
      await orders.confirm.click()
      await expect(orders.acts).toContainText(`Order ${party} would lose a wheelchair space`)
      await press('Escape')
    })

    await test.step('the door names the space in its search and its result', async () => {
      await go('/tonight/othello/door')
      await expect(page.getByText(/^0 of \d+ arrived/)).toBeVisible()
      await press('F8')
      await page.getByRole('button', { name: 'Open the door' }).click()
      const result = page.getByRole('status', { name: 'Door' })
      await expect(result).toContainText('Scan a ticket')
      await page.keyboard.type('xan')
      await expect(page.getByRole('button', { name: /^Xanthe/ })).toContainText(
        'Wheelchair space · Companion seat',
      )
      await press('Enter')
      await page.getByRole('button', { name: 'Let 3 in' }).click()
      await expect(result).toContainText('Row 3, seat 2 · Wheelchair space')
    })
  },
)
