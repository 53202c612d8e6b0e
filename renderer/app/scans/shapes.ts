import { id } from '#shared/base/ids'
import { isTestTicket, scannedTicket } from '#shared/codes/ticket-code'
import type { DecodedScan } from '../../ui/scanner/strokes'

/** A terminal id such as `T01`. The demo uses `F01`, and `populate` generates ids like `P1-3`. */
const terminalId = String.raw`(?:[A-Z]\d{2,}|P\d+-\d+)`
/** A complete order, receipt or invoice number. A partial scan of `T01-000123` must not open order 1. */
const number = String.raw`${terminalId}-[RI]?\d{6,}`
const matches = (pattern: string) => (text: string) => new RegExp(pattern, 'i').test(text)

/** The maximum length of a ticket code. */
export const longestCode = 400

/** Classifies text by its format alone, without a lookup. The first match wins, so more specific shapes come first. */
const shapes = {
  /** A customer's code is the order number plus eight characters. Customers often type 0 and 1 for O and I. */
  order: (text: string) => matches(`^${number}(-[A-Z0-7]{8})?$`)(text) || scannedTicket(text) !== undefined,
  test: isTestTicket,
  several: (text: string) =>
    matches(`^${number}[\\]A-Z]|\\w{8}${number}$`)(text) ||
    [...text.slice(0, longestCode)].some((_, end) => scannedTicket(text.slice(0, end))),
  /** The start or end of a number, or a fragment of a ticket code. */
  part: matches(String.raw`^([A-Z]\d{2,3}(-[RI]?\d{0,5})?|\d{0,2}-[RI]?\d{6}|[A-Z2-7]{32,})$`),
  product: isProductNumber,
  /** A code that could belong to a voucher or a gift card. */
  code: (text: string) => id.safeParse(text).success,
  /** Plain text, such as a web address. */
  text: matches('^[ -~]+$'),
  other: () => true,
}

export type CodeFormat = keyof typeof shapes

/** The reading with the most specific shape. The first one wins a tie. */
export function bestOf(readings: readonly DecodedScan[]): DecodedScan & { shape: CodeFormat } {
  for (const shape of Object.keys(shapes) as CodeFormat[]) {
    const reading = readings.find(({ text }) => shapes[shape](text))
    if (reading) return { ...reading, shape }
  }
  throw new Error('Every scan has a reading')
}

/** Whether the text is an EAN, UPC or ISBN with a valid check digit. */
function isProductNumber(text: string): boolean {
  if (!/^(\d{8}|\d{12,14})$/.test(text)) return false
  return [...text].reverse().reduce((sum, digit, at) => sum + Number(digit) * (at % 2 ? 3 : 1), 0) % 10 === 0
}
