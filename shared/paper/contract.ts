import { z } from 'zod'
import { id } from '../base/ids'
import { feedOf, reads, resume, writes, writesStep } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { businessDay, shiftMark } from '../drawers/shift-mark'
import { order } from '../orders/order'
import { printerAddress, printerSettings, printerSystem } from './printer'
import { installedPrinter, rollPaper, sheetPaper, stockPaper, systemPrinterSettings } from './system-printer'

/** What keeps a printer from printing. */
const problem = z.enum([
  'off',
  'slow',
  'out-of-paper',
  'cover-open',
  'fault',
  'no-printer',
  'unconfirmed',
  'no-order',
  'key-revoked',
  'gone',
  'stopped',
  'refused',
  'needs-desktop',
])

/** Names a paper of the drawer: a shift's Z report, X report or provisional count, or a movement's slip. */
const drawerPaperName = z.discriminatedUnion('is', [
  z.strictObject({ is: z.enum(['z', 'x', 'provisional']), shift: shiftMark }),
  z.strictObject({ is: z.literal('slip'), day: businessDay, number: z.number().int().min(1) }),
])
export type DrawerDocumentName = z.infer<typeof drawerPaperName>

/**
 * A print job of an order: tickets, gift cards, then the receipt. `printed` pieces are certainly out, and up to `sent` may
 * be. `unsure`: the terminal or the connection failed midway, so a person has to check. `failed`: none of the rest was
 * sent. Neither is retried automatically.
 */
const job = z.looseObject({
  jobId: z.string(),
  orderId: z.string(),
  number: z.string(),
  at: z.string(),
  tickets: z.number(),
  gifts: z.number().optional(),
  receipt: z.boolean(),
  sent: z.number(),
  printed: z.number(),
  state: z.enum(['waiting', 'printing', 'printed', 'unsure', 'failed']),
  problem: problem.optional(),
  /** The job is for this paper instead. `orderId` is then empty, and `number` is the paper's. */
  drawerPaper: drawerPaperName.optional(),
})
export type PrintJobStatus = z.infer<typeof job>

const printerView = z.looseObject({
  /** `none`: this terminal has no printer; `unknown`: the printer has not been queried since the terminal started. */
  state: z.enum(['none', 'unknown', 'ready', ...problem.options]),
  paperLow: z.boolean(),
  /** The till's operating system, which decides what its ports are called. */
  system: printerSystem,
  /** As the printer has named itself. */
  model: z.string().optional(),
  settings: printerSettings.optional(),
  systemPrinter: systemPrinterSettings.optional(),
  /** The printer of the system whose problem `state` is. */
  name: z.string().optional(),
})
export type PrinterView = z.infer<typeof printerView>

/**
 * `opened`: a printer that answers got the pulse, and carries it out at once. `unconfirmed`: the pulse was sent, but the
 * printer tells nothing. `shut`: no pulse was sent, and none will follow.
 */
const drawerOutcome = z.enum(['opened', 'unconfirmed', 'shut'])
export type DrawerOutcome = z.infer<typeof drawerOutcome>

const desk = z.looseObject({
  printer: printerView,
  jobs: z.array(job),
  /** When the cash drawer last stayed shut although it should have opened. Absent once it opens again. */
  drawerShutAt: z.string().optional(),
})
export type PrintStatus = z.infer<typeof desk>

const place = z.strictObject({ eventId: id, areaId: id, slot: z.number().int().min(0).max(999_999) })
const places = z.array(place).min(1).max(2_000)
const printer = z.strictObject({
  address: z.union(printerAddress.options.map(option => option.strict())),
  widthMm: printerSettings.shape.widthMm,
  columns: printerSettings.shape.columns,
  printsTickets: z.boolean(),
  printsReceipt: z.boolean(),
  opensDrawer: z.boolean(),
})
const { name } = installedPrinter.shape
const forAnyPaper = [rollPaper.strict(), sheetPaper.strict()] as const
const systemPrinter = z.strictObject({
  tickets: z.strictObject({ name, paper: z.union([...forAnyPaper, stockPaper.strict()]) }),
  receipts: z.strictObject({ name, paper: z.union(forAnyPaper) }).optional(),
  printsTickets: z.boolean(),
  printsReceipt: z.boolean(),
})

const namedPrinters = z.array(z.looseObject({ name: z.string(), label: z.string() }))
const listedPrinters = z.looseObject({
  /** Absent where the host cannot print on the system's printers. */
  printers: namedPrinters.optional(),
  /** The queues that a roll printer can be behind. Absent if the print service does not answer. */
  queues: namedPrinters.optional(),
})
export type ListedPrinters = z.infer<typeof listedPrinters>

const documentKind = z.enum(['tickets', 'sheets', 'receipt', 'refund', 'invoice'])
export type DocumentKind = z.infer<typeof documentKind>

const cannotPrint = refusing('NO_PRINTER', 'NOT_FOUND', 'NOT_ITS_TICKETS', 'ORDER_IS', 'DISK_FAILED')

const ticketKeysOf = z.looseObject({
  terminalId: z.string(),
  name: z.string(),
  /** These are the keys of the terminal that answers the call. */
  isOwn: z.boolean(),
  /** The newest first. The terminal signs with that one, unless it was revoked. */
  keys: z.array(
    z.looseObject({
      publicKey: z.string(),
      since: z.string(),
      revokedAt: z.string().optional(),
      revokedBy: z.string().optional(),
      reason: z.string().optional(),
    }),
  ),
})
export type TicketKeysOf = z.infer<typeof ticketKeysOf>

export const revocationReason = z.string().trim().min(1).max(300)

