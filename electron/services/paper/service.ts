import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { languageFor } from '#shared/base/venue-languages'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import type { Order, Place, TicketLine } from '#shared/orders/order'
import { isSamePlace, keptLines } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import { traitsOf } from '#shared/orders/payment-methods'
import type { DrawerOutcome, PrinterView, PrintStatus } from '#shared/paper/contract'
import { hasReceiptPrinter, hasTicketPrinter, type TillPrinters } from '#shared/paper/till-printers'
import type { SessionUser } from '#shared/users/session-contract'
import { keyspace } from '../../data/keyspace'
import { Feed, settingOf } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import { platform } from '../../platform/os'
import type { PrintQueue } from '../../platform/os/model'
import { found } from '../../terminal/edit-record'
import type { PersistedValue } from '../../terminal/kept'
import { trustedNowMs } from '../../terminal/trusted-date'
import type { TerminalParts } from '../../terminal/uses'
import { revokeTicketKey, ticketKeysOf } from '../codes'
import { type Orders, readOrder } from '../orders'
import type { DoneStep } from '../selling'
import { type Bundle, printBundle } from './bundles'
import { openTerminalKey } from './code/terminal-key'
import { type Documents, documentsOf } from './documents'
import { headedPaper } from './documents/drawer'
import { balancePaper, giftsOf } from './documents/gift'
import { paperVenue } from './documents/venue'
import { wasOut } from './drawer-job'
import { createDrawerPapers, type DrawerDocuments, type DrawerSources } from './drawer-papers'
import { loadCanvas } from './drawing/canvas'
import { ticketsPdf } from './drawing/pdf'
import { type EnvelopeJob, queueEnvelope } from './envelopes'
import { printNow, printSlipNow } from './for-guests'
import { openPrintJournal, piecesOf } from './journal'
import { jobOf } from './order-job'
import { type Printable, pieceOf } from './printable'
import { isReceiptCopy, lastReceipt } from './receipt-copies'
import { createSettings, type PrintSettings } from './settings'
import { createSpool } from './spool'
import { linesAt, stepPaper } from './step-paper'
import type { SystemPrinters } from './system/host'

/** Handles all of a terminal's printing. It only prints what orders contain, and has no say in what was sold. */
export interface PrintService
  extends Pick<Documents, 'pdf' | 'sheets' | 'codedTickets' | 'envelopesPdf'>,
    DrawerDocuments,
    Service<'paper', 'printReceipt' | 'retry' | 'dismiss' | 'ticketKeys' | 'systemPrinters'>,
    Service<'paper', 'testTicket' | 'giftCard'>,
    Service<'paper', 'openDrawer' | 'setPrinter' | 'revokeTicketKey' | 'renewTicketKey', SessionUser> {
  readonly desk: Feed<PrintStatus, PrintStatus>
  /**
   * Prints the tickets and receipt for a sale or a step according to the settings, and opens the drawer for cash. Runs in
   * the background, and never prints the same step twice.
   */
  after(done: DoneStep): void
  /** Asks the cashier whether to print an interrupted sale that was found to be complete after a restart. */
  recovered(order: Order): Promise<void>
  /** Prints tickets whose issue number was raised. Does nothing without a printer. */
  reprinted(order: Order, places: Place[]): Promise<{ jobId?: string }>
  /** Prints tickets for a customer who is waiting at the printer. @returns whether all of them were printed */
  handOver(order: Order): Promise<boolean>
  /** Like `handOver`, for the order's receipt. */
  handOverReceipt(order: Order): Promise<boolean>
  /** Prints a customer's reservation with its collection code, if the printer is ready. @returns whether it was printed */
  printReservation(order: Order, code: string): Promise<boolean>
  /** Prints a receipt formatted by another device. @returns whether it was printed */
  printLines(lines: readonly string[]): Promise<boolean>
  printsTickets(): boolean
  /** Prints all of an order's tickets, once per `jobId`. An interrupted job is resumed. */
  printEnvelope(order: Order, job: { jobId: string; hasHeader: boolean }): Promise<EnvelopeJob>
  /** @returns whether everything was printed */
  printBundle(bundle: Bundle): Promise<boolean>
  /** Queries the printer's status. */
  look(): Promise<PrinterView>
  /** Prints a test page on each printer. @throws Refusal `NO_PRINTER` */
  testPage(): void
  /** Publishes this terminal's public key for the door. Call it before printing. @throws ClusterFailure */
  listTicketKey(): Promise<void>
  close(): Promise<void>
}

