import { execFileSync, spawnSync } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { catalogues } from '#shared/languages/all'
import { personPath } from '../../renderer/ui/paths'
import { shownDocument } from '../drivers/document-tab'
import { appOf, chooseInMenu, systemDialogs } from '../drivers/electron-main'
import { inMain } from '../drivers/in-main'
import { savedFile, testFolder } from '../drivers/saved-file'
import { expect, test } from '../fixtures'
import { inSoak, journey, onlyIn } from '../hosts'
import { openCounter } from '../pages/counter-page'
import { firstReport } from '../pages/reports-page'

const reason = 'a browser saves, shows and prints by itself'
const hasPdfReader = !spawnSync('pdftotext', ['-v']).error
const goTo = (page: Page, path: string) => page.evaluate(path => location.assign(`#${path}`), path)

test(
  'a German manager opens a ticket and saves a report in every format',
  onlyIn('desktop', reason, journey),
  async ({ till }) => {
    const counter = await openCounter(till, 'manager')
    const { page } = counter
    await counter.openEvent('Night Freight')
    for (const key of ['F1', 'Enter']) await page.keyboard.press(key)
    const number = await counter.orderNumber()
    expect((await shownDocument(page, () => page.keyboard.press('Alt+t'))).name).toBe(`tickets-${number}.pdf`)

    await page.evaluate(() => localStorage.setItem('ticketcd.theme', 'dark'))
    await page.goto('app://box-office/index.html?language=de#/reports/by-event')
    await expect(page.getByRole('row', { name: /Night Freight/ }).first()).toBeVisible(firstReport)
    const app = appOf(page)
    expect(await inMain(app, ({ Menu }) => Menu.getApplicationMenu()?.items.at(-1)?.label)).toBe('Hilfe')
    const { out } = catalogues.de.reportsText
    for (const [item, ending, content] of [
      [out.workbook, 'xlsx', /^PK/],
      [out.table, 'csv', /Night Freight/],
      [out.parquet, 'parquet', /^PAR1/],
      [out.chart, 'png', /^.PNG/],
      [out.page, 'pdf', /^%PDF-/],
    ] as const) {
      await page.getByRole('button', { name: out.label }).click()
      const { name, bytes, path } = await savedFile(page, () =>
        page.getByRole('menuitem', { name: item }).click(),
      )
      expect(name).toMatch(new RegExp(`^bericht-.+\\.${ending}$`))
      expect(bytes.toString('latin1')).toMatch(content)
      if (ending !== 'pdf' || !hasPdfReader) continue
      expect(String(execFileSync('pdftotext', [path, '-']))).toMatch(/The Weighhouse · .*20\d\d/)
      const greys = execFileSync('pdftoppm', ['-gray', '-r', '10', '-singlefile', path]).subarray(20)
      expect(
        [greys[0], greys.filter(grey => grey < 100).length / greys.length < 0.05],
        'white paper',
      ).toEqual([255, true])
    }

    // The library compresses a large workbook in a worker.
    const { title } = catalogues.de.viewsText.pages.orders
    await page.getByRole('link', { name: title }).last().click()
    await expect(page.getByRole('heading', { name: title })).toBeVisible()
    await page.getByRole('button', { name: out.label }).click()
    const long = await savedFile(page, () => page.getByRole('menuitem', { name: out.workbook }).click())
    expect(long.bytes.length).toBeGreaterThan(20_000)
  },
)

test(
  'a dialog explains every failure to save, print or open a file',
  onlyIn('desktop', reason, inSoak),
  async ({ till, startTill }) => {
    const folder = await testFolder('files-')
    // In this locale Chromium cannot create a Greek file name, and there is no printer at this address.
    const env = { LC_ALL: 'C', CUPS_SERVER: join(folder, 'no-printers.sock') }
    const { page } = await openCounter(await startTill({ endpoints: till.endpoints, env }), 'manager')
    const app = appOf(page)
    const dialogs = await systemDialogs(app)
    const content = (name: string) => () => readFile(join(folder, name), 'latin1').catch(() => '')
    const download = (type: string, purpose: string, name: string) =>
      page.evaluate(
        ([type = '', asked, name]) => {
          const href = `${URL.createObjectURL(new Blob(['%PDF-'], { type }))}#${asked}`
          Object.assign(document.createElement('a'), { href, download: name }).click()
        },
        [type, `${new URLSearchParams({ purpose, name })}`, name],
      )
    await goTo(page, `${personPath('maura')}/export`)
    const save = page.getByRole('button', { name: 'Save as JSON' })

    await test.step('a cancelled dialog and a read-only folder', async () => {
      await save.click()
      await dialogs.answer(/^Save .*person-.*\.json$/)
      await expect(page.getByText(/^person-.*\.json was not saved\.$/)).toBeVisible()
      await save.click()
      await dialogs.answer(/^Save /, join(folder, 'unplugged', 'maura.json'))
      await dialogs.answer(
        /json was not saved\. Files cannot be saved in .*unplugged\.$/,
        'Choose another location…',
      )
      await dialogs.answer(/^Save /, join(folder, 'Μάουρα.json'))
      await expect(page.getByText(`Μάουρα.json was saved in ${folder}.`)).toBeVisible()
      expect(await content('Μάουρα.json')()).toContain('Maura Cotter')
    })

    await test.step('a missing extension is added, and no file is overwritten without confirmation', async () => {
      await download('text/csv', 'saved', 'sales.csv')
      await dialogs.answer(/^Save /, join(folder, 'sales 24.12'))
      await expect.poll(content('sales 24.12.csv')).toBe('%PDF-')
      await download('application/json', 'saved', 'person.json')
      await dialogs.answer(/^Save /, join(folder, 'Μάουρα'))
      await dialogs.answer(/^Μάουρα\.json already exists\./, 'Cancel')
      await dialogs.answer(/^Save /)
      expect(await content('Μάουρα.json')()).toContain('Maura Cotter')
    })

    await test.step('a Greek file name in the last-used folder, and a rejected file', async () => {
      await download('text/csv', 'saved', 'αναφορά.csv')
      await dialogs.answer(/files-\w+.αναφορά\.csv$/)
      await download('application/x-sh', 'saved', 'report.sh')
      await dialogs.answer(/^report\.sh was not saved\. The box office can only save its own/, 'OK')
    })

    if (process.platform !== 'linux') return
    await test.step('no printer', async () => {
      await page.keyboard.press('Alt+p')
      await dialogs.answer(/^The page was not printed\. No printer is set up/, 'Save as PDF…')
      await dialogs.answer(/export\.pdf$/, join(folder, 'page.pdf'))
      await expect.poll(content('page.pdf')).toMatch(/^%PDF-/)
    })

    await test.step('no application to open documents or folders', async () => {
      await inMain(app, (_, folder) => Reflect.set(process.env, 'PATH', folder), folder)
      await download('application/pdf', 'shown', 'tickets.pdf')
      await dialogs.answer(/^tickets\.pdf could not be opened\. .* no PDF viewer/, 'Save…')
      await dialogs.answer(/tickets\.pdf$/)
      await dialogs.answer(/only issued once as an original/, 'Save…')
      await dialogs.answer(/tickets\.pdf$/, join(folder, 'tickets.pdf'))
      await expect.poll(content('tickets.pdf')).toBe('%PDF-')
      await chooseInMenu(app, 'Open data folder')
      await dialogs.answer(/no file manager to open the folder with\. .*box-office-e2e-/, 'OK')
    })
  },
)
