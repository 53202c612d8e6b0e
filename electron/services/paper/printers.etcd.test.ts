import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { startApp } from '../../tools/testing/app'
import {
  admin,
  jobIs,
  seatMinor,
  seatOn,
  sellSeats,
  settingsFor,
  startPrintingTill,
  until,
} from '../../tools/testing/printing-till'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { workerCluster } from '../../tools/testing/worker-cluster'

it('without paper, the drawer opens immediately for each sale and request, and not again when a new roll is loaded', async () => {
  await using till = await startPrintingTill({}, { hasAutomaticStatus: true })
  const { page, printer } = till
  await printer.become('out-of-paper')
  await page.paper.testPage({})
  await sellSeats(page, 1)
  await sellSeats(page, 2)
  await until(page, ({ jobs }) => jobs[0]?.state === 'waiting' && jobs[0].problem === 'out-of-paper')
  const request = { operationId: newId(), reason: 'Change' }
  for (const _ of ['asked', 'repeated'])
    expect(await page.paper.openDrawer(request)).toEqual({ opened: true, outcome: 'opened' })
  await printer.kicked(3)
  await printer.become('well')
  await until(page, jobIs('printed'))
  expect([printer.sheets.slice(1).map(seatOn), printer.kicks]).toEqual([['A 2', 'A 3'], 3])
})

it('a printer switched off mid-ticket is reported, and a retry prints the rest and leaves the drawer shut', async () => {
  await using till = await startPrintingTill()
  const { page, printer } = till
  printer.becomeAfter(1, 'off')
  await sellSeats(page, 1, 2, 3)
  const { jobs } = await until(page, jobIs('unsure'))
  expect(jobs).toMatchObject([{ problem: 'off', printed: 1 }])
  const request = { operationId: newId(), reason: 'Change' }
  expect(await page.paper.openDrawer(request)).toEqual({ opened: false, outcome: 'shut' })
  await printer.become('well')
  expect(await page.paper.openDrawer(request)).toEqual({ opened: false, outcome: 'shut' })
  await page.paper.retry({ jobId: jobs[0]?.jobId ?? '' })
  await until(page, jobIs('printed'))
  expect([printer.sheets.map(seatOn), printer.kicks]).toEqual([['A 2', 'A 3', 'A 4'], 1])
})

it('a sale with nothing to print leaves the drawer shut when it is repeated after a restart', async () => {
  await using till = await startPrintingTill({ printsTickets: false })
  const sale = newSale()
  const paid = { ...sale, payments: cash(seatMinor) }
  await till.page.selling.hold({ ...sale, wanted: seats(1) })
  await till.page.selling.commit(paid)
  await till.printer.kicked(1)
  await till.app.app.close()
  await using again = await startApp(await workerCluster(), till)
  const page = again.page()
  await page.session.signIn({ username: admin.username, password: admin.password })
  await page.selling.commit(paid)
  await page.paper.testPage({})
  await till.printer.printed(1)
  expect(till.printer.kicks).toBe(1)
})

it('a TM-T88 gets 42 columns based on its model name, unless the settings override this', async () => {
  await using till = await startPrintingTill({ printsReceipt: true }, { dots: 512, model: 'TM-T88V' })
  const { page, printer } = till
  await sellSeats(page, 1)
  expect((await until(page, jobIs('printed'))).printer.model).toBe('TM-T88V')
  for (const columns of [48, 42] as const) {
    await page.paper.setPrinter({ operationId: newId(), printer: settingsFor(printer.port, { columns }) })
    await page.paper.testPage({})
    await printer.printed(printer.sheets.length + 1)
  }
  expect(printer.sheets.map(({ fits }) => fits)).toEqual([true, true, false, true])
})