export interface PrintServiceOptions extends TerminalParts {
  dataDir: string
  /** The private key that signs tickets. */
  ticketKey: PersistedValue<string>
  drawers: DrawerSources
  orders: Pick<Orders, 'partiesAt'>
  printers?: SystemPrinters | undefined
}

/** How many drawer-opening requests are remembered, so that a repeated request gets the original result. */
const rememberedDrawers = 100

/** Opens the print journal and the printer settings. The cashier is prompted about unfinished jobs from an earlier run. */
export async function createPaper(options: PrintServiceOptions): Promise<PrintService> {
  const { connection, replica, dataDir, clock, auditLog, printers, log } = options
  const ticketKey = await openTerminalKey(options)
  const settings = await createSettings(options)
  const journal = await openPrintJournal(join(dataDir, 'paper.ndjson'), log, trustedNowMs(options))
  const documents = documentsOf({
    ...options,
    signer: ticketKey.signer,
    isCopy: (order, refund) => isReceiptCopy({ ...options, journal }, order, refund),
    handOut: (order, refund) =>
      spool.handedOut({
        ...jobOf(options, order, [], { receipt: true, ...(refund && { isRefund: true }) }),
        receiptNumber: lastReceipt(order, refund?.number)?.number,
      }),
  })
  const epoch = randomUUID()
  let changes = 0
  const publish = () => desk.publish(++changes, now())
  const spool = createSpool({
    journal,
    clock,
    log,
    onChange: publish,
    pretendsDrawer: settingOf(replica.state, 'training') !== undefined,
    settings: () => settings.current,
    printers,
    readOrder: orderId => readOrder(connection, orderId),
    read: async (job, piece, order) =>
      job.drawer
        ? { is: 'drawer', paper: await headedPaper(options, job.drawer.subject, wasOut(journal, job.jobId)) }
        : documents.piece(job, piece, order ?? (await readOrder(connection, job.orderId))),
  })
  const now = (): PrintStatus => ({
    printer: spool.printer(),
    jobs: spool.jobs(),
    drawerShutAt: spool.shutAt(),
  })
  const desk = new Feed<PrintStatus, PrintStatus>(() => ({ epoch, revision: changes, value: now() }))
  const drawers = new Map<string, Promise<DrawerOutcome>>()

  const requirePrinter = (has: (till: TillPrinters | undefined) => boolean = hasTicketPrinter) => {
    if (!has(settings.current)) throw new Refusal('NO_PRINTER', {})
  }
  /** Whether this issue of the ticket was printed, may have been printed, or is queued. */
  const isPrinted = ({ orderId }: Order, line: TicketLine): boolean =>
    [...journal.jobs.values()].some(({ job, sent, dismissed }) => {
      if (job.orderId !== orderId) return false
      const piece = job.places.findIndex(
        place => isSamePlace(place, line) && place.issue === (line.issue ?? 1),
      )
      return piece >= 0 && (piece < sent || !dismissed)
    })
  const saleOf = (order: Order, { printsTickets, printsReceipt }: PrintSettings) =>
    jobOf(options, order, printsTickets && !order.isForCollection ? keptLines(order) : [], {
      jobId: `${order.orderId}.sale`,
      gifts: printsTickets ? giftsOf(order) : [],
      receipt: printsReceipt,
    })
  const printSlip = (printable: Printable) =>
    void spool
      .slip(pieceOf(printable))
      .catch((error: unknown) =>
        log.error({ 'event.action': 'print-failed', err: error }, 'could not print a slip'),
      )
  const printOrPdf = async (printable: Extract<Printable, { is: 'ticket' | 'gift' }>) => {
    if (['none', 'needs-desktop'].includes(spool.printer().state))
      return { base64: (await ticketsPdf([printable.paper])).toString('base64') }
    printSlip(printable)
    return {}
  }
  const notPrinted = ({ orderId }: { orderId: string }, error: unknown) =>
    log.error({ 'event.action': 'print-failed', 'order.id': orderId, err: error }, 'could not print an order')

  /** Prints these documents according to the settings and opens the drawer for cash, once per `jobId`. */
  const byItself = (
    order: Order,
    papers: {
      jobId: string
      lines: readonly TicketLine[]
      gifts?: number[]
      receipt: boolean
      isDeposit?: boolean
      isRefund?: boolean
      movesCash: boolean
    },
  ) => {
    const printing = settings.current
    const { jobId, movesCash, isRefund } = papers
    if (!printing || journal.jobs.has(jobId)) return
    const lines = printing.printsTickets ? papers.lines.filter(line => !isPrinted(order, line)) : []
    const gifts = printing.printsTickets ? papers.gifts : []
    // A deposit produces no tickets, so its receipt is the customer's only proof. A refund receipt must be signed.
    const receipt =
      ((papers.isDeposit || isRefund) && hasReceiptPrinter(printing)) ||
      (printing.printsReceipt && papers.receipt)
    const job = jobOf(options, order, lines, { jobId, gifts, receipt, ...(isRefund && { isRefund }) })
    const kick = printing.opensDrawer && movesCash
    // A job with nothing to print is also recorded, so that the drawer stays shut if the sale is repeated after a
    // restart.
    if (kick || piecesOf(job) > 0)
      spool.add(job, { kick, order }).catch((error: unknown) => notPrinted(order, error))
  }
  const sold = (order: Order) => {
    if (!hasValidTickets(order) || order.blank) return
    byItself(order, {
      jobId: `${order.orderId}.sale`,
      lines: order.isForCollection ? [] : keptLines(order),
      gifts: giftsOf(order),
      receipt: true,
      movesCash: order.payments.some(
        payment => traitsOf(payment).isInDrawer && payment.status === 'captured' && !payment.isDeposit,
      ),
    })
  }

  // Preload the fonts, so that the first ticket of the day does not wait.
  if (settings.current) void loadCanvas().catch(() => {})

  return {
    ...createDrawerPapers({ ...options, journal, spool, settings: () => settings.current }),
    desk,
    pdf: documents.pdf,
    sheets: documents.sheets,
    envelopesPdf: documents.envelopesPdf,
    printsTickets: () => hasTicketPrinter(settings.current),
    printEnvelope: (order, job) =>
      queueEnvelope(
        { spool, journal, desk },
        { ...jobOf(options, order, keptLines(order), { receipt: false }), ...job },
      ),
    printBundle: bundle => printBundle(spool, settings.current, bundle),
    codedTickets: documents.codedTickets,
    after({ order, operationId, isUnattended, swapped }) {
      if (isUnattended) return
      if (operationId === undefined) return sold(order)
      const { isSale, hasReceipt, ...ofStep } = stepPaper(order, operationId)
      if (isSale) return sold(order)
      if (!swapped)
        byItself(order, { jobId: `${order.orderId}.${operationId}`, receipt: hasReceipt, ...ofStep })
      for (const { orderId, place } of swapped ?? []) {
        const papers = { jobId: `${orderId}.${operationId}`, receipt: false, movesCash: false }
        readOrder(connection, orderId)
          .then(order => byItself(order, { ...papers, lines: linesAt(order, [place]) }))
          .catch((error: unknown) => notPrinted({ orderId }, error))
      }
    },
    async recovered(order) {
      const printing = settings.current
      if (!printing || !hasValidTickets(order) || order.blank) return
      const job = saleOf(order, printing)
      if (piecesOf(job) > 0 && !journal.jobs.has(job.jobId)) await spool.ask(job)
    },
    async printReceipt({ orderId }) {
      requirePrinter(hasReceiptPrinter)
      const order = await readOrder(connection, orderId)
      const job = jobOf(options, order, [], { receipt: true })
      await spool.add(job, { kick: false, order })
      return { jobId: job.jobId }
    },
    async reprinted(order, places) {
      if (!settings.current) return {}
      // A retried reprint prints nothing: its issue is already printed or queued.
      const lines = documents.ticketsOf(order, places).filter(line => !isPrinted(order, line))
      if (lines.length === 0) return {}
      const job = jobOf(options, order, lines, { receipt: false })
      await spool.add(job, { kick: false, order })
      return { jobId: job.jobId }
    },
    async handOver(order) {
      const printing = settings.current
      return (
        printing !== undefined && printNow(spool, desk, saleOf(order, { ...printing, printsTickets: true }))
      )
    },
    handOverReceipt: async order =>
      hasReceiptPrinter(settings.current) &&
      printNow(spool, desk, jobOf(options, order, [], { receipt: true })),
    printReservation: (order, code) =>
      printSlipNow(spool, { on: 'receipts', read: async () => documents.reservation(order, code) }).catch(
        (error: unknown) => {
          notPrinted(order, error)
          return false
        },
      ),
    retry: ({ jobId }) => spool.retry(jobId),
    dismiss: ({ jobId }) => spool.dismiss(jobId),
    async look() {
      await spool.look()
      return spool.printer()
    },
    printLines: async lines =>
      hasReceiptPrinter(settings.current) && spool.slip(pieceOf({ is: 'lines', paper: lines })),
    testPage() {
      requirePrinter()
      const { tickets, receipts } = settings.current?.systemPrinter ?? {}
      if (tickets) printSlip({ is: 'ticket', paper: documents.testTicket(instantOf(clock)) })
      if (hasReceiptPrinter(settings.current) && !(tickets && isDeepStrictEqual(tickets, receipts)))
        printSlip(documents.testPage())
    },
    testTicket: () => printOrPdf({ is: 'ticket', paper: documents.testTicket(instantOf(clock)) }),
    async giftCard({ code }) {
      const gift = keyspace.gift.read(found(await connection.get(keyspace.gift.key(code)), 'gift card', code))
      if (gift.isBlocked) throw new Refusal('GIFT_TOO_LOW', { code, balanceMinor: 0, reason: 'blocked' })
      const venue = paperVenue(replica.state)
      const forCustomer = { ...venue, language: languageFor('tickets', venue.languages) }
      return printOrPdf({ is: 'gift', paper: balancePaper(code, gift, forCustomer, instantOf(clock)) })
    },
    async openDrawer(by, { operationId, reason }) {
      requirePrinter(till => till?.printer !== undefined)
      const { repeated } = await auditLog.administer({
        operationId,
        compare: [],
        success: [],
        entry: {
          actor: by.username,
          action: 'drawer-opened',
          subject: settings.key,
          detail: { reason },
        },
      })
      if (!repeated) drawers.set(operationId, spool.openDrawer())
      for (const oldest of [...drawers.keys()].slice(0, -rememberedDrawers)) drawers.delete(oldest)
      const outcome = (await drawers.get(operationId)) ?? 'unconfirmed'
      return { opened: outcome === 'opened', outcome }
    },
    async setPrinter(by, step) {
      await settings.set(by, step)
      if (settings.current) void loadCanvas().catch(() => {})
      spool.printersChanged()
      publish()
      return spool.printer()
    },
    async systemPrinters() {
      const [listed, queues] = await Promise.all([printers?.list(), platform.printers.queues()])
      const named = ({ name, label }: PrintQueue) => ({ name, label })
      return { printers: listed?.map(named), queues: queues === 'unknown' ? undefined : queues.map(named) }
    },
    ticketKeys: async () => ({ terminals: ticketKeysOf(replica.state, options.terminalId) }),
    revokeTicketKey: (by, step) => revokeTicketKey(options, by, step),
    listTicketKey: ticketKey.list,
    renewTicketKey: ticketKey.renew,
    async close() {
      await spool.close()
      await journal.close()
    },
  }
}
