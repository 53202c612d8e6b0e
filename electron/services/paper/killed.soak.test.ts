import { describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { startApp } from '../../tools/testing/app'
import type { FakePrinter, Mood } from '../../tools/testing/fake-printer'
import {
  admin,
  jobIs,
  type PrintingTill,
  seatMinor,
  seatOn,
  sellSeats,
  startPrintingTill,
  until,
} from '../../tools/testing/printing-till'
import { startAppProcess } from '../../tools/testing/started-process'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { workerCluster } from '../../tools/testing/worker-cluster'

const signIn = { username: admin.username, password: admin.password }

/** The till's own application, in a process that can be killed. */
async function inProcess({ namespace, dataDir }: PrintingTill) {
  const { endpoints } = await workerCluster()
  return startAppProcess({ dataDir, namespace, endpoints })
}

/** Sells seats 4, 5 and 6 in a process, and kills the process when `got` resolves. */
async function killedAfter(till: PrintingTill, mood: Mood, got: (printer: FakePrinter) => Promise<void>) {
  await till.app.app.close()
  await till.printer.become(mood)
  const process = await inProcess(till)
  await process.call('session.signIn', signIn)
  const sale = newSale()
  await process.call('selling.hold', { ...sale, wanted: seats(4, 5, 6) })
  const { order } = (await process.call('selling.commit', {
    ...sale,
    payments: cash(3 * seatMinor),
  })) as { order: Order }
  await got(till.printer)
  expect(await process.kill()).toBe('SIGKILL')
  return order
}

async function startAgain({ namespace, dataDir }: PrintingTill) {
  const app = await startApp(await workerCluster(), { namespace, dataDir })
  const page = app.page()
  await page.session.signIn(signIn)
  return { app, page }
}

const numbers = ({ sheets }: FakePrinter) => sheets.map(seatOn)

describe('a terminal that is killed', () => {
  it('before sending any ticket data prints nothing automatically, and all tickets on request', async () => {
    await using till = await startPrintingTill()
    const order = await killedAfter(till, 'out-of-paper', printer => printer.asked(1))
    await till.printer.become('well')
    const { app, page } = await startAgain(till)
    await using _ = app
    const desk = await until(page, () => true)
    expect(desk.jobs).toMatchObject([{ number: order.number, state: 'failed', sent: 0, printed: 0 }])
    // Another sale prints its own ticket, and does not resume the old job.
    await sellSeats(page, 9)
    await until(page, now => now.jobs.some(({ state }) => state === 'printed'))
    expect(numbers(till.printer)).toEqual(['A 10'])
    await page.paper.retry({ jobId: desk.jobs[0]?.jobId ?? '' })
    await until(page, now => now.jobs.every(({ state }) => state === 'printed'))
    expect(numbers(till.printer)).toEqual(['A 10', 'A 5', 'A 6', 'A 7'])
  })

  it('between sending and confirmation prompts about the tickets that may have been printed', async () => {
    await using till = await startPrintingTill()
    const order = await killedAfter(till, 'stuck', printer => printer.printed(2))
    await till.printer.become('well')
    const { app, page } = await startAgain(till)
    await using _ = app
    const desk = await until(page, () => true)
    expect(desk.jobs).toMatchObject([{ number: order.number, state: 'unsure', sent: 2, printed: 0 }])
    expect(till.printer.sheets).toHaveLength(2)
    await page.paper.dismiss({ jobId: desk.jobs[0]?.jobId ?? '' })
    expect(till.printer.sheets).toHaveLength(2)
  })

  it('after the first of three was confirmed prints the other two on request, and never reprints the first', async () => {
    await using till = await startPrintingTill()
    const order = await killedAfter(till, 'stuck-after-one', printer => printer.printed(3))
    await till.printer.become('well')
    const { app, page } = await startAgain(till)
    await using _ = app
    const desk = await until(page, () => true)
    expect(desk.jobs).toMatchObject([{ number: order.number, state: 'unsure', sent: 3, printed: 1 }])
    await page.paper.retry({ jobId: desk.jobs[0]?.jobId ?? '' })
    await until(page, jobIs('printed'))
    expect(numbers(till.printer)).toEqual(['A 5', 'A 6', 'A 7', 'A 6', 'A 7'])
  })

  it('after everything was confirmed does not prompt, and prints nothing when the same sale is resent', async () => {
    await using till = await startPrintingTill()
    const order = await killedAfter(till, 'well', async printer => {
      await printer.printed(3)
      await printer.hungUp()
    })
    const { app, page } = await startAgain(till)
    await using _ = app
    const desk = await until(page, () => true)
    expect(desk.jobs.filter(({ state }) => state !== 'printed')).toEqual([])
    await page.selling.settle({ orderId: order.orderId })
    await page.orders.settleStep({ orderId: order.orderId, operationId: newId() })
    expect(till.printer.sheets).toHaveLength(3)
  })
})
