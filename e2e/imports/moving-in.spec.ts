import { scan } from '../drivers/scanner'
import { expect, test } from '../fixtures'
import { inSoak, journey } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { ExchangePage } from '../pages/exchange-page'
import { OrdersPage } from '../pages/orders-page'

const file = (name: string, lines: string[]) => ({
  name,
  mimeType: 'text/csv',
  buffer: Buffer.from(`${lines.join('\r\n')}\r\n`, 'latin1'),
})

const times = <Row>(count: number, row: (n: number) => Row) => Array.from({ length: count }, (_, n) => row(n))
const two = (n: number) => String(n).padStart(2, '0')
const dayOf = (n: number) => `${two(1 + (n % 10))}/${two(1 + Math.floor(n / 10))}/2099`

const people = [
  'Kunden 2026',
  'Vorname;Nachname;E-Mail;Merker',
  ...times(2_500, n => `Jörg;Gast${n};gast${n}@example.org;Reihe ${n}`),
]
const programme = [
  'Show,Date,Time,Hall,Price',
  ...times(40, n => `Tide Tables,${dayOf(n)},7.30pm,Market Hall,21`),
]
const cards = ['Gift card code,Balance', ...times(50, n => `GC-${1_000 + n},25.00`)]
/** The old system uses a different name for one row. */
const ticketOf = (n: number) => [
  `B${n >> 1}`,
  `00963${1_000 + n}`,
  'Tide Tables',
  `${dayOf(Math.floor(n / 10))} 19:30`,
  'Stalls centre',
  `${n % 10 < 8 ? 'F' : 'ZZ'}${1 + (n % 10)}`,
  '21.00',
  `Jörg Gast${n >> 1}`,
  `gast${n >> 1}@example.org`,
]
const tickets = [
  'Booking,Barcode,Event,Date,Area,Seat,Price,Name,Email',
  ...times(300, n => ticketOf(n).join()),
]

const seconds = { key: 0.25, click: 1.3, decision: 1.2, file: 15 }

test(
  'a manager migrates within ten minutes, and an old barcode opens its order',
  journey,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till, 'manager')
    const { page } = counter
    const main = page.getByRole('main')
    const began = performance.now()
    const did = { key: 0, click: 2, decision: 0, file: 0, questions: 0 }
    await page.getByRole('link', { name: 'Manage' }).click()
    await page.getByRole('link', { name: 'Import and export' }).click()
    async function bring(name: string, lines: string[]) {
      did.file++
      await page.locator('input[type=file]').setInputFiles(file(name, lines))
    }
    async function choose(name: string | RegExp, label: string) {
      did.click += 2
      await page.getByRole('combobox', { name }).selectOption({ label })
    }
    /** The manager reads every column and prompt before starting. */
    async function begin(rows: string, what = 'rows') {
      await expect(main).toContainText(`New: ${rows}`)
      did.questions += await main.locator('[data-question]').count()
      did.decision += await main.locator('select, [data-question]').count()
      did.key += 2
      await page.keyboard.press('Control+Enter')
      await expect(main).toContainText(`Imported: ${rows} ${what}.`, { timeout: 60_000 })
    }
    const dayFirst = () => choose(/two ways/, 'The day: 04/05 is 4 May')

    await bring('kunden.csv', people)
    await choose('Merker', 'Notes')
    await begin('2,500')
    await bring('programme.csv', programme)
    await expect(page.getByRole('button', { name: /^Import 40 performances/ })).toBeDisabled()
    await dayFirst()
    await expect(main).toContainText('Tide Tables · 2099-01-02 19:30')
    await begin('40', 'performances')
    await bring('tickets.csv', tickets)
    await dayFirst()
    await expect(main).toContainText('60 rows cannot be imported')
    await main.locator('[data-row$="/g"]').nth(1).locator('circle').first().click()
    did.click++
    await begin('300')
    await expect(main).toContainText('Every valid ticket in the file is accounted for.')
    await expect(main.getByRole('row', { name: /2099-01-01/ })).toContainText(
      '10 · €210.0010 · €210.000 · €0.00',
    )
    await bring('cards.csv', cards)
    await choose(/liability/, 'Yes, do not post them again')
    await begin('50')
    const ownSeconds = Object.entries(seconds).reduce(
      (all, [what, each]) => all + each * did[what as keyof typeof seconds],
      0,
    )
    const waited = (performance.now() - began) / 1_000
    process.stdout.write(
      `moving in: ${did.questions} questions, ${Math.round(ownSeconds)} s of her own, ${Math.round(waited)} s of waiting\n`,
    )
    expect([did.questions <= 15, ownSeconds <= 300]).toEqual([true, true])

    await bring('kunden-2.csv', people)
    await expect(page.getByRole('combobox', { name: 'Merker' })).toHaveValue('notes')
    await expect(main).toContainText('Already imported: 2,500')
    await page.keyboard.press('Escape')
    await main
      .getByRole('listitem')
      .filter({ hasText: 'cards.csv' })
      .getByRole('button', { name: 'Undo import' })
      .click()
    await expect(main).toContainText('Will be undone: 50 rows.')
    await page.keyboard.press('Alt+y')
    await expect(main).toContainText('Undone: 50 rows.', { timeout: 60_000 })

    await page.getByRole('link', { name: 'Counter' }).click()
    await scan(page, '009631008')
    await expect(page.getByRole('heading', { level: 1, name: /X00-/ })).toBeVisible()
    await expect(main).toContainText('Jörg Gast4')
    const orders = new OrdersPage(page)
    await orders.choose(/Refund/)
    await expect(orders.confirm).toBeDisabled()
    await orders.acts.getByText('Gift card', { exact: true }).click()
    await expect(orders.acts.getByRole('textbox', { name: /code/i })).toBeFocused()
    await scan(page, '4006381333931')
    await expect(orders.acts.getByRole('textbox', { name: /code/i })).toHaveValue('4006381333931')
    await orders.acts.getByText('Transfer', { exact: true }).click()
    await orders.confirm.click()
    await expect(main).toContainText('€21.00 refunded')
  },
)

