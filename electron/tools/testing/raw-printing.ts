/** For tests of a roll printer behind a print queue or a port, on Linux and under Wine. */

import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { expect, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { PrintJobStatus } from '#shared/paper/contract'
import type { PrinterAddress } from '#shared/paper/printer'
import { drawerPulse, mark } from '../../services/paper/printer/commands'
import { startFakePrinter } from './fake-printer'
import { seatOn, settingsFor, until } from './printing-till'

export const pulse = Buffer.from(drawerPulse.inTurn)

export const printAt = (page: TerminalClient, address: PrinterAddress) =>
  page.paper.setPrinter({ operationId: newId(), printer: { ...settingsFor(0, { columns: 48 }), address } })

export const openDrawer = async (page: TerminalClient) =>
  (await page.paper.openDrawer({ operationId: newId(), reason: 'Change' })).outcome

/** Waits for a print job that matches all these values. */
export async function jobWith(
  page: TerminalClient,
  wanted: Partial<PrintJobStatus>,
): Promise<PrintJobStatus> {
  const matches = (job: PrintJobStatus) =>
    Object.entries(wanted).every(([field, value]) => job[field] === value)
  return vi.waitFor(async () => {
    const { jobs } = await until(page, () => true)
    return jobs.find(matches) ?? expect.fail(`No job has ${JSON.stringify(wanted)}: ${JSON.stringify(jobs)}`)
  }, 60_000)
}

export async function printReceipt(page: TerminalClient, orderId: string): Promise<void> {
  const { jobId } = await page.paper.printReceipt({ orderId })
  await jobWith(page, { jobId, state: 'printed' })
}

/** The bytes that the till sends to a network printer for this order's receipt, without the till's start and end markers. */
export async function receiptOverNetwork(page: TerminalClient, orderId: string): Promise<Buffer> {
  const connections: Promise<Buffer>[] = []
  const server = createServer(socket => connections.push(buffer(socket))).listen(0, '127.0.0.1')
  await once(server, 'listening')
  try {
    await printAt(page, { kind: 'network', host: '127.0.0.1', port: (server.address() as AddressInfo).port })
    await printReceipt(page, orderId)
    const sent = Buffer.concat(await Promise.all(connections))
    return sent.subarray(sent.indexOf(mark) + mark.length, sent.lastIndexOf(mark))
  } finally {
    server.close()
  }
}

/** The seats on the tickets that a roll printer prints from these bytes. */
export async function seatsIn(bytes: Buffer | undefined): Promise<(string | undefined)[]> {
  await using printer = await startFakePrinter()
  await buffer(connect(printer.port, '127.0.0.1').end(bytes ?? ''))
  return printer.sheets.map(seatOn)
}
