/** The kinds of number that a terminal issues. Each has its own sequence. */
export type NumberKind = 'order' | 'receipt' | 'invoice'

const letters: Record<NumberKind, string> = { order: '', receipt: 'R', invoice: 'I' }

/** The prefix before the digits, such as `T03-R`. */
export const numberPrefix = (terminalId: string, kind: NumberKind): string => `${terminalId}-${letters[kind]}`

/** Formats a number, such as `T03-000123`, `T03-R000123` or `T03-I000012`. */
export function numberText(terminalId: string, kind: NumberKind, n: number): string {
  return numberPrefix(terminalId, kind) + String(n).padStart(6, '0')
}

/** Whether the text matches this number. The till and leading zeros are optional, but a seat such as `F 12` never matches. */
export function isTypedNumber(typed: string, number: string): boolean {
  const [, till = '', digits = ''] = /^(?:([a-z]\d+)[ -]+)?(\d+)$/i.exec(typed.trim()) ?? []
  const [ownTill, own] = number.split('-')
  const isTill = till ? till.toUpperCase() === ownTill : digits.length >= 3
  return isTill && Number(digits) === Number(own)
}
