import { textOf } from '../../files/text'

export const tellingBytes = 64_000

/** Detects from the start of a file that it is TickETCD data or a seating plan rather than a list. */
export function kindOfText(bytes: Uint8Array): 'ticketcd' | 'plan' | undefined {
  const start = beginningOf(bytes)
  if (/^(\{\s*)?"?(user|event|ticket):|"key"\s*:|"kvs"\s*:/m.test(start)) return 'ticketcd'
  if (/^\s*(\{|\[\s*[{[\]"])/.test(start))
    return /"(zones|layout|categories)"/.test(start) ? 'plan' : 'ticketcd'
  return /^\s*</.test(start) ? 'plan' : undefined
}

function beginningOf(bytes: Uint8Array): string {
  try {
    return textOf(bytes.subarray(0, tellingBytes))
  } catch {
    // Binary files such as workbooks cannot be decoded as text.
    return ''
  }
}
