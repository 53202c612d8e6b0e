import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { PrintStatus } from '#shared/paper/contract'
import type { PrinterSettings } from '#shared/paper/printer'
import { keyspace } from '../../data/keyspace'
import { type Clock, systemClock } from '../../platform/clock'
import { verifyTicket } from '../../services/codes/tickets/signature'
import { startApp, type TestApp } from './app'
import { type FakePrinter, type FakePrintout, type Make, startFakePrinter } from './fake-printer'
import { cash, newSale, seats } from './terminal'
import { openSmallVenue, smallVenue } from './venue'
import { workerCluster } from './worker-cluster'

export const admin = { username: 'ines', name: 'Ines Calder', password: 'lighthouse-7' }
export const seatMinor = smallVenue.hall.adultMinor

export const settingsFor = (port: number, more: Partial<PrinterSettings> = {}) => ({
  address: { kind: 'network' as const, host: '127.0.0.1', port },
  widthMm: 80 as const,
  printsTickets: true,
  printsReceipt: false,
  opensDrawer: true,
  ...more,
})

export interface PrintingTill extends AsyncDisposable {
  app: TestApp
  page: TerminalClient
  printer: FakePrinter
  namespace: string
  dataDir: string
}

/** Starts a terminal in a venue with events on sale. An admin is signed in, and the printer prints tickets automatically. */
export async function startPrintingTill(
  more: Partial<PrinterSettings> = {},
  make: Make = {},
  clock: Clock = systemClock,
): Promise<PrintingTill> {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  await openSmallVenue(cluster.connection(namespace), 600)
  const printer = await startFakePrinter(make)
  const app = await startApp(cluster, { namespace, clock })
  const page = app.page()
  await page.session.setUp({ ...admin, operationId: newId() })
  await page.paper.setPrinter({ operationId: newId(), printer: settingsFor(printer.port, more) })
  return {
    app,
    page,
    printer,
    namespace,
    dataDir: app.dataDir,
    async [Symbol.asyncDispose]() {
      await app[Symbol.asyncDispose]()
      await printer[Symbol.asyncDispose]()
    },
  }
}

/** Waits for the first desk state that satisfies `is`. */
export async function until(page: TerminalClient, is: (desk: PrintStatus) => boolean): Promise<PrintStatus> {
  for await (const { value } of await page.paper.jobs({})) if (is(value)) return value
  throw new Error('the feed ended')
}
export const jobIs = (state: string) => (desk: PrintStatus) => desk.jobs[0]?.state === state

export async function sellSeats(page: TerminalClient, ...slots: number[]) {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(...slots) })
  return page.selling.commit({ ...sale, payments: cash(slots.length * seatMinor) })
}

/** Row and seat as printed on a ticket for the small venue: `A 4`. */
export const seatOn = ({ lines }: FakePrintout): string | undefined =>
  lines.map(line => line.trim().replace(/ +/, ' ')).find(line => /^[AB] \d+$/.test(line))

/** The only data available to a door: the public keys in the terminals' permanent records. */
export async function doorOf(namespace: string) {
  const cluster = await workerCluster()
  const { kvs } = await cluster.connection(namespace).range(keyspace.terminal.prefix(), 'terminal;')
  const keys = new Map(
    kvs.map(kv => [keyspace.terminal.read(kv).terminalId, keyspace.terminal.read(kv).ticketKeys ?? []]),
  )
  return (code: string | undefined) => verifyTicket(code ?? '', terminalId => keys.get(terminalId) ?? [])
}
