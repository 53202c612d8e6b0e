import type { PrinterSettings } from './printer'
import type { SystemPrinterSettings } from './system-printer'

/** The two fields of a till's record that name its printers. */
export interface TillPrinters {
  printer?: PrinterSettings | undefined
  systemPrinter?: SystemPrinterSettings | undefined
}

export const hasTicketPrinter = (till: TillPrinters | undefined): boolean =>
  (till?.systemPrinter ?? till?.printer) !== undefined

/** Whether the till can print receipts, slips and reports, which do not fit on ticket stock. */
export const hasReceiptPrinter = (till: TillPrinters | undefined): boolean =>
  (till?.systemPrinter?.receipts ?? till?.printer) !== undefined
