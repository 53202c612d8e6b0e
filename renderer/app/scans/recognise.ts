import { terminal } from '../../transport'
import type { ScannerBurst } from '../../ui/scanner/bursts'
import { readingsOf, type ScanDecoding } from '../../ui/scanner/strokes'
import { bestOf, type CodeFormat, longestCode } from './shapes'

/** An identified scan. If it is not one of this venue's gift cards or vouchers, its type is guessed from its format. */
export interface Recognised {
  is: CodeFormat | 'gift' | 'voucher'
  code: string
  /** The ticket that has the same barcode as this gift card or voucher. */
  ticket?: Recognised
}

const storageName = 'ticketcd.scanner'

/** The possible readings of a scan's first code, starting with the scanner's last known mode. */
const readingsIn = ({ codes: [strokes = []] }: ScannerBurst) =>
  readingsOf(strokes, (localStorage.getItem(storageName) ?? undefined) as ScanDecoding | undefined)

/** Guesses a scan's type from its format, without querying the terminal. */
export function guess(scan: ScannerBurst): Recognised {
  const { shape, text } = bestOf(readingsIn(scan))
  return { is: isSeveral(scan) ? 'several' : shape, code: text }
}

/** Asks the terminal which reading it recognises, because a ticket or gift card code still looks valid with Y and Z swapped. */
export async function recognise(scan: ScannerBurst): Promise<Recognised> {
  if (isSeveral(scan)) return guess(scan)
  const readings = readingsIn(scan)
  const texts = readings.map(({ text }) => text.slice(0, longestCode))
  const { known } = await terminal.codes.recognise({ readings: texts })
  const { shape, text } = bestOf(readings)
  const proven = known?.reading ?? (shape === 'order' || shape === 'test' ? text : undefined)
  const way = readings.find(reading => reading.text === proven)?.way
  // Remember the scanner's mode, for use with codes that are not registered yet, such as a new gift card's.
  if (way && readings.length > 1) localStorage.setItem(storageName, way)
  if (!known) return { is: shape, code: text }
  const { kind, code, reading, isTicketToo } = known
  if (kind === 'ticket') return { is: 'order', code }
  return { is: kind, code, ...(isTicketToo && { ticket: { is: 'order', code: reading } }) }
}

/** The same code scanned twice is treated as one code. */
const isSeveral = ({ codes }: ScannerBurst) =>
  new Set(codes.map(strokes => strokes.map(({ key }) => key).join(''))).size > 1
