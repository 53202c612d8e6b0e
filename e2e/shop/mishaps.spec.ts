import type { Page } from '@playwright/test'
import { newId } from '#shared/base/ids'
import { shopPaths } from '#shared/shop/paths'
import { first } from '../../renderer/gallery/first'
import { expectAccessible } from '../drivers/accessible'
import { expect } from '../fixtures'
import { inSoak } from '../hosts'
import { button, heading, inBrowser, link, test, visitor } from './shop'

const soak = inBrowser(inSoak)
const eventId = 'salt-road-1'
const seats = (count: number) => [
  { pick: 'best' as const, eventId, count, ticketType: 'zone-b', priceType: 'adult' },
]
const codes = (page: Page) => page.getByRole('img', { name: 'Show this code at the door.' })
const percentOff = (percent: number, name = 'Spring') => ({
  name,
  discount: { kind: 'percentage', basisPoints: percent * 100 } as const,
})

/** Opens the checkout with two seats at €32, and fills in the form. @returns the same visitor, outside the page */
async function checkOut(page: Page, name = 'Nora Keane') {
  await page.goto(shopPaths.checkout)
  await expect(heading(page)).toHaveText('Your basket is empty')
  const same = visitor(
    new URL(page.url()).origin,
    await page.evaluate<string>('localStorage["ticketcd.shop.visit"]'),
  )
  await same.choose({ wanted: seats(2) })
  await page.reload()
  await page.getByLabel('Full name').fill(name)
  await page.getByLabel('Email address').fill('nora@example.test')
  await page.getByLabel('I accept').check()
  return same
}

async function typeCode(page: Page, code: string) {
  await page.getByText(/^Do you have an? /).click()
  await page.getByRole('textbox', { name: /code$/ }).fill(code)
}

test(
  'markup in the venue’s texts and in what the customer types stays text',
  soak,
  async ({ phone, shop: { staff } }) => {
    const markup = '<img src=x data-injected></title><b data-injected>&amp;'
    const { logo, pictures, ...seen } = await staff.branding.read()
    await staff.branding.setTexts({ seen, wanted: { ...seen, hours: markup, terms: markup } })
    await staff.codes.setVoucher({ operationId: newId(), code: 'MARKUP', wanted: percentOff(50, markup) })
    const expectText = async (where: 'main' | 'contentinfo') => {
      await expect(phone.getByRole(where)).toContainText(markup)
      await expect(phone.locator('[data-injected]')).toHaveCount(0)
    }
    await phone.goto(shopPaths.terms)
    await expectText('main')
    await checkOut(phone, markup)
    await typeCode(phone, 'markup')
    await button(phone, 'Apply').click()
    await expectText('main')
    await button(phone, 'Pay €32.00').click()
    await button(phone, 'Pay with a test card').click()
    await expect(codes(phone)).toHaveCount(2)
    await expectText('contentinfo')
  },
)

test('a forged return gives no tickets, and an unpaid order can be cancelled', soak, async ({ phone }) => {
  await checkOut(phone)
  await button(phone, 'Pay €64.00').click()
  const back = (await link(phone, 'Go back without paying').getAttribute('href')) ?? ''
  await phone.goto(`${back}?redirect_status=succeeded&paid=true`)
  await expect(heading(phone)).toHaveText('Your order is not paid yet')
  await expect(codes(phone)).toHaveCount(0)
  await phone.goto(`${back}x`)
  await expect(heading(phone)).toHaveText('Page not found')
  await link(phone, 'See what’s on').click()
  await link(phone, 'View order').click()
  await button(phone, 'Cancel order').click()
  await expect(heading(phone)).toHaveText('This order was not completed')
})

test('a customer who turns back from the payment page can change the order', soak, async ({ phone }) => {
  await checkOut(phone)
  const basket = phone.getByRole('region', { name: 'Your basket' }).getByRole('listitem')
  const before = await basket.allTextContents()
  await button(phone, 'Pay €64.00').click()
  await link(phone, 'Go back without paying').click()
  await button(phone, 'Change order').click()
  await expect(heading(phone)).toHaveText('Checkout')
  await expect(basket).toHaveText(before)
  await expect(phone.getByLabel('Full name')).toHaveValue('Nora Keane')
})

test('neither the back button nor a second tab pays twice', soak, async ({ phone }) => {
  const same = await checkOut(phone)
  const tab = await phone.context().newPage()
  await tab.goto(shopPaths.checkout)
  await tab.getByLabel('Full name').fill('Nora Keane')
  await tab.getByLabel('Email address').fill('nora@example.test')
  await tab.getByLabel('I accept').check()
  await button(phone, 'Pay €64.00').click()
  await button(phone, 'Pay with a test card').click()
  await expect(codes(phone)).toHaveCount(2)
  const orderPage = phone.url()

  await button(tab, 'Pay €64.00').click()
  await expect(codes(tab)).toHaveCount(2)
  await phone.goBack()
  await expect(phone.getByRole('main')).toContainText('Thank you for your payment.')
  await phone.goBack()
  await link(phone, 'View your last order').click()
  expect([phone.url(), tab.url()]).toEqual([orderPage, orderPage])
  expect((await same.visit({})).orders).toHaveLength(1)
})

