import { csvFile, csvText } from '../base/csv'
import type { ExportWords } from '../languages'
import type { Account, AccountNumbers } from './accounts'
import { exportedDay } from './report-sheet'
import type { ReportValue } from './value'

/** One line for the accountant. The lines of each day add up to zero. */
interface AccountingEntry {
  day: string
  /** The venue's own number or name. */
  account: string
  /** The rate of the tax that the amount includes, in hundredths of a percent; null where tax does not apply. */
  basisPoints: number | null
  /** A debit is positive, a credit negative. */
  amountMinor: number
  text: string
}

/** Returns a function that words what a line is about. */
export function lineTexts(books: ExportWords) {
  const { accounts, movements, occasions } = books.exportText.bookings
  const texts: Record<string, string> = { ...accounts, ...movements, ...occasions }
  // The line of a performance ends with its day.
  const dated = (detail: string) => detail.replace(/(?<=, )\d{4}-\d\d-\d\d$/, day => exportedDay(day, books))
  return (what?: ReportValue, detail?: ReportValue) =>
    [texts[String(what)], dated(String(detail ?? ''))].filter(Boolean).join(': ')
}

/** The rows of the report `bookings`, with the venue's accounts and in the words of one language. */
export function bookingsOf(
  rows: readonly (readonly ReportValue[])[],
  accounts: AccountNumbers,
  books: ExportWords,
): AccountingEntry[] {
  const textOf = lineTexts(books)
  return rows.map(([day, account, basisPoints, amountMinor, what, detail]) => ({
    day: String(day),
    account: accounts[account as Account],
    basisPoints: basisPoints === null ? null : Number(basisPoints),
    amountMinor: Number(amountMinor),
    text: textOf(what, detail),
  }))
}

/** `8.1`, as a number of percent in the language's writing; empty where tax does not apply. */
export const rateText = (basisPoints: number | null, { decimalMark }: ExportWords['format']): string =>
  basisPoints === null ? '' : String(basisPoints / 100).replace('.', decimalMark)

/** The file for the accountant, in the language of the venue's books. */
export function bookingsCsv(bookings: readonly AccountingEntry[], currency: string, books: ExportWords): string {
  const { format, exportText } = books
  const { date, account, rate, amount, text } = exportText.bookings.columns
  const lines = bookings.map(booking => [
    exportedDay(booking.day, books),
    csvText(booking.account),
    rateText(booking.basisPoints, format),
    format.amountText(booking.amountMinor, currency),
    csvText(booking.text),
  ])
  return csvFile([[date, account, rate, `${amount} (${currency})`, text], ...lines], format)
}
