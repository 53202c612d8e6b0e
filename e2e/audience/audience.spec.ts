import { expectAccessible } from '../drivers/accessible'
import { tillsNow } from '../drivers/clock'
import { type FoyerDriver, fitOut } from '../drivers/foyer'
import { scan } from '../drivers/scanner'
import { type TillDriver, temporaryDataDir } from '../drivers/till'
import { expect, test } from '../fixtures'
import { byTouch, inSoak, journey } from '../hosts'
import { AudiencePage } from '../pages/audience-page'

const seated = 'Schubert After Dark'
const standing = 'Night Freight'
const strange = '<b>Zoë</b> Ζωή Зоя زوي 佐伊 =1+1'

let folder: Awaited<ReturnType<typeof temporaryDataDir>>
let till: TillDriver
let foyer: FoyerDriver

test.beforeAll(
  'an open page reports that its till is unreachable, and resumes when the till is back',
  async ({ launch }) => {
    folder = await temporaryDataDir()
    const start = () => launch({ dataDir: folder.dataDir, demo: true, nodes: 1, isWindow: true })
    till = await start()
    const window = await visit()
    foyer = await fitOut(till, {
      [seated]: () => ({ start: new Date(tillsNow() + 3_600_000).toISOString(), doors: undefined }),
      [standing]: ({ description }) => ({ description: `${description}\n${strange}` }),
    })
    await till.stop()
    await expect(window.page.getByRole('alert')).toContainText('Staff reference: N1 at T01')
    till = await start()
    await expect(window.page.getByRole('alert')).toBeEmpty({ timeout: 60_000 })
    await expect(window.button('Collect')).toBeVisible()
    await window.page.close()
  },
)

test.afterAll(async () => {
  await till?.stop()
  await foyer?.close()
  await folder?.remove()
})

async function visit(viewport = { width: 1280, height: 720 }): Promise<AudiencePage> {
  const window = new AudiencePage(await till.openWindow({ hasTouch: true, viewport }))
  await expect(window.cards.filter({ hasText: standing }).first()).toBeVisible({ timeout: 60_000 })
  return window
}

async function expectUsable(window: AudiencePage) {
  await expectAccessible(window.page)
  expect(await window.smallTargets()).toEqual([])
}

test('row 6: a customer finds events by word prefix, type, location and day', byTouch(), async () => {
  const window = await visit()
  const { page, cards } = window
  await window.touch(page.getByRole('searchbox'))
  for (const key of ['s', 'c', 'h', 'x', 'Delete', 'u']) await window.touch(key)
  await expect(cards).toHaveText([new RegExp(seated)])
  await expect(cards).toContainText('from €18.00')
  await expectUsable(window)
  // The page matches names locally, but only the till can search descriptions.
  await page.getByRole('searchbox').fill('slow disc')
  await expect(cards.filter({ hasNotText: standing })).toHaveCount(0)
  await expect(cards.first()).toContainText(standing)
  await window.touch('Hide the keyboard')
  await window.touch('Show the whole programme')

  await page.getByLabel('Type of event').selectOption('Concert')
  await expect(cards.filter({ hasNotText: 'Concert' })).toHaveCount(0)
  await window.choose('Today')
  await expect(cards).toHaveText([new RegExp(seated)])
  await page.getByLabel('Type of event').selectOption('')
  await page.getByLabel('Location').selectOption('Cooperage')
  await expect(cards).toHaveText([new RegExp(standing)])
})

test(
  'buying the two best available seats for tonight takes four taps, even if each is a double tap',
  byTouch(journey),
  async () => {
    const window = await visit()
    const { printer, device } = foyer
    const before = { sheets: printer.sheets.length, payments: device.books.made().length }
    await window.open(seated)
    await window.touch('2 tickets')
    await expect(window.basket).toContainText(/Row \w+, seat \d+.*Row \w+, seat \d+/)
    await expectUsable(window)
    await window.touch('Pay')
    await expect(window.heading).toHaveText('Take your 2 tickets')
    await window.touch('Done')
    await expect(window.heading).toHaveText('What’s on')
    expect(window.touches).toBe(4)
    expect(printer.sheets.slice(before.sheets).filter(sheet => sheet.code).length).toBeGreaterThanOrEqual(2)

    await window.cards.filter({ hasText: seated }).dblclick()
    await window.button('1 ticket').dblclick()
    await window.button('Pay').dblclick()
    await expect(window.heading).toHaveText('Take your ticket')
    const sheets = printer.sheets.length
    await window.button('Print receipt').press('Enter')
    await expect(window.page.getByText('Please take your receipt.')).toBeVisible()
    expect(printer.sheets).toHaveLength(sheets + 1)
    expect(device.books.made()).toHaveLength(before.payments + 2)
  },
)

