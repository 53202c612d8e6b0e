import { createORPCClient } from '@orpc/client'
import { RPCLink } from '@orpc/client/fetch'
import type { Page } from '@playwright/test'
import { newId } from '#shared/base/ids'
import { blocksOf } from '#shared/halls/seating-blocks'
import type { ShopClient } from '#shared/shop/contract'
import { shopPaths, visitHeader } from '#shared/shop/paths'
import { expectAccessible } from '../drivers/accessible'
import { expect } from '../fixtures'
import { byTouch, inSoak } from '../hosts'
import { byKeyboard, test } from './shop'

const eventId = 'salt-road-2'
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })
const chosen = (page: Page) => page.getByRole('region', { name: 'Your tickets' })

/** Another customer, and five available seats at the start of a row. */
async function findRow(url: string) {
  const headers = { [visitHeader]: newId() }
  const rival: ShopClient = createORPCClient(new RPCLink({ url: url + shopPaths.calls, headers }))
  const { areas, ticketTypes } = (await rival.performance({ eventId })).seats
  for (const { area, sectionJson, states } of areas)
    for (const block of sectionJson ? blocksOf(JSON.parse(sectionJson)) : []) {
      const seats = block.seats.slice(0, 5).filter(({ slot }) => states[slot] === '.')
      const [first] = seats
      const type = ticketTypes.find(
        ({ sells }) => sells.by === 'zones' && sells.zones.includes(first?.zone ?? ''),
      )
      if (!block.isPlain || !first || !type || seats.length < 5) continue
      const priceType = type.prices[0]?.priceType ?? ''
      const want = {
        pick: 'slot',
        eventId,
        areaId: area.areaId,
        slot: first.slot,
        ticketType: type.type,
        priceType,
      } as const
      const labels = seats.map(({ label }) => label)
      return { area: area.name, row: block.row, labels, takeFirst: () => rival.choose({ wanted: [want] }) }
    }
  throw new Error('the demo has no row that starts with five available seats')
}

async function pick(page: Page, label: string, optionStart: string) {
  const list = page.getByRole('combobox', { name: label, exact: true })
  const option = list.getByRole('option', { name: new RegExp(`^${optionStart} ·`) })
  await list.selectOption(await option.getAttribute('value'))
}

test(
  'a stranded seat and a seat that is taken meanwhile are explained, by keyboard',
  byTouch(),
  async ({ shop, phone }) => {
    const { area, row, labels, takeFirst } = await findRow(shop.url)
    const seat = (n: number) => button(phone, new RegExp(`^Seat ${labels[n]} `))
    await phone.goto(shopPaths.performance(eventId))
    await expect(chosen(phone)).toContainText('You can book up to')
    await byKeyboard(phone.getByRole('radio', { name: 'Best seats' }), 'ArrowLeft')
    await pick(phone, 'Seating area', area)
    await pick(phone, 'Row', `Row ${row}`)
    await byKeyboard(seat(1))
    await byKeyboard(seat(2))
    await expect(chosen(phone).getByRole('alert')).toBeEmpty()
    await byKeyboard(button(phone, 'Continue'))
    await expect(chosen(phone)).toContainText(`Row ${row}, seat ${labels[0]} would be left on its own`)
    await expectAccessible(phone)

    await byKeyboard(seat(0))
    await expect(chosen(phone)).toContainText('3 tickets')
    await takeFirst()
    await expect(chosen(phone)).toContainText(
      new RegExp(`just taken this seat: .*seat ${labels[0]}\\..*2 tickets`),
    )
    await byKeyboard(button(phone, 'Continue'))
    await expect(phone).toHaveURL(shopPaths.checkout)
  },
)

test(
  'the plan fills a phone, zooms by touch, and offers a wheelchair space with its companion seat',
  byTouch(inSoak),
  async ({ phone }) => {
    await phone.goto(shopPaths.performance(eventId))
    await button(phone, 'Choose a wheelchair space').tap()
    await expect(chosen(phone)).toContainText(/added the companion seat.*2 tickets/)
    await button(phone, 'Continue').tap()
    await expect(phone).toHaveURL(shopPaths.checkout)
    await expect(phone.getByRole('main')).toContainText('Carer')
    await phone.goBack()

    const plan = phone.getByRole('img', { name: /^Seating plan/ })
    const box = await plan.boundingBox()
    expect(box?.width).toBe(390)
    expect(box?.height).toBeGreaterThan(540)
    await expectAccessible(phone, { isMain: true })
    await button(phone, 'Show or hide your tickets').tap()
    await button(phone, /^Remove /)
      .first()
      .tap()
    await button(phone, 'Release tickets').tap()
    await expect(button(phone, 'Release tickets')).toBeHidden()

    await phone.getByRole('radio', { name: 'Best seats' }).check()
    await button(phone, /^Add one/)
      .first()
      .tap()
    await button(phone, 'Find seats').tap()
    const pin = plan.getByText('Yours')
    // The label's foot is one seat's spacing above its seat, so it moves away from the seat as the plan grows.
    async function touchOwnSeat(below: number) {
      const { x = 0, y = 0, width = 0, height = 0 } = (await pin.boundingBox()) ?? {}
      await phone.touchscreen.tap(x + width / 2, y + height + below)
    }
    await expect(chosen(phone)).toContainText('Held for')
    const before = (await pin.boundingBox())?.y
    await touchOwnSeat(8)
    await expect(chosen(phone)).toContainText('1 ticket')
    await expect.poll(async () => (await pin.boundingBox())?.y).not.toBe(before)
    await touchOwnSeat(40)
    await expect(chosen(phone)).toContainText('No tickets chosen yet')
  },
)

test('an access code opens a performance that is not on sale yet', byTouch(inSoak), async ({ phone }) => {
  await phone.goto(shopPaths.performance('glasshouse-riot'))
  await expect(phone.getByRole('main')).toContainText('Not on sale yet')
  await phone.locator('summary').tap()
  await phone.getByRole('textbox').fill('friends')
  await phone.keyboard.press('Enter')
  await button(phone, /^Add one/)
    .first()
    .tap()
  await expect(chosen(phone)).toContainText('1 ticket')
})