test(
  'a code is applied before paying, and a changed price is shown and asked again',
  soak,
  async ({ phone, shop: { staff } }) => {
    const code = 'SPRING'
    await staff.codes.setVoucher({ operationId: newId(), code, wanted: percentOff(50) })
    await checkOut(phone)
    await typeCode(phone, code)
    await button(phone, 'Pay €64.00').click()
    await expect(button(phone, 'Pay €32.00')).toBeVisible()
    await staff.codes.setVoucher({ operationId: newId(), code, seen: percentOff(50), wanted: percentOff(25) })
    await button(phone, 'Pay €32.00').click()
    await expect(phone.getByRole('alert')).toContainText('The price has changed.')
    await button(phone, 'Pay €48.00').click()
    await expect(phone.getByRole('row', { name: 'Total' })).toContainText('€48.00')
  },
)

test('a basket can be extended once, and losing it keeps the form', soak, async ({ phone }) => {
  const same = await checkOut(phone)
  // Whether a seat can be given back depends on its neighbours, so these are standing tickets.
  const gig = { eventId: 'night-freight-2', priceType: 'adult', count: 2 }
  const [type] = (await same.performance({ eventId: gig.eventId })).seats.ticketTypes
  await same.choose({ wanted: [{ pick: 'any', ticketType: type?.type ?? '', ...gig }] })
  await phone.reload()
  await expect(button(phone, /^Remove /)).toHaveCount(2)
  async function nearlyRunOut() {
    const nowMs = await phone.evaluate(() => Date.now())
    await phone.clock.setSystemTime(nowMs + ((await same.visit({})).basket?.deadlineInMs ?? 0) - 60_000)
    await expect(phone.getByRole('alert')).toContainText('Your time is nearly up.')
  }
  await nearlyRunOut()
  await button(phone, 'Get more time').click()
  await expect(phone.getByRole('alert')).toBeHidden()
  await nearlyRunOut()
  await expect(button(phone, 'Get more time')).toBeHidden()

  await same.choose({ wanted: [] })
  await button(phone, /^Pay €/).click()
  await button(phone, 'Get these tickets again').click()
  await expect(phone.getByLabel('Full name')).toHaveValue('Nora Keane')
  await button(phone, /^Remove /)
    .first()
    .click()
  await expect(button(phone, /^Remove /)).toHaveCount(1)
})

test(
  'a customer without storage waits in the queue, and is let in automatically',
  soak,
  async ({ phone, shop: { staff, url } }) => {
    await phone.addInitScript(() => {
      for (const name of ['localStorage', 'sessionStorage'])
        Object.defineProperty(window, name, {
          get() {
            throw new DOMException('Access is denied', 'SecurityError')
          },
        })
    })
    const ahead = visitor(url)
    const seen = (await first(staff.onlineShop.state())).settings
    const wanted = { ...seen, sharePercent: 1 }
    await staff.onlineShop.set({ seen, wanted })
    const queued = 'salt-road-3'
    await ahead.choose({
      wanted: seats((await ahead.venue({})).placesAtMost).map(one => ({ ...one, eventId: queued })),
    })
    await phone.goto(shopPaths.performance(queued))
    await button(phone, 'Add one: Zone B, Adult').click()
    await button(phone, 'Find seats').click()
    await expect(phone.getByRole('dialog')).toContainText('Your position 1')
    await expectAccessible(phone)
    await ahead.choose({ wanted: [] })
    await button(phone, 'Continue').click()
    await expect(button(phone, 'Pay €32.00')).toBeVisible()
    await staff.onlineShop.set({ seen: wanted, wanted: seen })
  },
)

test(
  'an access code opens a sale early, and the shop recovers from a lost connection',
  soak,
  async ({ phone }) => {
    await phone.goto('/')
    await expect(link(phone, 'Glasshouse Riot')).toBeVisible()
    await phone.context().setOffline(true)
    await link(phone, 'Glasshouse Riot').click()
    await expect(heading(phone)).toHaveText('We cannot connect to the box office')
    await phone.context().setOffline(false)
    await expect(phone.getByRole('main')).toContainText('Booking opens on')
    await typeCode(phone, 'friends')
    await button(phone, 'Apply').click()
    await expect(link(phone, /^Book: /)).toBeVisible()
    await phone.getByLabel('Language').selectOption('Deutsch')
    await link(phone, 'Meine Tickets').click()
    await phone.getByLabel('E-Mail-Adresse').fill('niemand@example.test')
    await phone.keyboard.press('Enter')
    await expect(phone.getByRole('alert')).toContainText('Falls es Tickets für niemand@example.test gibt')
  },
)
