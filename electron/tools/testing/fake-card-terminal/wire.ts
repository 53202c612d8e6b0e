import { on } from 'node:events'
import type { Socket } from 'node:net'

/* The card terminal's side of ZVT. It shares no code with the driver. Messages are hex strings, as in the specification. */

export const digits = (value: number, bytes: number) => String(value).padStart(bytes * 2, '0')
export const byte = (value: number) => value.toString(16).padStart(2, '0')
const bytesIn = (hex: string) => hex.length / 2

/** Encodes text in code page 437. The receipts use only one non-ASCII character. */
export const text = (words: string) => Buffer.from(words.replaceAll('ä', '\x84'), 'latin1').toString('hex')

/** A value prefixed with its tag and length. */
export function tlv(tag: string, value: string): string {
  const length = bytesIn(value)
  return tag + (length < 128 ? byte(length) : `82${length.toString(16).padStart(4, '0')}`) + value
}

/** A value prefixed with its length. The length is encoded as one byte per decimal digit. */
export const counted = (places: 2 | 3, value: string) =>
  String(bytesIn(value)).padStart(places, '0').replace(/\d/g, 'f$&') + value

export function messageOf(control: string, data = ''): Buffer {
  const length = bytesIn(data)
  const size = length < 255 ? byte(length) : `ff${byte(length % 256)}${byte(length >> 8)}`
  return Buffer.from(control + size + data, 'hex')
}

export interface ReceivedCommand {
  control: string
  data: string
}

/** Yields the till's messages until the connection closes. */
export async function* heardOn(socket: Socket): AsyncGenerator<ReceivedCommand, void> {
  let hex = ''
  for await (const [bytes] of on(socket, 'data', { close: ['close'] })) {
    hex += (bytes as Buffer).toString('hex')
    while (hex.length >= 6) {
      const end = 6 + 2 * Number.parseInt(hex.slice(4, 6), 16)
      if (hex.length < end) break
      yield { control: hex.slice(0, 4), data: hex.slice(6, end) }
      hex = hex.slice(end)
    }
  }
}
