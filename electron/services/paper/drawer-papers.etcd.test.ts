import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import {
  closeWith,
  type DrawerTill,
  openShift,
  sellFor,
  startDrawerVenue,
} from '../../tools/testing/drawer-venue'
import { type FakePrinter, startFakePrinter } from '../../tools/testing/fake-printer'
import { jobIs, settingsFor, until } from '../../tools/testing/printing-till'

const step = () => ({ operationId: newId() })
const textsOf = ({ sheets }: FakePrinter) => sheets.map(({ lines }) => lines.join('\n'))
const attach = ({ manager }: DrawerTill, { port }: FakePrinter) =>
  manager.paper.setPrinter({ ...step(), printer: settingsFor(port, { printsTickets: false }) })

it('opens the drawer for a tray and a movement, prints the slip and Z report automatically, and marks a second print', async () => {
  await using venue = await startDrawerVenue()
  await using printer = await startFakePrinter()
  const [till, office] = [await venue.start(), await venue.start()]
  const page = till.cashier
  await attach(till, printer)
  const shift = await openShift(page, 1, 100_00)
  await printer.kicked(1)
  await sellFor(page, 'card')
  const drop = {
    ...step(),
    shift,
    kind: 'drop',
    amountMinor: 20_00,
    currency: 'EUR',
    reason: 'Full',
  } as const
  await page.drawers.move(drop)
  await page.drawers.move(drop)
  await page.paper.printDrawerPaper({ ...step(), paper: { is: 'x', shift } })
  await page.drawers.takeOut({ ...step(), shift, to: 'counting' })
  await closeWith(page, shift, 80_00)
  await printer.printed(3)
  await until(page, ({ jobs }) => jobs.every(({ state }) => state === 'printed'))
  await page.paper.printDrawerPaper({ ...step(), paper: { is: 'z', shift } })
  await printer.printed(4)

  const [slip, x, z, copy] = textsOf(printer)
  expect(slip).toMatch(/Cash movement.*Cas Ortega.*SAFE DROP.*€20\.00.*Full/s)
  expect(x).toMatch(/X report.*shown after the count/s)
  expect(z).toMatch(/Z report.*No\. 1.*Expected +€80\.00.*0\.0\.0-test/s)
  expect([slip, x, z, copy].map(text => text?.includes('COPY'))).toEqual([false, false, false, true])
  expect(printer.kicks).toBe(3)

  const asked = { ...step(), paper: { is: 'z', shift } } as const
  expect(await office.manager.paper.drawerPdf(asked)).toMatchObject({ fileName: 'drawer-z-1.pdf' })
  await expect(office.manager.paper.printDrawerPaper(asked)).rejects.toMatchObject({ code: 'NO_PRINTER' })
  const unknown = { ...step(), paper: { is: 'slip', day: shift.day, number: 99 } } as const
  await expect(page.paper.printDrawerPaper(unknown)).rejects.toMatchObject({ code: 'NOT_FOUND' })
})

it('prompts about a Z report that ran out of paper halfway, even after a restart, and then prints a copy', async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-z-'))
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }))
  await using venue = await startDrawerVenue()
  await using printer = await startFakePrinter()
  const before = await venue.start({ dataDir })
  const shift = await openShift(before.cashier, 1, 100_00)
  await attach(before, printer)
  printer.becomeAfter(0, 'out-of-paper')
  await closeWith(before.cashier, shift, 100_00)
  await until(before.cashier, ({ jobs }) => jobs[0]?.problem === 'out-of-paper')
  await venue.stop(before)
  await printer.become('off')
  await printer.become('well')

  const { cashier } = await venue.start({ dataDir })
  const { jobs } = await until(cashier, () => true)
  expect(jobs).toMatchObject([{ state: 'unsure', number: '1', drawerPaper: { is: 'z', shift } }])
  await cashier.paper.retry({ jobId: jobs[0]?.jobId ?? '' })
  await until(cashier, jobIs('printed'))
  expect(textsOf(printer)).toEqual([expect.stringMatching(/Z report.*COPY/s)])
})

it('offers the original of a Z report that never reached the print journal, unless it was issued as a PDF', async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'box-office-z-'))
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }))
  await using venue = await startDrawerVenue()
  await using printer = await startFakePrinter()
  const before = await venue.start({ dataDir })
  const { shift } = await closeWith(before.cashier, await openShift(before.cashier, 1, 0), 0)
  await before.cashier.paper.drawerPdf({ ...step(), paper: { is: 'z', shift } })
  await closeWith(before.cashier, await openShift(before.cashier, 1, 0), 0)
  await attach(before, printer)
  await venue.stop(before)

  const { cashier } = await venue.start({ dataDir })
  const { jobs } = await until(cashier, () => true)
  expect(jobs).toMatchObject([{ state: 'failed', number: '2' }])
  await cashier.paper.retry({ jobId: jobs[0]?.jobId ?? '' })
  await cashier.paper.printDrawerPaper({ ...step(), paper: { is: 'z', shift } })
  await printer.printed(2)
  expect(textsOf(printer).map(text => text.includes('COPY'))).toEqual([false, true])
})

it('reports that the drawer stayed shut after a cash sale, until it opens again', async () => {
  await using venue = await startDrawerVenue()
  await using printer = await startFakePrinter()
  const till = await venue.start()
  await openShift(till.cashier, 1, 0)
  await attach(till, printer)
  await printer.become('off')
  await sellFor(till.cashier, 'cash')
  await until(till.cashier, ({ drawerShutAt }) => drawerShutAt !== undefined)
  await printer.become('well')
  await sellFor(till.cashier, 'cash')
  await until(till.cashier, ({ drawerShutAt }) => drawerShutAt === undefined)
  await printer.kicked(1)
})
