import { execFileSync } from 'node:child_process'
import { rm, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { startCups } from '../../../tools/testing/cups'
import {
  jobWith,
  openDrawer,
  printAt,
  printReceipt,
  pulse,
  receiptOverNetwork,
  seatsIn,
} from '../../../tools/testing/raw-printing'
import { openSerialPort } from '../../../tools/testing/serial-port'
import { describeOnWindows, startTill } from '../../../tools/testing/wine'

const queue = { kind: 'queue', name: 'Roll' } as const
/** Wine stores a queue's state here instead of reading it from CUPS. */
const queueKey = 'HKLM\\System\\CurrentControlSet\\Control\\Print\\Printers\\Roll'

describeOnWindows('the Windows package, with strict locks', windows => {
  it('sells a ticket and prints it through a Windows print queue, a COM port and an LPT port', async () => {
    await using cups = await startCups({ Roll: 'Receipts' })
    Object.assign(windows.env, cups.env)
    const setQueue = async (name: string, value: number) =>
      expect(
        await windows.run(['reg', 'add', queueKey, '/v', name, '/t', 'REG_DWORD', '/d', `${value}`, '/f']),
      ).toMatchObject({ status: 0 })
    let jobs = 0
    /** Returns the next jobs that reach the printer, and asserts that there were no others. */
    const next = async (count: number) => {
      jobs += count
      const all = await cups.printed(jobs)
      expect(all).toHaveLength(jobs)
      return all.slice(-count).map(job => job.bytes)
    }
    const till = await startTill(windows, 'C:\\till')
    const page = till.terminal
    await till.setUp()

    // A sale opens the drawer, and prints its ticket.
    expect((await page.paper.systemPrinters({})).queues).toEqual([{ name: 'Roll', label: 'Roll' }])
    expect(await printAt(page, queue)).toMatchObject({ system: 'windows' })
    const orderId = await till.sell(0)
    await jobWith(page, { orderId, state: 'printed' })
    const [first, ticket] = await next(2)
    expect([first, await seatsIn(ticket)]).toEqual([pulse, ['A 1']])

    // All copies after the original receipt are identical, however they reach the printer.
    for (const _ of ['original', 'copy']) await printReceipt(page, orderId)
    const [, copy] = await next(2)
    const receipt = await receiptOverNetwork(page, orderId)
    expect(copy).toEqual(receipt)

    // Wine can print to a local share but reports no status for it, and a till sends nothing without a status.
    const toShare = join(import.meta.dirname, '../../../tools/testing/wine/print-to-share.ts')
    await windows.run(await windows.script(toShare, 'Roll', receipt.toString('hex')))
    expect(await next(1)).toEqual([receipt])

    // While the queue is paused or offline, the ticket waits. The drawer does not open when the queue resumes.
    await printAt(page, queue)
    const troubles = [
      { name: 'Status', value: 0x1, problem: 'stopped', slot: 1, seat: 'A 2' },
      { name: 'Attributes', value: 0x400, problem: 'off', slot: 2, seat: 'A 3' },
    ] as const
    for (const { name, value, problem, slot, seat } of troubles) {
      await setQueue(name, value)
      const { jobId } = await jobWith(page, { orderId: await till.sell(slot), problem, sent: 0 })
      expect(await openDrawer(page)).toBe('shut')
      await setQueue(name, 0)
      await jobWith(page, { jobId, state: 'printed' })
      expect(await seatsIn((await next(1))[0])).toEqual([seat])
    }

    // If the queue is deleted, the job fails and can then be printed elsewhere.
    await cups.admin('lpadmin', '-x', 'Roll')
    await windows.run(['reg', 'delete', queueKey, '/f'])
    const failed = await jobWith(page, { orderId: await till.sell(3), state: 'failed' })
    expect(failed).toMatchObject({ problem: 'gone', sent: 0 })
    expect(await openDrawer(page)).toBe('shut')

    for (const path of ['LPT1', 'COM3']) {
      using port = openSerialPort()
      // A parallel port passes bytes through unchanged, but the till has to configure a serial port to do so.
      if (path === 'LPT1') execFileSync('stty', ['-F', port.path, '-opost'])
      const link = join(windows.prefix, 'dosdevices', path.toLowerCase())
      await rm(link, { force: true })
      await symlink(port.path, link)
      await printAt(page, { kind: 'device', path })
      expect(await openDrawer(page)).toBe('unconfirmed')
      await printReceipt(page, orderId)
      const expected = Buffer.concat([pulse, receipt])
      await expect.poll(() => port.received().toString('hex')).toBe(expected.toString('hex'))
      if (path === 'LPT1') continue
      await page.paper.retry({ jobId: failed.jobId })
      await expect.poll(() => seatsIn(port.received().subarray(expected.length))).toEqual(['A 4'])
    }
  })
})
