import type { Page } from '@playwright/test'
import { gridPlan } from '#shared/testing/grid-plan'
import { sellOwnHall } from '../../electron/tools/testing/own-hall'
import { startTerminal } from '../../electron/tools/testing/terminal'
import { tillsClock } from '../drivers/clock'
import { connectTo } from '../drivers/cluster'
import { countKeys } from '../drivers/counted-keys'
import { expect, test } from '../fixtures'
import { inSoak } from '../hosts'
import { openCounter } from '../pages/counter-page'

const goTo = (page: Page, path: string) => page.evaluate(`location.hash = '${path}'`)

test(
  'a manager holds seats and creates a guest list, and a cashier sells a held seat',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const keys = connectTo(till.endpoints)
    await using office = await startTerminal(
      { connection: () => keys },
      { id: 'T90', namespace: keys.namespace, clock: tillsClock },
    )
    await sellOwnHall(office, gridPlan({ rows: 26, seats: 40 }))
    const [manager, cashier] = [await openCounter(till, 'manager'), await openCounter(till)]
    const { page } = manager
    const { press } = countKeys(page)
    for (const counter of [cashier, manager]) {
      await goTo(counter.page, '/counter/gala')
      await expect(counter.page.getByRole('heading', { level: 1, name: 'A Gala' })).toBeVisible()
      await counter.goToRow('Section 1, row 1')
      await counter.page.getByRole('listbox', { name: /Section 1/ }).focus()
    }

    await test.step('three keys put the seat in the basket on hold', async () => {
      await press('Enter')
      await manager.expectTotal('€20.00')
      await press('Control+h', 'h', 'Enter')
      await expect(manager.basket).toContainText('The basket is empty')
      await expect(manager.notice).toBeHidden()
      await expect(cashier.seat('1')).toHaveAccessibleName(/Held by the venue · at least until/)
    })

    await test.step('one more key adds it to the basket, and it goes back on hold when the basket is abandoned', async () => {
      await cashier.clickSeat('1')
      await expect(cashier.notice).toContainText('Add to basket')
      await expect(cashier.seatCard('1')).toContainText('Held by the venue')
      await expect(cashier.seatCard('1').getByRole('link')).toHaveAttribute('href', /tonight\/gala\/holds$/)
      await cashier.page.keyboard.press('Enter')
      await cashier.expectTotal('€20.00')
      await cashier.empty()
      await expect(cashier.seat('1')).toHaveAccessibleName(/Held by the venue/)
    })

    await test.step('another till holds and releases 1,000 seats', async () => {
      const step = { eventId: 'gala', ranges: [{ areaId: 's1', first: 1, last: 1_000 }] }
      const { blocks } = office.selling
      const acts = {
        'Agency allocation': () =>
          blocks.block(office.seller, { ...step, operationId: 'hold', kind: 'quota', reason: '' }),
        Adult: () => blocks.unblock(office.seller, { ...step, operationId: 'release' }),
      }
      const seat = await cashier.seat('2').elementHandle()
      for (const [word, act] of Object.entries(acts)) {
        const began = performance.now()
        await Promise.all([
          act(),
          cashier.page.waitForFunction(([own, said]) => own?.ariaLabel?.includes(said), [
            seat,
            word,
          ] as const),
        ])
        process.stdout.write(`1,000 seats say "${word}" after ${Math.round(performance.now() - began)} ms\n`)
      }
    })

    await test.step('in Front of house, typed seats are held for an owner and assigned to a guest list', async () => {
      await goTo(page, '/tonight/gala/holds')
      await page.getByLabel('Select seats').fill('3 1-99')
      await press('Enter')
      await expect(page.getByText(/That row has: .*1–40/)).toBeVisible()
      await page.getByLabel('Select seats').fill('3 1-6')
      await press('Enter', 'Control+h', ...'Artist', 'Tab')
      await page.keyboard.insertText('The band')
      await press('Enter')
      await expect(page.getByRole('button', { name: /Artists · The band.*6 seats/ })).toBeVisible()
      await press('Alt+PageDown')
      await expect(page.getByLabel('Seats from')).toContainText('Choose a hold')
      await page.keyboard.insertText('Ada Lovelace +1\nBo Diddley\t4\tThe drummer')
      await expect(page.getByRole('row', { name: 'Diddley, Bo The drummer 4' })).toBeVisible()
      await page.getByLabel('Seats from').selectOption({ label: '6 × Artists · The band' })
      await press('Control+Enter')
      await expect(page.getByRole('row', { name: /^Lovelace, Ada The band.*2 seats/ })).toBeVisible()
      await expect(page.getByLabel('Seats from')).toHaveValue('')
      await page.getByRole('button', { name: 'Remove Bo Diddley from the list' }).press('Enter')
      await press('Alt+y')
      await expect(page.getByRole('row', { name: /Diddley/ })).toBeHidden()
    })

    await test.step('a guest’s tickets appear in Collections', async () => {
      await goTo(cashier.page, '/tonight/gala/pick-ups')
      await expect(cashier.page.getByText(/Lovelace/).first()).toBeVisible()
    })

    await test.step('seats unused by the guest list are released, and a hold moves from the list to the basket', async () => {
      await goTo(page, '/tonight/gala')
      await expect(page.getByRole('heading', { level: 2, name: 'A Gala' })).toBeVisible()
      // Front of house returns to the performance that was open before the reload.
      await goTo(page, '/tonight')
      await page.reload()
      await expect(page.getByRole('heading', { level: 2, name: 'A Gala' })).toBeVisible()
      await press('Alt+r')
      await page.getByLabel('Select seats').fill('3 1-8')
      await expect(page.getByText(/because they are sold.*because they are already held/)).toBeVisible()
      await page.getByRole('button', { name: /The band.*4 seats/ }).press('Enter')
      await expect(page.getByLabel('Quantity')).toBeFocused()
      await press('Alt+r', 'Alt+y')
      await expect(page.getByText('4 seats released.')).toBeVisible()
      await page.getByRole('button', { name: /House · no owner/ }).press('Enter')
      await press('Alt+b')
      await manager.expectTotal('€20.00')
    })

    await test.step('at the counter, typed seats are held and then sold with an available adjacent seat', async () => {
      await manager.empty()
      await press('Control+k')
      await page.getByRole('combobox', { name: /^Search events, orders/ }).fill('5 1-2')
      await press('Control+h')
      await expect(page.locator('[name=letter]')).toBeFocused()
      await press('h', 'Enter')
      await expect(manager.basket).toContainText('The basket is empty')
      await press('Control+k')
      await page.getByRole('combobox', { name: /^Search events, orders/ }).fill('5 1-3')
      await page.getByRole('option', { name: /^On hold: / }).click()
      await manager.notice.getByRole('button', { name: /Add to basket/ }).click()
      await manager.expectTotal('€60.00')
    })

    await test.step('standing places are held by quantity, and each gets its own price', async () => {
      await manager.empty()
      await goTo(page, '/tonight/night-freight-1/holds')
      const benches = page.getByLabel(/^Benches/)
      await benches.fill('9000')
      await expect(page.getByText(/^Enter a number up to/)).toBeVisible()
      await page.getByLabel(/^Floor/).fill('3')
      await benches.fill('2')
      await press('Control+h', 'h', 'Enter')
      await page.getByRole('button', { name: /House · no owner.*2 × Benches.*5 seats/ }).press('Enter')
      await page.getByRole('button', { name: 'Only Benches' }).click()
      await press('Alt+b')
      await manager.expectTotal('€52.00')
      await press('Shift+ArrowDown', 'F3')
      await manager.expectTotal('€49.00')
    })
  },
)