/**
 * Tickets, receipts and invoices: this terminal's printers, its drawer, and documents. The terminal that carries
 * out a sale or a step prints its paper automatically, without a call from the page: the tickets of a collected
 * reservation, an exchange or a swap, or a refund's receipt.
 */
export const paperContract = {
  /** The printer and what it prints, live. */
  jobs: reads('cashier').input(z.strictObject({ resume })).output(feedOf(desk, desk)),

  /** Prints an order's receipt, as a copy if its original is out. */
  printReceipt: reads('cashier')
    .input(z.strictObject({ orderId: id }))
    .output(z.looseObject({ jobId: z.string() }))
    .errors(cannotPrint),
  /**
   * Raises the issue number of these tickets, so that the door accepts only the new paper. If this terminal has a
   * printer, prints them marked as a reprint. The page generates `operationId`, as for every step on an order.
   */
  reprint: writesStep('reprint')
    .input(z.strictObject({ orderId: id, operationId: id, places }))
    .output(z.looseObject({ order, jobId: z.string().optional() }))
    .errors(
      refusing(
        'NOT_FOUND',
        'ORDER_IS',
        'NOT_ITS_TICKETS',
        'EDITED_MEANWHILE',
        'DISK_FAILED',
        'LIMIT_EXCEEDED',
      ),
    ),
  /** Prints the pieces of a job that are not known to be printed. */
  retry: reads('cashier')
    .input(z.strictObject({ jobId: z.string().max(300) }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND')),
  /** Discards the rest of a job. */
  dismiss: reads('cashier')
    .input(z.strictObject({ jobId: z.string().max(300) }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND')),
  /**
   * A document, as base64, for the page to open or save. `tickets` puts each ticket on a page of its own size; `sheets`
   * puts three on an A4 page to be cut, for printing a group's tickets on an office printer. Without `places`, both
   * include the order's gift cards; an order with neither gives its receipt.
   */
  pdf: reads('cashier')
    .input(
      z.strictObject({
        orderId: id,
        what: documentKind,
        places: places.optional(),
        /** For a refund's receipt: its number. Without one it is the last. */
        receipt: id.optional(),
      }),
    )
    .output(z.looseObject({ fileName: z.string(), base64: z.string() }))
    .errors(refusing('NOT_FOUND', 'NOT_ITS_TICKETS', 'ORDER_IS', 'TICKET_KEY_REVOKED')),
  /** The tickets of several orders in one document, three on an A4 page. */
  sheets: reads('cashier')
    .input(
      z.strictObject({
        orders: z
          .array(z.strictObject({ orderId: id, places }))
          .min(1)
          .max(2_000),
      }),
    )
    .output(z.looseObject({ fileName: z.string(), base64: z.string() }))
    .errors(refusing('NOT_FOUND', 'NOT_ITS_TICKETS', 'ORDER_IS', 'TICKET_KEY_REVOKED')),

  /**
   * Prints a paper of the drawer. Z reports, provisional counts and slips print by themselves; if that job is not done,
   * this retries it. Whatever follows the original is marked as a copy. An X report is recorded as `drawers.interim` is.
   */
  printDrawerPaper: writes('cashier')
    .input(z.strictObject({ operationId: id, paper: drawerPaperName }))
    .output(z.looseObject({ jobId: z.string() }))
    .errors(refusing('NO_PRINTER', 'NOT_FOUND', 'SHIFT_IS', 'DISK_FAILED')),
  /** The same paper on A4, as base64. It is the original if that has not been printed. */
  drawerPdf: writes('cashier')
    .input(z.strictObject({ operationId: id, paper: drawerPaperName }))
    .output(z.looseObject({ fileName: z.string(), base64: z.string() }))
    .errors(refusing('NOT_FOUND', 'SHIFT_IS', 'DISK_FAILED')),

  /** Prints something on each printer of this terminal. */
  testPage: reads('cashier')
    .input(z.strictObject({}))
    .output(z.looseObject({}))
    .errors(refusing('NO_PRINTER')),
  /** Prints a ticket that admits nobody. A till that cannot print answers with it as a PDF. */
  testTicket: reads('cashier')
    .input(z.strictObject({}))
    .output(z.looseObject({ base64: z.string().optional() })),
  /** Opens the drawer without a sale, after recording the request in the audit trail. */
  openDrawer: writes('cashier')
    .input(z.strictObject({ operationId: id, reason: z.string().trim().min(1).max(300) }))
    .output(z.looseObject({ opened: z.boolean(), outcome: drawerOutcome }))
    .errors(refusing('NO_PRINTER')),
  /** The printers that this computer's system lists. */
  systemPrinters: reads('manager').input(z.strictObject({})).output(listedPrinters),
  /** Sets all printers of this terminal, and what they print automatically. `null` removes its roll printer. */
  setPrinter: writes('manager')
    .input(
      z.strictObject({
        operationId: id,
        printer: printer.nullable(),
        systemPrinter: systemPrinter.optional(),
      }),
    )
    .output(printerView)
    .errors(refusing('EDITED_MEANWHILE')),

  /** The current and past ticket-signing keys of every terminal. */
  ticketKeys: reads('admin')
    .input(z.strictObject({}))
    .output(z.looseObject({ terminals: z.array(ticketKeysOf) })),
  /** For a stolen computer: tickets that its key signs from now on are invalid. */
  revokeTicketKey: writes('admin')
    .input(
      z.strictObject({
        operationId: id,
        terminalId: id,
        publicKey: z.string().min(1).max(80),
        reason: revocationReason,
      }),
    )
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
  /** Generates a new key for this terminal. An admin must be signed in at it. */
  renewTicketKey: writes('admin')
    .input(z.strictObject({ operationId: id }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
}
