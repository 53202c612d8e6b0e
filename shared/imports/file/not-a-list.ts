import { textOf } from '../../files/text'

export const tellingBytes = 64_000

/** What a file is, if its beginning shows that it is no list. */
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
    // A workbook is no text.
    return ''
  }
}
