import { afterEach, describe, expect, it, vi } from 'vitest'
import { startCups, withoutCups } from '../../../tools/testing/cups'
import { sellSeats, startPrintingTill, until } from '../../../tools/testing/printing-till'
import {
  jobWith,
  openDrawer,
  printAt,
  printReceipt,
  pulse,
  receiptOverNetwork,
  seatsIn,
} from '../../../tools/testing/raw-printing'

const queue = { kind: 'queue', name: 'Roll' } as const

async function startTillWithQueue() {
  const cups = await startCups({ Roll: 'Kassendrucker Süd' })
  for (const [name, value] of Object.entries(cups.env)) vi.stubEnv(name, value)
  const till = await startPrintingTill()
  const { page } = till
  await printAt(page, queue)
  return {
    cups,
    page,
    sell: async (...slots: number[]) => (await sellSeats(page, ...slots)).order.orderId,
    /** Waits for this many jobs, then returns everything the printer received: the drawer pulses and each job's seats. */
    async received(count: number) {
      const jobs = await cups.printed(count)
      return Promise.all(jobs.map(({ bytes }) => (bytes.equals(pulse) ? 'pulse' : seatsIn(bytes))))
    },
    async [Symbol.asyncDispose]() {
      await till[Symbol.asyncDispose]()
      await cups[Symbol.asyncDispose]()
    },
  }
}

afterEach(() => void vi.unstubAllEnvs())

describe.skipIf(withoutCups)(
  `a receipt printer behind a CUPS queue (${withoutCups ?? 'without Electron'})`,
  () => {
    it('is listed, opens the drawer before the tickets, and receives the same bytes as a network printer', async () => {
      await using till = await startTillWithQueue()
      const { page, cups } = till
      expect((await page.paper.systemPrinters({})).queues).toEqual([
        { name: 'Roll', label: 'Kassendrucker Süd' },
      ])
      const orderId = await till.sell(0, 1)
      await jobWith(page, { orderId, state: 'printed' })
      expect(await till.received(2)).toEqual(['pulse', ['A 1', 'A 2']])
      expect(await openDrawer(page)).toBe('unconfirmed')
      expect((await till.received(3))[2]).toBe('pulse')

      // All copies after the original receipt are identical.
      await printReceipt(page, orderId)
      const expected = await receiptOverNetwork(page, orderId)
      await printAt(page, queue)
      await printReceipt(page, orderId)
      expect((await cups.printed(5))[4]?.bytes).toEqual(expected)
    })

    it('holds the tickets while it is paused, and sends neither a dismissed ticket nor a pulse afterwards', async () => {
      await using till = await startTillWithQueue()
      const { page, cups } = till
      await cups.admin('cupsdisable', 'Roll')
      const dismissed = await jobWith(page, { orderId: await till.sell(0), problem: 'stopped', sent: 0 })
      expect(await openDrawer(page)).toBe('shut')
      await page.paper.dismiss({ jobId: dismissed.jobId })
      const orderId = await till.sell(1)
      await jobWith(page, { orderId, problem: 'stopped', sent: 0 })
      expect(await openDrawer(page)).toBe('shut')
      await cups.admin('cupsenable', 'Roll')
      await jobWith(page, { orderId, state: 'printed' })
      expect(await till.received(1)).toEqual([['A 2']])
    })

    it('cancels a pulse that a printer without paper does not accept', async () => {
      await using till = await startTillWithQueue()
      const { page, cups } = till
      await cups.become('empty')
      const orderId = await till.sell(0)
      await jobWith(page, { orderId, problem: 'out-of-paper', sent: 1 })
      await until(page, desk => desk.drawerShutAt !== undefined)
      await cups.become('well')
      await jobWith(page, { orderId, state: 'printed' })
      expect(await till.received(1)).toEqual([['A 1']])
    })

    it('never counts a ticket as printed when the queue is deleted, either before the sale or while the job is queued', async () => {
      await using till = await startTillWithQueue()
      const { page, cups } = till
      await cups.become('empty')
      const inQueue = await jobWith(page, { orderId: await till.sell(0), problem: 'out-of-paper', sent: 1 })
      await cups.admin('lpadmin', '-x', 'Roll')
      const ended = await until(page, ({ jobs }) => jobs[0]?.state !== 'printing')
      expect(ended.jobs).toMatchObject([{ state: 'unsure', printed: 0 }])
      const later = await jobWith(page, { orderId: await till.sell(1), state: 'failed' })
      expect(later).toMatchObject({ problem: 'gone', sent: 0 })
      expect(await openDrawer(page)).toBe('shut')

      await cups.become('well')
      await cups.install('Roll')
      for (const { jobId } of [inQueue, later]) await page.paper.retry({ jobId })
      await jobWith(page, { jobId: later.jobId, state: 'printed' })
      expect(await till.received(2)).toEqual([['A 1'], ['A 2']])
    })
  },
)
