import { id } from '../base/ids'
import type { Place } from '../orders/order'

/**
 * The content of a ticket's code: the place, the order, the issue number, and the terminal that signed it. Only the
 * highest issue for a place is accepted at the door.
 */
export interface TicketCode {
  eventId: string
  areaId: string
  slot: number
  orderId: string
  /** 1 for the first print, incremented on every reprint. */
  issue: number
  /** When the terminal signed the code, by its own clock, to the second. */
  issuedAt: string
  terminalId: string
}

/** The first byte of every code, which identifies the format of the rest. */
const formatVersion = 2
const headBytes = 9
/** An Ed25519 signature, RFC 8032. */
export const signatureBytes = 64
const uuidBytes = 16
const uuid = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/
/** RFC 4648 base 32: only capitals and digits. A QR code encodes them compactly, and a scanner can type them on any keyboard. */
const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

/** The bytes that are signed. @throws RangeError if the issue or slot does not fit in a code. */
export function packTicket(ticket: TicketCode): Uint8Array {
  const { eventId, areaId, slot, orderId, issue, issuedAt, terminalId } = ticket
  const seconds = Math.floor(Date.parse(issuedAt) / 1_000)
  if (!(issue >= 1 && issue <= 255 && slot >= 0 && slot <= 999_999)) throw new RangeError('no such ticket')
  return Uint8Array.from([
    formatVersion,
    issue,
    ...[slot >> 16, (slot >> 8) & 255, slot & 255],
    ...[24, 16, 8, 0].map(bits => Math.floor(seconds / 2 ** bits) & 255),
    ...[orderId, eventId, areaId, terminalId].flatMap(packId),
  ])
}

/** Unpacks a ticket, or returns the reason for failure. The remaining bytes are the signature. */
function unpackTicket(
  bytes: Uint8Array,
): { ticket: TicketCode; signature: Uint8Array } | 'not-a-ticket' | 'other-version' {
  const [version, issue = 0, high = 0, middle = 0, low = 0, ...rest] = bytes
  if (bytes.length <= signatureBytes) return 'not-a-ticket'
  if (version !== formatVersion) return 'other-version'
  const slot = high * 65_536 + middle * 256 + low
  const ids: string[] = []
  const seconds = rest.slice(0, 4).reduce((sum, byte) => sum * 256 + byte, 0)
  const issuedAt = new Date(seconds * 1_000).toISOString()
  let at = headBytes
  for (let n = 0; n < 4; n++) {
    const found = unpackId(bytes, at)
    if (!found) return 'not-a-ticket'
    ids.push(found.text)
    at = found.end
  }
  const [orderId = '', eventId = '', areaId = '', terminalId = ''] = ids
  const signature = bytes.subarray(at)
  if (signature.length !== signatureBytes || issue < 1 || slot > 999_999) return 'not-a-ticket'
  return { ticket: { eventId, areaId, slot, orderId, issue, issuedAt, terminalId }, signature }
}

/** Packs an id. A UUID becomes a zero followed by its sixteen bytes. Any other id becomes its length followed by its characters. */
function packId(text: string): number[] {
  if (!uuid.test(text)) return [text.length, ...[...text].map(letter => letter.charCodeAt(0))]
  const digits = text.replaceAll('-', '')
  return [
    0,
    ...Array.from({ length: uuidBytes }, (_, n) => Number.parseInt(digits.slice(n * 2, n * 2 + 2), 16)),
  ]
}

function unpackId(bytes: Uint8Array, at: number): { text: string; end: number } | undefined {
  const length = bytes[at]
  const end = at + 1 + (length || uuidBytes)
  if (length === undefined || end > bytes.length) return undefined
  const part = [...bytes.subarray(at + 1, end)]
  if (length > 0) {
    const text = String.fromCharCode(...part)
    return id.safeParse(text).success && !uuid.test(text) ? { text, end } : undefined
  }
  const digits = part.map(byte => byte.toString(16).padStart(2, '0')).join('')
  return { text: digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'), end }
}

/** Encodes bytes in base 32, for QR codes and scanners; `bytesOf` is its inverse. */
export function textOf(bytes: Uint8Array): string {
  let text = ''
  let bits = 0
  let value = 0
  for (const byte of bytes) {
    value = ((value << 8) | byte) & 0xfff
    for (bits += 8; bits >= 5; bits -= 5) text += alphabet[(value >> (bits - 5)) & 31]
  }
  return bits > 0 ? text + alphabet[(value << (5 - bits)) & 31] : text
}

function bytesOf(text: string): Uint8Array | undefined {
  const bytes: number[] = []
  let bits = 0
  let value = 0
  for (const letter of text) {
    const five = alphabet.indexOf(letter)
    if (five < 0) return undefined
    value = ((value << 5) | five) & 0xfff
    bits += 5
    if (bits < 8) continue
    bits -= 8
    bytes.push((value >> bits) & 255)
  }
  // The leftover bits must be zero, so that each byte sequence has only one encoding.
  return bits < 5 && (value & ((1 << bits) - 1)) === 0 ? Uint8Array.from(bytes) : undefined
}

/** The content of a scanned text, before its signature is verified. */
export type ParsedTicketCode =
  | { outcome: 'ticket'; ticket: TicketCode; signed: Uint8Array; signature: Uint8Array }
  | { outcome: 'not-a-ticket' | 'other-version' }

/** Parses a scanned text. Does not verify the signature. */
export function readTicketCode(text: string): ParsedTicketCode {
  // With Caps Lock on, a scanner types lower-case letters.
  const bytes = bytesOf(text.trim().toUpperCase())
  if (!bytes) return { outcome: 'not-a-ticket' }
  const found = unpackTicket(bytes)
  if (typeof found === 'string') return { outcome: found }
  return { outcome: 'ticket', ...found, signed: bytes.subarray(0, bytes.length - signatureBytes) }
}

/** The order and place in a scanned ticket code, or undefined for other text. Does not check that the ticket is genuine. */
export function scannedTicket(text: string): { orderId: string; place: Place; issue: number } | undefined {
  const read = readTicketCode(text)
  if (read.outcome !== 'ticket') return undefined
  const { orderId, eventId, areaId, slot, issue } = read.ticket
  return { orderId, place: { eventId, areaId, slot }, issue }
}

/** Ends with the characters that a scanner garbles if its keyboard layout is wrong. Older tills print only this text. */
const testWords = 'TESTTICKET-YZ-AQ-0123'

/** The test ticket's code. It is as long as a real one, so that it prints at the same density. */
export const testTicketCode = `${testWords}-`.padEnd(200, alphabet)

export const isTestTicket = (text: string): boolean =>
  [testTicketCode, testWords].includes(text.toUpperCase())