test(
  'undoing an import explains why each record is kept, and the button shows when an import only cancels a gift card',
  inSoak,
  async ({ startTill }) => {
    const { page } = await openCounter(await startTill({ demo: true, nodes: 1 }), 'manager')
    const main = page.getByRole('main')
    await page.getByRole('link', { name: 'Manage' }).click()
    await page.getByRole('link', { name: 'Import and export' }).click()
    async function bring(name: string, lines: string[], button: string, done: string, answer?: string) {
      await page.locator('input[type=file]').setInputFiles(file(name, lines))
      if (answer) await main.locator('[data-question] select').selectOption(answer)
      await page.getByRole('button', { name: button }).click()
      await expect(main).toContainText(done)
    }
    const customers = [
      'Number,Name,Email',
      '1,Ida Varga,ida@example.org',
      '2,Ole Brandt,ole@example.org',
      '3,Noor Haddad,noor@example.org',
    ]
    await bring('people.csv', customers, 'Import 3 rows', 'Imported: 3 rows.')
    await bring(
      'phones.csv',
      ['Name,Email,Phone', 'Ole Brandt,ole@example.org,01632 960123'],
      'Import 1 row',
      'Imported: 1 row.',
    )
    const past = [
      'Order,Event,Date,Price,Name,Email',
      'K1,Tide Tables,2020-01-20 19:30,21,Ida Varga,ida@example.org',
    ]
    await bring('sold.csv', past, 'Import 1 row', 'Every valid ticket in the file is accounted for.', 'make')
    await bring(
      'cards.csv',
      ['Gift card,Balance,Status', 'GC-1000,25,blocked'],
      'Record 1 row as no longer valid',
      'Recorded as no longer valid: 1 row.',
      'no',
    )

    await main
      .getByRole('listitem')
      .filter({ hasText: 'people.csv' })
      .getByRole('button', { name: 'Undo import' })
      .click()
    await expect(main).toContainText('a later import that changed them is undone: Ole Brandt.')
    await page.keyboard.press('Alt+y')
    await expect(main).toContainText(
      /Undone: 1 row.*them is undone:\s*Ole Brandt.*waiting list:\s*Ida Varga/s,
    )
  },
)

