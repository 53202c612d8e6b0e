import type { BillPaper } from './documents/bill'
import type { HeadedPaper } from './documents/drawer'
import type { GiftPaper } from './documents/gift'
import type { TicketPaper } from './documents/ticket'
import type { PaperVenue } from './documents/venue'
import type { Delay, PrintJob } from './printer/print'

/** The text of one piece of paper, before it is laid out for a printer. */
export type Printable =
  | { is: 'ticket'; paper: TicketPaper }
  | { is: 'gift'; paper: GiftPaper }
  | { is: 'bill'; paper: BillPaper }
  | { is: 'drawer'; paper: HeadedPaper }
  /** A receipt that another device has laid out with spaces. */
  | { is: 'lines'; paper: readonly string[] }
  | { is: 'test'; paper: PaperVenue }

/** A piece of paper that waits for its turn. */
export interface Piece {
  /** Which of the till's printers takes it. */
  on: 'tickets' | 'receipts'
  /** Nothing if the piece should no longer be printed. */
  read(): Promise<Printable | undefined>
}

export const pieceOf = (printable: Printable): Piece => ({
  on: printable.is === 'ticket' || printable.is === 'gift' ? 'tickets' : 'receipts',
  read: async () => printable,
})

export type PrintHooks = Omit<PrintJob, 'pieces' | 'needsModel'>

/** A printer with the paper in it, however it is reached. */
export interface Outlet {
  /** @throws PrinterFailure; the reason of the signal */
  print(pieces: readonly Piece[], hooks: PrintHooks): Promise<void>
  /** Asks, between two jobs, what keeps it from printing. @throws PrinterFailure */
  look(): Promise<Delay | undefined>
}
