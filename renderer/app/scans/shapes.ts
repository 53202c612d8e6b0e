import { id } from '#shared/base/ids'
import { isTestTicket, scannedTicket } from '#shared/codes/ticket-code'
import type { DecodedScan } from '../../ui/scanner/strokes'

/** `T01`; the demo has `F01`, and `populate` makes `P1-3`. */
const terminalId = String.raw`(?:[A-Z]\d{2,}|P\d+-\d+)`
/** The number of an order, a receipt or an invoice, with all its digits. Half of `T01-000123` must not open order 1. */
const number = String.raw`${terminalId}-[RI]?\d{6,}`
const matches = (pattern: string) => (text: string) => new RegExp(pattern, 'i').test(text)

/** No ticket's code is longer. */
export const longestCode = 400

/** What a text looks like, before anybody is asked. The first shape that fits counts; earlier ones are more telling. */
const shapes = {
  /** A guest's code is the number with eight more characters. People type 0 and 1 for their O and I. */
  order: (text: string) => matches(`^${number}(-[A-Z0-7]{8})?$`)(text) || scannedTicket(text) !== undefined,
  test: isTestTicket,
  several: (text: string) =>
    matches(`^${number}[\\]A-Z]|\\w{8}${number}$`)(text) ||
    [...text.slice(0, longestCode)].some((_, end) => scannedTicket(text.slice(0, end))),
  /** The beginning or the end of a number, or a piece of a ticket's code. */
  part: matches(String.raw`^([A-Z]\d{2,3}(-[RI]?\d{0,5})?|\d{0,2}-[RI]?\d{6}|[A-Z2-7]{32,})$`),
  product: isProductNumber,
  /** It could be a voucher or a gift card. */
  code: (text: string) => id.safeParse(text).success,
  /** Such as a web address. */
  text: matches('^[ -~]+$'),
  other: () => true,
}

export type CodeFormat = keyof typeof shapes

/** The reading with the most telling shape; of equals, the first. */
export function bestOf(readings: readonly DecodedScan[]): DecodedScan & { shape: CodeFormat } {
  for (const shape of Object.keys(shapes) as CodeFormat[]) {
    const reading = readings.find(({ text }) => shapes[shape](text))
    if (reading) return { ...reading, shape }
  }
  throw new Error('Every scan has a reading')
}

/** An EAN, UPC or ISBN: its last digit checks the others. */
function isProductNumber(text: string): boolean {
  if (!/^(\d{8}|\d{12,14})$/.test(text)) return false
  return [...text].reverse().reduce((sum, digit, at) => sum + Number(digit) * (at % 2 ? 3 : 1), 0) % 10 === 0
}
