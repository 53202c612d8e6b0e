import type { PrinterStatusQuery } from './commands'

/** A printer's response to one of our commands. `rubbish` is data that no receipt printer would send. */
export type PrinterResponse =
  | { is: 'status'; byte: number }
  | { is: 'confirmation'; paperLow: boolean }
  | { is: 'model'; name: string }
  | { is: 'rubbish' }

/** The response to a status request. */
export interface PrinterStatus {
  /** Why the printer cannot print. */
  problem?: 'out-of-paper' | 'cover-open' | 'fault'
  /** Whether the roll is nearly used up. Only reported for the paper status request. */
  paperLow?: boolean
}

// The fixed bits of a message's first byte identify its kind. Source: Epson's ESC/POS reference.
const isFlowControl = (byte: number) => byte === 0x11 || byte === 0x13
const isStatus = (byte: number) => (byte & 0x93) === 0x12
const beginsAutomaticStatus = (byte: number) => (byte & 0x93) === 0x10
/** A confirmation byte is indistinguishable from any of the last three bytes of an automatic status message. */
const isPlain = (byte: number) => (byte & 0x90) === 0
const modelHeader = 0x5f
/** These begin a block that ends with NUL, such as the notice that the printer was switched on. */
const blockHeaders = [0x35, 0x37, 0x3b, 0x3d, modelHeader]
const longestBlock = 84

/**
 * Creates a parser for one connection's bytes, regardless of how they are split into packets. It discards unsolicited
 * data: automatic status messages, notices, XON and XOFF. The last two can appear inside another message.
 */
export function createAnswerReader(): (packet: Uint8Array) => PrinterResponse[] {
  let begun: number[] = []
  return packet =>
    [...packet].flatMap(byte => {
      if (isFlowControl(byte)) return []
      begun.push(byte)
      const answers = answersIn(begun)
      if (answers) begun = []
      return answers ?? []
    })
}

/** @returns undefined if the message is incomplete */
function answersIn([first = 0, ...rest]: readonly number[]): PrinterResponse[] | undefined {
  if (isStatus(first)) return [{ is: 'status', byte: first }]
  if (isPlain(first)) return [{ is: 'confirmation', paperLow: (first & 0x03) !== 0 }]
  if (beginsAutomaticStatus(first) && rest.every(isPlain)) return rest.length < 3 ? undefined : []
  if (!blockHeaders.includes(first) || rest.length > longestBlock) return [{ is: 'rubbish' }]
  if (rest.at(-1) !== 0) return undefined
  return first === modelHeader ? [{ is: 'model', name: String.fromCharCode(...rest.slice(0, -1)) }] : []
}

/** Decodes `byte` as the response to `question`. */
export function statusOf(question: PrinterStatusQuery, byte: number): PrinterStatus {
  if (question === 'paper')
    return { paperLow: (byte & 0x0c) !== 0, ...((byte & 0x60) !== 0 && { problem: 'out-of-paper' }) }
  if (byte & 0x20) return { problem: 'out-of-paper' }
  if (byte & 0x04) return { problem: 'cover-open' }
  return byte & 0x40 ? { problem: 'fault' } : {}
}
