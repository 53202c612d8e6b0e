import type { CardProblem, CardStatus, NotDone } from '#shared/cards/card-terminal'

/** The first two bytes of each message. */
export const control = {
  statusInformation: 0x040f,
  intermediateStatus: 0x04ff,
  registration: 0x0600,
  authorisation: 0x0601,
  completion: 0x060f,
  aborted: 0x061e,
  repeatReceipt: 0x0620,
  reversal: 0x0630,
  refund: 0x0631,
  endOfDay: 0x0650,
  abort: 0x06b0,
  printLine: 0x06d1,
  printBlock: 0x06d3,
  accepted: 0x8000,
  /** The second byte is a result code. */
  refused: 0x8400,
} as const

/** The ISO 4217 numeric codes of the currencies that the driver supports. */
export const currencyNumbers: Partial<Record<string, number>> = {
  CHF: 756,
  CZK: 203,
  DKK: 208,
  EUR: 978,
  GBP: 826,
  NOK: 578,
  PLN: 985,
  SEK: 752,
  USD: 840,
}

export const result = { ok: 0x00, notPossible: 0x83, notReversible: 0xb5 } as const

const meaning = <Word>(word: Word, ...codes: number[]) => codes.map(code => [code, word] as const)

const problems = new Map<number, CardProblem>([
  ...meaning<CardProblem>('aborted', 0x6c),
  ...meaning<CardProblem>('busy', 0x9c, 0xa0, 0xe0),
  ...meaning<CardProblem>('currency', 0x6f, 0xc6, 0xcb),
  ...meaning<CardProblem>('no-bank', 0x7d, 0x9b, 0xa1, 0xa3),
  ...meaning<CardProblem>('declined', 0x64, 0x65, 0x6e, 0x71, 0x72, 0x73, 0x78, 0x79, 0x7a, 0xc3, 0xc5),
])

/** Result codes below this one come from the bank. */
const firstOwnResult = 0x64

/** Maps a non-zero result code to a failure. */
export function failureOf(code: number): NotDone {
  const why = problems.get(code) ?? (code < firstOwnResult ? 'declined' : 'refused')
  return { is: 'not-done', why, code: code.toString(16).toUpperCase().padStart(2, '0') }
}

const statuses = new Map<number, CardStatus>([
  ...meaning<CardStatus>('present-card', 0x0a),
  ...meaning<CardStatus>('watch-pad', 0x00, 0x01, 0x02, 0x28, 0x29, 0x2c, 0x69, 0xcc, 0xe0, 0xe1),
  ...meaning<CardStatus>('wrong-pin', 0x15),
  ...meaning<CardStatus>('asking-bank', 0x04, 0xd2, 0xd3),
  ...meaning<CardStatus>('card-unreadable', 0x0c),
])

/** Maps an intermediate status code to a card status. Codes 41 to 67 all end with "Please remove card". */
export function statusOf(code: number): CardStatus {
  if (code === 0x0b || (code >= 0x41 && code <= 0x67)) return 'remove-card'
  return statuses.get(code) ?? 'working'
}