test(
  'row 8: an event’s page shows its description and prices, and seats can be chosen with a screen reader',
  byTouch(),
  async () => {
    const window = await visit({ width: 390, height: 844 })
    const { page } = window
    await window.open(standing)
    await expect(window.heading).toBeFocused()
    await expect(page.getByText('Slow disco, fast soul')).toContainText(strange)
    await expect(page.getByText('Adult €16.00')).toBeVisible()
    await expectUsable(window)

    await window.touch('Back to the programme')
    await window.open(seated)
    await expect(window.heading).toBeFocused()
    for (const key of ['Tab', 'ArrowLeft', 'Tab', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key)
    await expect(page.getByRole('button', { name: /^Seat \d+ €/, pressed: true })).toBeFocused()
    await expect(
      page.getByRole('status').filter({ hasText: /^1 ticket, €.*Row \w+, seat \d+$/ }),
    ).toBeAttached()
  },
)

test(
  'row 10: a customer buys several ticket types together, and gets instructions if printing or the card payment fails',
  byTouch(),
  async () => {
    const window = await visit()
    const { printer, device } = foyer
    const alert = window.page.getByRole('alert')
    await window.open(standing)
    for (const ticket of [
      /Add one: Floor.*Adult/,
      /Add one: Floor.*Child/,
      /Add one: Gallery standing.*Adult/,
    ])
      await window.page.getByRole('button', { name: ticket }).press('Enter')
    await expect(window.basket).toContainText('3 tickets €45.00')

    await printer.become('out-of-paper')
    await window.touch('Pay')
    await expect(alert).toContainText(/You have not been charged.*Staff reference: P1 at T01/)
    await printer.become('well')
    device.plan('declines')
    await window.button('Pay').press('Enter')
    await expect(alert).toContainText('The card was declined.')
    await window.button('Pay').press('Enter')
    await expect(window.heading).toHaveText('Take your 3 tickets')
    expect(device.books.made().at(-1)).toBe('payment 4500')

    await window.button('Done').press('Enter')
    await window.open(standing)
    await window.touch('1 ticket')
    device.plan('reverses-itself')
    await window.touch('Pay')
    await expect(window.heading).toHaveText('Please do not pay again')
    await expect(window.page.getByRole('main')).toContainText(/C2 at T01.*Order number T02-\d{6}(?!-)/)
  },
)

test(
  'collecting by code needs no taps, works only once, and leaves no code on the screen',
  byTouch(inSoak),
  async () => {
    const window = await visit()
    await window.open(standing)
    await window.touch('2 tickets')
    await window.touch('Reserve')
    await expectUsable(window)
    await window.send('Your details', { Name: 'Ada Marsh' })
    await expect(window.heading).toHaveText('Take your slip')
    const code = foyer.printer.sheets.at(-1)?.code ?? ''
    await expect(window.page.getByRole('main')).not.toContainText(code)
    await window.touch('Done')
    await scan(window.page, code)
    await expect(window.heading).toHaveText('Take your 2 tickets')
    expect(window.touches).toBe(4)

    await window.button('Done').press('Enter')
    await window.touch('Collect')
    await window.send('With your code', { Code: code.toLowerCase() })
    await window.touch('Print tickets')
    await expect(window.page.getByRole('alert')).toContainText('already been collected')

    const field = window.page.getByRole('textbox', { name: 'Code' })
    await field.fill('T02')
    await scan(window.page, 'T02-000999-K7QXM2AB', { end: '' })
    await expect(window.page.getByRole('alert')).toContainText('We could not find that order.')
    await expect(field).toHaveValue('T02')
  },
)

test(
  'row 11: a customer has a profile, favourites and purchases, and can erase them',
  byTouch(),
  async () => {
    const window = await visit({ width: 1080, height: 1920 })
    const { page } = window
    const account = { 'Email address': 'zoe@example.org', Password: 'a long evening' }
    await window.open(standing)
    await window.touch('Favourite')
    await window.send('New here?', { 'Last name': strange, ...account })
    await expect(window.button('Account')).toBeVisible()
    // The form is filled in so quickly that another touch here could count as a double tap.
    await window.button('Favourite').press('Enter')
    await expect(window.button('Favourite')).toHaveAttribute('aria-pressed', 'true')
    await window.touch('Notify me')
    await page.getByLabel('When to notify me').selectOption('10')
    await window.touch('1 ticket')
    await window.touch('Reserve')
    await window.touch('Done')

    await window.touch('Sign in')
    await window.send('Sign in', account)
    await expect(window.heading).toHaveText(strange)
    await expect(page.getByRole('article')).toContainText(new RegExp(`Reserved until.*${standing}`))
    await expectUsable(window)
    await window.touch('Cancel reservation')
    await window.button('Yes, cancel').press('Enter')
    await expect(page.getByRole('article')).toContainText('Your reservation has been cancelled.')
    await window.choose('Favourites')
    await expect(window.cards).toHaveText([new RegExp(standing)])
    await window.choose('Notifications')
    await expect(page.getByLabel('When to notify me')).toHaveValue('10')
    await window.choose('Profile')
    await window.send('Profile', { 'First name': 'Zoë', 'Last name': 'Ward', Phone: '021 555 0100' })
    await expect(window.heading).toHaveText('Zoë Ward')
    await window.choose('Your data')
    await expect(page.getByText('For a printed copy of all the data we hold about you')).toBeVisible()
    await window.send('Delete your account', { Password: account.Password })
    await expect(page.getByRole('alert')).toContainText('Your account has been deleted.')
  },
)

test(
  'the kiosk warns before discarding a basket, then clears the customer’s session, and updates when the date changes',
  byTouch(inSoak),
  async () => {
    const window = await visit()
    const { page } = window
    await page.clock.install({ time: tillsNow() })
    await page.reload()
    await window.open(standing)
    await window.touch('3 tickets')
    await expect(window.button('Pay')).toBeVisible()
    await window.touch('Deutsch')
    const question = page.getByRole('alertdialog', { name: 'Brauchen Sie mehr Zeit?' })
    await expect(window.button('Bezahlen')).toBeVisible()
    await page.clock.fastForward('02:35')
    await window.touch(window.button('Ja, mehr Zeit', question))
    await page.clock.fastForward('02:00')
    await expect(window.button('Bezahlen')).toBeVisible()
    await page.clock.fastForward('01:05')
    await expect(window.heading).toHaveText('What’s on')
    await expect(window.basket).toBeHidden()

    await expect(window.cards.filter({ hasText: seated })).toHaveCount(1)
    await page.clock.fastForward('24:00:00')
    await expect(window.cards.filter({ hasText: seated })).toHaveCount(0)
  },
)
