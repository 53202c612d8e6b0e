import { enrolOlderTill } from '../../electron/testing/older-till'
import { connectTo } from '../drivers/cluster'
import { expect, test } from '../fixtures'
import { journey } from '../hosts'
import { ManagePage } from '../pages/manage-page'

test(
  'a pattern makes a production with a family price, and its changes reach the chosen performances',
  journey,
  async ({ startTill }) => {
    const till = await startTill({ nodes: 1 })
    // A house that has had a till of an earlier release does not rise by itself.
    const keys = connectTo(till.endpoints)
    await enrolOlderTill(keys).finally(() => keys.close())
    const page = await till.openWindow()
    const manage = new ManagePage(page)
    const field = (name: string) => page.getByRole('textbox', { name, exact: true })
    const button = (name: string) => page.getByRole('button', { name, exact: true })
    await field('Your name').fill('Ines Calder')
    await field('Username').fill('ines')
    await page.getByLabel('Password', { exact: true }).fill('lighthouse-7')
    await page.keyboard.press('Enter')
    await field('Name').fill('Market Theatre')
    await page.keyboard.press('Enter')
    await expect(page.getByText('Saved.')).toBeVisible()

    await manage.fillNewEvent({ name: 'Hamlet', start: '6 Jan 2099 19:30', adult: '30', child: '10' })
    await field('Doors').fill('30')
    await page.getByLabel('Several dates').check()
    await field('Days and times').fill('Thu to Fri 19:30, Sat 14:30 and 19:30, not on the 9th')
    await field('Last day, or number of dates').fill('4')
    await page.keyboard.press('Enter')
    await button('Sat 10 Jan 2099 14:30').click()
    await expect(manage.changes).toContainText('3 new performances')

    await test.step('a price for a party is refused until it is switched on, and nothing is lost', async () => {
      await page.getByLabel('Add a price type').selectOption({ label: 'New price type…' })
      await field('Name of the price type').fill('Family')
      await page.getByLabel('The price is').selectOption('party')
      await field('People').fill('4')
      await page.keyboard.press('Enter')
      await page.keyboard.type('70')
      await manage.putOnSale()
      await expect(manage.changes.getByRole('alert')).toContainText('it was not saved')
      await button('Switch on what is new…').click()
      await button('Switch on now').click()
      await expect(page.getByText('An admin must switch')).toBeHidden()
      await manage.putOnSale()
      await expect(page.getByText('3 performances to come')).toBeVisible()
      await expect(manage.price('Family')).toHaveValue('70.00')
    })

    await test.step('a text reaches all performances, and a price the chosen ones', async () => {
      await field('Name').fill('Hamlet II')
      await manage.price('Adult').fill('35')
      await button('Chosen ones…').click()
      await button('Sat 10 Jan 2099 19:30').click()
      await manage.save()
      await expect(manage.changes.getByText('Saved.')).toBeVisible()
      const performances = page.getByRole('combobox', { name: 'performances to come' })
      for (const [day, adult] of [
        ['Sat 10 Jan', '35.00'],
        ['Thu 15 Jan', '30.00'],
      ] as const) {
        await performances.selectOption({ label: `${day} 2099 19:30` })
        await expect(field('Starts')).toHaveValue(`${day} 2099, 19:30`)
        await expect(field('Doors')).toHaveValue('30')
        await expect(field('Name')).toHaveValue('Hamlet II')
        await expect(manage.price('Adult')).toHaveValue(adult)
      }
    })

    await test.step('the till asks about a new date that overlaps, and makes no date twice', async () => {
      await button('Add dates').click()
      await field('Days and times').fill('Sat 19:30 and 21:00, Sun 15:00')
      await field('First day').fill('10 Jan 2099')
      await field('Last day, or number of dates').fill('11 Jan')
      await expect(button('Sat 10 Jan 2099 19:30')).toBeDisabled()
      await manage.putOnSale()
      await expect(manage.changes).toContainText('Sat 10 Jan 2099 21:00: Hamlet II is in')
      await button('Leave this date out').click()
      await manage.putOnSale()
      await expect(page.getByText('4 performances to come')).toBeVisible()
      await manage.open('Events')
      await button('4 performances').click()
      await expect(page.getByRole('link', { name: 'Hamlet II' })).toHaveCount(5)
    })

    await test.step('its page opens the sale of the whole run, and changes a price', async () => {
      await page.keyboard.press('Control+k')
      const search = page.getByPlaceholder('Find or do…')
      await search.fill('how is it selling')
      await expect(
        page.getByRole('option', { name: 'How is this production selling?' }).first(),
      ).toBeVisible()
      await search.fill('hamlet ii')
      await page.getByRole('option', { name: 'All dates, prices and sales' }).click()
      await expect(page.getByText('Adding up…')).toBeHidden()
      await field('Sale opens').fill('26 Dec 2099 10:00')
      await page.keyboard.press('Enter')
      await expect(page.getByText(/^Nothing was changed/)).toBeVisible()
      await expect(field('Sale opens')).toHaveValue(/2099/)
      await expect(page.getByText('Saved. Every till has it.')).toBeHidden()
      await field('Sale opens').fill('26 Dec 2098 10:00')
      await page.keyboard.press('Enter')
      await expect(page.getByText(/^opens .*26 Dec 2098 10:00$/)).toHaveCount(4)
      const prices = page.getByRole('region', { name: 'Prices' })
      await prices.getByLabel(', Child').fill('12')
      const group = prices.getByRole('combobox')
      await group.selectOption({ index: 1 })
      await prices.getByLabel(', Child').last().fill('11')
      await page.keyboard.press('Enter')
      await expect(prices.getByLabel(', Child')).toHaveCount(1)
      await expect(prices.getByLabel(', Child')).toHaveValue('11.00')
      await group.selectOption({ index: 0 })
      await expect(prices.getByLabel(', Child')).toHaveValue('12.00')
    })

    await test.step('a price that waits stays with its dates when their group parts', async () => {
      const prices = page.getByRole('region', { name: 'Prices' })
      await prices.getByLabel(', Adult').fill('36')
      await page.getByRole('table').getByRole('link').first().click()
      await manage.price('Child').fill('9')
      await manage.save()
      await expect(manage.changes.getByText('Saved.')).toBeVisible()
      await page.getByText('All dates, prices and sales').click()
      await expect(prices.getByLabel(', Child').and(page.locator('[value="9.00"]'))).toBeVisible()
      await button('Save').click()
      await expect(page.getByText('Prices saved for 2 performances.')).toBeVisible()
    })

    await test.step('a copy keeps the opening of the sale, and the distance of its close', async () => {
      await page.getByRole('textbox', { name: /^Sale closes/ }).fill('10')
      await page.keyboard.press('Enter')
      await expect(page.getByText('Saved. Every till has it.')).toBeVisible()
      const address = page.url()
      await page.getByRole('table').getByRole('link').first().click()
      await button('Copy').click()
      await expect(field('Starts')).toBeEmpty()
      await field('Starts').fill('20 Jan 2099 18:00')
      await page.getByText(/^Promoter, description/).click()
      await expect(field('Sale opens')).toHaveValue(/26 Dec 2098, 10:00/)
      await expect(field('Sale closes')).toHaveValue(/20 Jan 2099, 17:50/)
      await field('Sale opens').clear()
      await field('Sale opens').blur()
      await field('Sale opens').fill('27 Dec 2098')
      await field('Ends').fill('19 Jan 2099 10:00')
      await page.getByText(/^Promoter, description/).click()
      await manage.putOnSale()
      await expect(page.getByText('The end must be after the start')).toBeVisible()
      await field('Ends').fill('21 Jan 2099 1am')
      await expect(page.getByText('The end must be after the start')).toBeHidden()
      await expect(field('Ends')).toBeVisible()
      await expect(field('Sale opens')).toHaveValue(/27 Dec 2098, 00:00/)
      await button('Discard').click()
      await page.goto(address)
    })

    await test.step('a second production has the same name, and takes in a single event', async () => {
      await button('Add dates').click()
      await field('Days and times').fill('Sat 2.30 and 7.30pm')
      await expect(field('First day')).toHaveValue(/Jan 2099/)
      await field('First day').fill('1 Jun 2099')
      await field('Last day, or number of dates').fill('2')
      await page.getByLabel('Add them to the production of this name').uncheck()
      await manage.putOnSale()
      await expect(page.getByText('2 performances to come')).toBeVisible()
      await manage.fillNewEvent({ name: 'Hamlet II', start: '9 Jun 2099 8pm', adult: '30', child: '10' })
      await manage.putOnSale()
      await expect(button('All dates, prices and sales')).toBeVisible()
      await manage.open('Events')
      await page.getByRole('link', { name: 'Hamlet II' }).nth(1).click()
      await button('Join dates…').click()
      await button('Join 1 date').click()
      await expect(page.getByRole('table').getByRole('link')).toHaveText([/14:30/, /19:30/, /20:00/])
      await button('Take dates out…').click()
      await page.getByRole('checkbox', { name: '20:00' }).check()
      await button('Take out 1 date').click()
      await expect(page.getByRole('table').getByRole('link')).toHaveCount(2)
      await expect(page.locator('[aria-current=page]', { hasText: 'Events' })).toBeVisible()
    })

    await test.step('another time zone says what it does to the starts', async () => {
      await manage.open('House')
      const zone = page.getByLabel('Time zone')
      const before = await zone.inputValue()
      await zone.fill('Asia/Kathmandu')
      await expect(
        page.getByText(/^This changes the times of your performances: 19:30 becomes/),
      ).toBeVisible()
      await zone.fill(before)
    })

    await manage.open('Prices')
    await button('Move Family up').click()
    await expect(page.getByRole('listitem').filter({ hasText: 'Family' })).toContainText(
      'F3Familyfor 4 together',
    )
  },
)
