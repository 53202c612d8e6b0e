import type { Page } from '@playwright/test'
import { type PrintedJob, startCups, withoutCups } from '../../electron/tools/testing/cups'
import { type PrintedPage, printedPages } from '../../electron/tools/testing/printed-pdf'
import { scannedTicket, testTicketCode } from '../../shared/codes/ticket-code'
import { desktopOf } from '../drivers/desktop'
import { expect, test } from '../fixtures'
import { inSoak, onlyIn } from '../hosts'
import { CounterPage } from '../pages/counter-page'
import { SettingsPage } from '../pages/settings-page'
import { SignInPage } from '../pages/sign-in-page'

/** Fills in and saves the printer settings. */
async function choose(page: Page, choices: Record<string, string>) {
  const settings = new SettingsPage(page)
  const card = settings.card('This till’s printer')
  for (const [field, label] of Object.entries(choices))
    await card.getByRole('combobox', { name: field }).selectOption({ label })
  await settings.save()
}

const read = (job: PrintedJob | undefined, parts?: number) => printedPages(job?.bytes ?? Buffer.of(), parts)

/** The number of distinct places that a scanner reads from these pages. */
const placesOn = (pages: PrintedPage[]) =>
  new Set(pages.flatMap(({ codes }) => codes.flatMap(code => scannedTicket(code)?.place.slot ?? []))).size

test(
  'a system printer prints scannable tickets on stock, a roll and A4, and printer faults neither lose nor duplicate any',
  onlyIn('desktop', 'only Electron reaches the printers of the system', inSoak),
  async ({ startTill }) => {
    test.skip(withoutCups !== undefined, withoutCups)
    test.slow()
    await using cups = await startCups({ Stock: 'Ticket printer', Roll: 'Receipts', Laser: 'Office' })
    const till = await startTill({ demo: true, nodes: 1, env: cups.env })
    const office = await till.openWindow()
    await new SignInPage(office).signInAs('manager')
    await new SettingsPage(office).open()
    const card = new SettingsPage(office).card('This till’s printer')
    const testTicket = card.getByRole('button', { name: 'Print a test ticket' })
    let jobs = 0
    /** Returns the next `count` jobs, and checks that nothing else was printed. */
    const next = async (count: number) => {
      const all = await cups.printed(jobs + count)
      jobs += count
      expect(all).toHaveLength(jobs)
      return all.slice(-count)
    }

    await test.step('a test ticket prints on a roll, and an earlier wrong choice blocks nothing', async () => {
      await cups.admin('cupsdisable', 'Laser')
      await choose(office, {
        Connection: 'Other installed printer (ticket stock or sheets)',
        'Ticket printer': 'Office',
      })
      await expect(card).toContainText('The printer is paused.')
      await testTicket.click()
      await choose(office, { 'Ticket printer': 'Receipts' })
      await cups.admin('cupsenable', 'Laser')
      await testTicket.click()
      const [job] = await next(1)
      expect(job).toMatchObject({ printer: 'Roll', options: expect.stringContaining('media=Custom.72x') })
      expect(await read(job)).toMatchObject([{ sizeMm: [72, expect.any(Number)], codes: [testTicketCode] }])
    })

    await card.getByLabel('Print a receipt after each sale').check()
    await choose(office, {
      'Ticket printer': 'Ticket printer',
      'Ticket paper': 'Ticket stock, 2 × 5.5 in',
      'Printer for receipts': 'Receipts',
    })
    const page = await till.openWindow()
    await new SignInPage(page).signInAs('cashier')
    const counter = new CounterPage(page)
    await counter.openEvent('Night Freight')
    const line = page.getByRole('status', { name: 'Printing' })
    let number = ''
    const sell = async (tickets = '1') => {
      for (const key of [tickets, 'F1', 'Enter']) await page.keyboard.press(key)
      number = await counter.orderNumber(number || undefined)
    }
    /** Waits for the last sale's documents to print. @returns the ticket pages */
    const printed = async (parts?: number) => {
      await expect(line).toContainText(`receipt printed · ${number}`)
      const [tickets, receipt] = await next(2)
      return { tickets, receipt, pages: await read(tickets, parts) }
    }

    await test.step('tickets on stock, and their receipt on the roll', async () => {
      await sell('2')
      const { tickets, receipt, pages } = await printed()
      expect(tickets).toMatchObject({ printer: 'Stock', options: expect.stringContaining('Custom.144x396') })
      const text = expect.stringMatching(`^(?=.*NightFreight)(?=.*${number})(?=.*€16.00)`)
      expect(pages).toMatchObject([1, 2].map(() => ({ sizeMm: [51, 140], text })))
      expect(placesOn(pages)).toBe(2)
      expect(receipt?.printer).toBe('Roll')
      expect(await read(receipt)).toMatchObject([
        { text: expect.stringContaining('€32.00'), codes: [number] },
      ])
    })

    const troubles: [string, () => Promise<void>, () => Promise<void>][] = [
      [
        'Ticket printer: The printer is paused.',
        () => cups.admin('cupsdisable', 'Stock'),
        () => cups.admin('cupsenable', 'Stock'),
      ],
      ['out of paper', () => cups.become('empty'), () => cups.become('well')],
      [
        'is not accepting jobs',
        () => cups.admin('cupsreject', 'Stock'),
        () => cups.admin('cupsaccept', 'Stock'),
      ],
      ['can no longer find', () => cups.admin('lpadmin', '-x', 'Stock'), () => cups.install('Stock')],
      ['may already have been printed', () => cups.become('broken'), () => cups.become('well')],
    ]
    for (const [sentence, cause, mend] of troubles)
      await test.step(sentence, async () => {
        await cause()
        await sell()
        await expect(line).toContainText(sentence)
        const goesOn = /printing will (resume|continue)/.test((await line.textContent()) ?? '')
        await mend()
        if (!goesOn) await page.keyboard.press('Control+p')
        expect((await printed()).pages).toMatchObject([{ text: expect.stringContaining(number) }])
      })

    await choose(office, {
      'Ticket printer': 'Office',
      'Ticket paper': 'A4',
      'Receipts and reports': 'On the same printer',
    })
    const app = desktopOf(page)
    const windows = () =>
      app?.evaluate(({ BaseWindow, webContents }) => [
        BaseWindow.getAllWindows().length,
        webContents.getAllWebContents().length,
      ])
    const before = await windows()
    for (const platform of ['linux', 'win32'])
      await test.step(`three tickets on a sheet of A4, in the way of ${platform}`, async () => {
        await app?.evaluate(
          (_, value) => void Object.defineProperty(process, 'platform', { value }),
          platform,
        )
        await sell('4')
        const { tickets, receipt, pages } = await printed(3)
        expect(tickets).toMatchObject({ printer: 'Laser', options: expect.stringContaining('=A4') })
        expect(pages.map(({ sizeMm, codes }) => [...sizeMm, codes.length])).toEqual([
          [210, 297, 3],
          [210, 297, 1],
        ])
        expect(await read(receipt)).toMatchObject([{ sizeMm: [210, 297] }])
        expect(placesOn(pages)).toBe(4)
      })
    await app?.evaluate(() => void Object.defineProperty(process, 'platform', { value: 'linux' }))
    await expect.poll(windows).toEqual(before)
  },
)
