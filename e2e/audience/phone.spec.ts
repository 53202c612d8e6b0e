import type { Page, WebSocketRoute } from '@playwright/test'
import { newId } from '#shared/base/ids'
import { expectAccessible } from '../drivers/accessible'
import { secondLine } from '../drivers/second-line'
import type { TillDriver } from '../drivers/till'
import { expect, test } from '../fixtures'
import { byTouch, inSoak } from '../hosts'
import { AudiencePage } from '../pages/audience-page'
import { demoPassword } from '../pages/sign-in-page'

/** Lets a spec disconnect a phone, either immediately or by dropping the next response that contains a given word. */
async function networkOf(page: Page) {
  let ends: WebSocketRoute[] = []
  const network = {
    isOn: true,
    losesAnswerWith: '',
    cut: () => Promise.all(ends.map(end => end.close())),
  }
  await page.routeWebSocket(/rpc/, near => {
    if (!network.isOn) return near.close()
    const far = near.connectToServer()
    ends = [near, far]
    return far.onMessage(message => {
      if (!network.losesAnswerWith || !message.includes(network.losesAnswerWith)) return near.send(message)
      network.losesAnswerWith = ''
      return network.cut()
    })
  })
  return network
}

/** A phone's browser, and an admin's connection to the till that serves it the kiosk. */
async function openPhone(till: TillDriver) {
  const page = await till.openWindow({ hasTouch: true, viewport: { width: 390, height: 844 } })
  const { terminal: staff, close } = await secondLine(till, page)
  await expect(() => staff.session.signIn({ username: 'fergal', password: demoPassword.admin })).toPass()
  const settings = { reach: 'computer', port: 0, servesApi: false, servesWindow: true } as const
  await staff.venueServer.set({ operationId: newId(), settings })
  const linkTo = async (eventId: string) => (await staff.venueServer.eventLink({ eventId })).link ?? ''
  return { page, staff, close, linkTo }
}

test(
  'a phone gets from an event link to a code in two taps, survives a dropped connection, and serves as the ticket',
  byTouch(inSoak),
  async ({ startTill }) => {
    const { page, staff, close, linkTo } = await openPhone(await startTill({ demo: true, nodes: 1 }))
    const eventId = 'salt-road-2'
    const link = await linkTo(eventId)
    const network = await networkOf(page)
    const phone = new AudiencePage(page)
    const [alert, order] = [page.getByRole('alert').first(), page.getByRole('article').first()]
    await page.goto(link)
    await phone.touch('Sign in')
    await phone.send('New here?', {
      'First name': 'Mira',
      'Email address': 'mira@example.org',
      Password: 'a long evening',
    })
    await expect(phone.heading).toHaveText('Mira')

    phone.touches = 0
    await page.goto(link)
    await phone.touch('4 tickets')
    await expect(phone.basket).toContainText('Reservation expiry:')
    await page.getByRole('radio', { name: 'Seating plan' }).click()
    const plan = await page.getByRole('img', { name: /^Seating plan/ }).boundingBox()
    expect(plan?.width).toBe(390)
    expect(plan?.height).toBeGreaterThan(600)
    await expect(phone.basket).toContainText('4 tickets')
    await expectAccessible(page)
    await page.reload()
    await expect(phone.basket).toContainText('4 tickets')
    network.isOn = false
    await network.cut()
    await expect(alert).toContainText('cannot connect to the box office')
    network.isOn = true
    await expect(alert).toBeEmpty()
    network.losesAnswerWith = 'hasSlip'
    await phone.touch('Reserve')
    await expect(order).toContainText(/Your code T\d+-\d{6}-\w{8}/)
    expect([phone.touches, network.losesAnswerWith]).toEqual([2, ''])

    const [text = ''] = /T\d+-\d{6}/.exec(await order.innerText()) ?? []
    const { orderId = '', totalMinor = 0 } =
      (await staff.orders.find({ of: { by: 'text', text } })).rows[0] ?? {}
    const payments = [{ method: 'cash' as const, amountMinor: totalMinor, tenderedMinor: totalMinor }]
    await staff.orders.collect({ orderId, operationId: newId(), payments })
    await phone.touch('Done')
    await phone.touch('Account')
    await expect(order).toContainText(/Paid.*The Salt Road.*Market Hall.*Ticket 1 of 4/)
    await expectAccessible(page)
    expect(await phone.smallTargets()).toEqual([])
    network.isOn = false
    await network.cut()
    await expect(alert).toContainText('cannot connect to the box office')
    await phone.touch('Next ticket')
    await expect(order).toContainText('Ticket 2 of 4')

    await staff.events.cancel({ eventId })
    await expect
      .poll(async () => (await staff.orders.get({ orderId })).refunds, { timeout: 60_000 })
      .not.toEqual([])
    network.isOn = true
    await expect(order).toContainText(
      /Cancelled.*You are due a refund of €[\d.]+ Bring your order number to the counter to collect it.*The Salt Road/,
    )
    await expect(order).not.toContainText('code')
    await close()
  },
)

test(
  'a customer without an account changes the date, reserves by name, then signs in and cancels',
  byTouch(inSoak),
  async ({ startTill }) => {
    const { page, close, linkTo } = await openPhone(await startTill({ demo: true, nodes: 1 }))
    const phone = new AudiencePage(page)
    const order = page.getByRole('article')
    const dateShown = async () =>
      /\d+ \w{3}|Today|Tomorrow/.exec(await page.locator('h1 + p').innerText())?.[0] ?? '?'
    await page.goto(await linkTo('salt-road-2'))
    await expect(phone.basket).toContainText('You can reserve up to 6 tickets.')
    await phone.touch('2 tickets')
    await expect(phone.button('Reserve')).toBeVisible()
    const mistaken = await dateShown()

    await page.goto(await linkTo('salt-road-3'))
    const meant = await dateShown()
    await phone.choose('Seating plan')
    await expect(phone.basket).toContainText(new RegExp(`The Salt Road\\s+.*${mistaken}`), {
      useInnerText: true,
    })
    await expectAccessible(page)
    await phone.touch('This date instead')
    await expect(phone.basket).toContainText('0 tickets')
    await phone.touch('Continue')
    await phone.touch('3 tickets')
    await phone.touch('Reserve')
    await phone.send('Your details', { Name: ' ' })
    await expect(page.getByText('Please enter your name.')).toBeVisible()
    await phone.send('Your details', { Name: 'Mira Okafor' })
    await expect(order).toContainText(meant)
    await expect(order).toContainText('We cannot email you about changes.')

    await phone.touch('Done')
    await phone.open('The Hollow Pilots')
    await expect(phone.basket).toContainText('you have already reserved 3')
    await expect(page.getByText('Sales have closed')).toBeHidden()
    await phone.touch(page.getByText('No longer on sale (1)'))
    await expect(page.getByText('Sales have closed')).toBeVisible()

    await phone.touch('Sign in')
    await phone.send('New here?', {
      'First name': 'Mira',
      'Email address': 'mira@example.org',
      Password: 'a long evening',
    })
    await phone.touch('Account')
    await expect(order).toContainText(meant)
    await expect(order).not.toContainText('We cannot email you')
    await phone.touch('Cancel reservation')
    await phone.button('Yes, cancel').press('Enter')
    await expect(order).toContainText('Your reservation has been cancelled.')
    await close()
  },
)