test(
  'the difference on a cheaper ticket is refunded by the method the cashier chooses, including to an imported gift card',
  inSoak,
  async ({ startTill }) => {
    const till = await startTill({ demo: true, nodes: 1 })
    const counter = await openCounter(till, 'manager')
    const { page } = counter
    const main = page.getByRole('main')
    await page.getByRole('link', { name: 'Manage' }).click()
    await page.getByRole('link', { name: 'Import and export' }).click()
    const lists = [
      ['Show,Date,Time,Hall,Price', 'Tide Tables,2099-01-20,7.30pm,Market Hall,21'],
      ['Gift card code,Balance', 'GC-1000,25.00'],
      ['Barcode,Event,Date,Area,Seat,Price', '009631008,Tide Tables,2099-01-20 19:30,Stalls centre,F1,30.00'],
    ]
    for (const [n, lines] of lists.entries()) {
      await page.locator('input[type=file]').setInputFiles(file(`list-${n}.csv`, lines))
      if (n === 1) await page.getByRole('combobox', { name: /liability/ }).selectOption('no')
      await page.getByRole('button', { name: /^Import 1 / }).click()
      await expect(main.getByRole('listitem').filter({ hasText: `list-${n}.csv` })).toContainText(
        'Undo import',
      )
    }
    await page.getByRole('link', { name: 'Counter' }).click()
    await scan(page, '009631008')
    await new OrdersPage(page).choose(/Exchange/)
    const exchange = new ExchangePage(counter)
    await expect(exchange.strip).toBeVisible()
    await page.keyboard.press('Alt+b')
    await counter.expectTotal('€9.00')
    await page.keyboard.press('Enter')
    await expect(main).toContainText('Choose how to refund the difference.')
    await page.keyboard.press('Alt+g')
    await scan(page, 'GC-9999')
    await page.keyboard.press('Enter')
    await expect(main).toContainText('The gift card “GC-9999” does not exist.')
    await counter.tender.getByRole('textbox').fill('GC-1000')
    await page.keyboard.press('Enter')
    await expect(exchange.done(1)).toContainText('€9.00 is refunded to the gift card')
  },
)

test(
  'a manager gives an unknown file’s values their meanings, and the party is seated together',
  inSoak,
  async ({ startTill }) => {
    const { page } = await openCounter(await startTill({ demo: true, nodes: 1 }), 'manager')
    const main = page.getByRole('main')
    await page.getByRole('link', { name: 'Manage' }).click()
    await page.getByRole('link', { name: 'Import and export' }).click()
    const bring = (name: string, lines: string[]) =>
      page.locator('input[type=file]').setInputFiles(file(name, lines))
    const begin = page.getByRole('button', { name: /^Import \d / })
    await bring('programme.csv', [
      'Show,Date,Time,Hall,Price',
      'Tide Tables,2099-01-20,7.30pm,Market Hall,21',
    ])
    await begin.click()
    await expect(main).toContainText('Imported: 1 performance.')

    await bring('agency.csv', [
      'Order,Event,Section,Qty,Total,Status,Name,Zq1,Zq2',
      'W1,Tide Tables 2099-01-20,Downstairs,3,63.00,Pd,Ann Lee,Philippa Quill,Web',
      'W2,Mystery night,,1,9.00,Pd,Bo Ray,,Web',
    ])
    const choose = (name: string, label: string) =>
      page.getByRole('combobox', { name }).selectOption({ label })
    await choose('Zq1', 'Collected by')
    await choose('Statuses: Pd', 'Paid')
    await choose('Performances: Mystery night', 'New performance…')
    await main.getByRole('textbox', { name: 'Name' }).fill('Old Revue')
    await main.getByLabel('Date and time').fill('2020-03-01T19:30')
    await choose('Tickets without a seat number: Downstairs', 'Several sections…')
    await page.getByRole('checkbox', { name: 'Stalls left' }).check()
    await page.getByRole('checkbox', { name: 'Stalls right' }).check()
    await page.getByRole('button', { name: '1 answer still needed' }).click()
    await expect(begin).toBeDisabled()
    await expect(page.getByRole('checkbox', { name: /holds a section, row/ })).toBeFocused()
    await page.keyboard.press('Space')
    await begin.click()
    await expect(main).toContainText('Imported: 2 rows.')
    await expect(main).toContainText('Old Revue, 2020-03-01 19:30')

    const orders = new OrdersPage(page)
    await orders.open()
    await orders.search.fill('Philippa Quill')
    await orders.list.getByText(/^X00-/).click()
    await expect(main).toContainText('For collection by Philippa Quill')
    await expect(main).toContainText(/Stalls (left|right)/)
    const seats = [...(await main.innerText()).matchAll(/Row (\w+), seat (\d+)/g)]
    const numbers = [...new Set(seats.map(([, , seat]) => Number(seat)))].sort((a, b) => a - b)
    expect([new Set(seats.map(([, row]) => row)).size, numbers.map(n => n - (numbers[0] ?? 0))]).toEqual([
      1,
      [0, 1, 2],
    ])
  },
)
