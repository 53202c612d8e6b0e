import type { BillDocument } from './documents/bill'
import type { HeadedDocument } from './documents/drawer'
import type { GiftCardDocument } from './documents/gift'
import type { TicketDocument } from './documents/ticket'
import type { DocumentVenue } from './documents/venue'
import type { Delay, PrintJob } from './printer/print'

/** The text of one piece of paper, before it is laid out for a printer. */
export type Printable =
  | { is: 'ticket'; paper: TicketDocument }
  | { is: 'gift'; paper: GiftCardDocument }
  | { is: 'bill'; paper: BillDocument }
  | { is: 'drawer'; paper: HeadedDocument }
  /** A receipt that another device has already formatted with spaces. */
  | { is: 'lines'; paper: readonly string[] }
  | { is: 'test'; paper: DocumentVenue }

/** A queued piece of paper. */
export interface PrintItem {
  /** Which of the till's printers to use. */
  on: 'tickets' | 'receipts'
  /** Undefined if the piece should no longer be printed. */
  read(): Promise<Printable | undefined>
}

export const pieceOf = (printable: Printable): PrintItem => ({
  on: printable.is === 'ticket' || printable.is === 'gift' ? 'tickets' : 'receipts',
  read: async () => printable,
})

export type PrintHooks = Omit<PrintJob, 'pieces' | 'needsModel'>

/** A printer and its paper, regardless of how it is connected. */
export interface Outlet {
  /** @throws PrinterFailure; the signal's abort reason */
  print(pieces: readonly PrintItem[], hooks: PrintHooks): Promise<void>
  /** Checks between jobs whether anything prevents printing. @throws PrinterFailure */
  look(): Promise<Delay | undefined>
}
