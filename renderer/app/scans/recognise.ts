import { terminal } from '../../transport'
import type { ScannerBurst } from '../../ui/scanner/bursts'
import { readingsOf, type ScanDecoding } from '../../ui/scanner/strokes'
import { bestOf, longestCode, type CodeFormat } from './shapes'

/** What was scanned: a gift card or voucher of this venue, or else what it looks like. */
export interface Recognised {
  is: CodeFormat | 'gift' | 'voucher'
  code: string
  /** The ticket that has the same barcode as this gift card or voucher. */
  ticket?: Recognised
}

const storageName = 'ticketcd.scanner'

/** The readings of a scan's first code. The way in which the scanner was last seen to work comes first. */
const readingsIn = ({ codes: [strokes = []] }: ScannerBurst) =>
  readingsOf(strokes, (localStorage.getItem(storageName) ?? undefined) as ScanDecoding | undefined)

/** What a scan looks like, without asking the terminal. */
export function guess(scan: ScannerBurst): Recognised {
  const { shape, text } = bestOf(readingsIn(scan))
  return { is: isSeveral(scan) ? 'several' : shape, code: text }
}

/**
 * Asks the terminal which reading it knows. The look alone cannot tell: with Y and Z exchanged, a ticket's code or a
 * gift card's still looks right.
 */
export async function recognise(scan: ScannerBurst): Promise<Recognised> {
  if (isSeveral(scan)) return guess(scan)
  const readings = readingsIn(scan)
  const texts = readings.map(({ text }) => text.slice(0, longestCode))
  const { known } = await terminal.codes.recognise({ readings: texts })
  const { shape, text } = bestOf(readings)
  const proven = known?.reading ?? (shape === 'order' || shape === 'test' ? text : undefined)
  const way = readings.find(reading => reading.text === proven)?.way
  // Remembered for codes that nobody knows yet, such as a new gift card's.
  if (way && readings.length > 1) localStorage.setItem(storageName, way)
  if (!known) return { is: shape, code: text }
  const { kind, code, reading, isTicketToo } = known
  if (kind === 'ticket') return { is: 'order', code }
  return { is: kind, code, ...(isTicketToo && { ticket: { is: 'order', code: reading } }) }
}

/** A code that the scanner has read twice is one code. */
const isSeveral = ({ codes }: ScannerBurst) =>
  new Set(codes.map(strokes => strokes.map(({ key }) => key).join(''))).size > 1
