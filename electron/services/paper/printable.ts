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
  /** A receipt that another device has laid out with spaces. */
  | { is: 'lines'; paper: readonly string[] }
  | { is: 'test'; paper: DocumentVenue }

/** A piece of paper that waits for its turn. */
export interface PrintItem {
  /** Which of the till's printers takes it. */
  on: 'tickets' | 'receipts'
  /** Nothing if the piece should no longer be printed. */
  read(): Promise<Printable | undefined>
}

export const pieceOf = (printable: Printable): PrintItem => ({
  on: printable.is === 'ticket' || printable.is === 'gift' ? 'tickets' : 'receipts',
  read: async () => printable,
})

export type PrintHooks = Omit<PrintJob, 'pieces' | 'needsModel'>

/** A printer with the paper in it, however it is reached. */
export interface Outlet {
  /** @throws PrinterFailure; the reason of the signal */
  print(pieces: readonly PrintItem[], hooks: PrintHooks): Promise<void>
  /** Asks, between two jobs, what keeps it from printing. @throws PrinterFailure */
  look(): Promise<Delay | undefined>
}
